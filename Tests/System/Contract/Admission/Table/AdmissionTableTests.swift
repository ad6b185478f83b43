import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("The shipped admission policies")
    struct ShippedPolicies {
        struct Family: Sendable, CustomTestStringConvertible {
            let name: String
            let rows: [AdmissionRow]
            var testDescription: String { "\(name): \(rows.count) rows" }
        }

        static let families: [Family] = [
            Family(name: "who asks", rows: AdmissionRow.requester),
            Family(name: "who changes", rows: AdmissionRow.changes),
            Family(name: "who answers", rows: AdmissionRow.answers),
            Family(name: "signed answers", rows: AdmissionRow.signatures),
            Family(name: "names that are no keys", rows: AdmissionRow.names),
            Family(name: "approvers who are no editors", rows: AdmissionRow.editing),
            Family(name: "the controller's own", rows: AdmissionRow.controller),
            Family(name: "what holds a pool that has nodes", rows: AdmissionRow.finalizer),
            Family(name: "what went past the rules", rows: AdmissionRow.emergencies),
            Family(name: "agents", rows: AdmissionRow.agents),
        ]

        @Test("each write is accepted, or denied with the expected message", arguments: families)
        func table(family: Family) async throws {
            try await AdmissionFixture.open { fixture in
                for row in family.rows { try await fixture.check(row) }
            }
        }

        @Test(
            "without mutating policy and webhook, the messages name the missing annotations, and wrong ones are denied")
        func withoutMutation() async throws {
            try await AdmissionFixture.open { fixture in
                try await fixture.sandbox.server.withoutStamps {
                    for row in AdmissionRow.withoutMutation { try await fixture.check(row) }
                }
            }
        }

        @Test("the controller can never write what protects the cluster, whatever its role says")
        func kinds() async throws {
            try await AdmissionFixture.open { fixture in
                let group = "system:serviceaccounts:interlock-system"
                try await fixture.bind("cluster-admin", to: group)
                try await fixture.awaitRightToListSecrets(of: .controller)
                for row in AdmissionRow.kinds { try await fixture.check(row) }
            }
        }

        @Test("no row of the table is missing")
        func size() {
            let names = (Self.families.flatMap(\.rows) + AdmissionRow.withoutMutation).map(\.name)
            #expect(names.count >= 220)
            #expect(Set(names).count == names.count)
        }
    }
}
