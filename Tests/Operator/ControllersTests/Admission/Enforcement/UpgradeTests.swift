import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers

@Suite("An upgrade that changes the admission policies", .timeLimit(.minutes(10)))
struct UpgradeTests {
    private static func policy(_ message: String) -> JSONValue {
        var policy = PolicyFixture.policy
        policy["spec"]?["validations"] = [["expression": "true", "message": .string(message)]]
        return policy
    }

    private static let upgraded = InterlockController.Configuration(
        expectedAdmission: ExpectedAdmission(variants: [[policy("new"), PolicyFixture.binding]]), admissionGrace: .zero)

    /// Alice approves under the old controller. Then the policy gets these specs, one after the other, bob approves,
    /// and the new controller starts.
    private func upgrade(
        through messages: [String], _ check: @escaping @Sendable (TrustScenario, ObjectKey) async throws -> Void
    ) async throws {
        try await TrustScenario.open { trust in
            let (key, digest) = try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                try await trust.cluster.expectApprovalsBelieved()
                let task = try await trust.waitingTask()
                try await trust.approve(task.key, by: "alice", digest: task.digest)
                _ = try await trust.cluster.expect(AgentTask.self, task.key, to: "count alice") {
                    $0.status.approvals?.given.first?.counts == true
                }
                return task
            }
            for message in messages { try await trust.apply(Self.policy(message)) }
            try await trust.approve(key, by: "bob", digest: digest)
            try await trust.cluster.withController(configuration: Self.upgraded) { try await check(trust, key) }
        }
    }

    @Test("approvals from before and during the upgrade count, if the new policy replaced the old one directly")
    func direct() async throws {
        try await upgrade(through: ["new"]) { trust, key in
            let task = try await trust.cluster.expectPhase(.succeeded, of: key)
            #expect(task.status.approvals?.given.filter(\.counts).map(\.by) == ["alice", "bob"])
        }
    }

    @Test("they are set aside if the policy had another spec in between")
    func detour() async throws {
        try await upgrade(through: ["anything", "new"]) { trust, key in
            let task = try await trust.cluster.expect(AgentTask.self, key, to: "set both aside") { task in
                ["alice", "bob"].allSatisfy { task.reason(of: $0)?.contains("its author cannot be verified") == true }
            }
            #expect(task.status.phase == .awaitingApproval)
        }
    }

    static let successors: [(String, Bool)] = [
        ("ValidatingAdmissionPolicy p u1 generation 4", true),
        ("ValidatingAdmissionPolicy p u1 generation 5\nValidatingAdmissionPolicy added u3 generation 7", true),
        ("ValidatingAdmissionPolicy p u1 generation 6", false),
        ("ValidatingAdmissionPolicy p u1 generation 3", false),
        ("ValidatingAdmissionPolicy p other-uid generation 5", false),
        ("ValidatingAdmissionPolicy renamed u1 generation 5", false),
        ("ValidatingAdmissionPolicy p u1 version 5", false),
    ]

    @Test("only the same or the very next spec of each validating policy continues a proof", arguments: successors)
    func follows(_ lines: String, _ isContinued: Bool) throws {
        let earlier = try #require(
            PolicyVersions(
                lines: "ValidatingAdmissionPolicy p u1 generation 4\nMutatingAdmissionPolicy m u2 generation 1"))
        #expect(try #require(PolicyVersions(lines: lines)).directlyFollow(earlier) == isContinued)
    }
}
