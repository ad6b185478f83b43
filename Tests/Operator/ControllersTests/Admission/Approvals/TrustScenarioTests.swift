import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

@Suite("Approvals with and without admission policies in force")
struct TrustScenarioTests {
    @Test("two approvals under the policies admit a task, and the status says how their authors were proven")
    func verified() async throws {
        try await TrustScenario.run { trust in
            let (key, digest) = try await trust.waitingTask()
            try await trust.approve(key, by: "alice", digest: digest)
            try await trust.approve(key, by: "bob", digest: digest)
            let task = try await trust.cluster.expectPhase(.succeeded, of: key)
            #expect(task.status.approvals?.given.map(\.method) == [.apiServer, .apiServer])
            #expect(try await trust.scenario.admittedReplicas() == 6)
        }
    }

    @Test(
        "approvals do not count from users outside the rule's groups, from the requester, or without the right in RBAC")
    func refused() async throws {
        try await TrustScenario.run { trust in
            try await trust.grant("approvers", to: ["alice", "dave", "agent-bot"])
            let (key, digest) = try await trust.waitingTask()
            try await trust.approve(key, by: "alice", digest: digest)
            try await trust.approve(key, by: "carol", digest: digest)
            try await trust.approve(key, by: "dave", digest: digest, groups: "others")
            try await trust.approve(key, by: "agent-bot", digest: digest)
            let task = try await trust.cluster.expect(AgentTask.self, key, to: "show four answers") {
                $0.status.approvals?.given.count == 4
            }
            #expect(task.status.phase == .awaitingApproval)
            #expect(task.reason(of: "alice") == "")
            #expect(task.reason(of: "carol")?.contains("is not allowed to approve agenttasks here") == true)
            #expect(task.reason(of: "dave")?.contains("is not an approver") == true)
            #expect(task.reason(of: "agent-bot")?.contains("requested the change") == true)
        }
    }

    struct Gap: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let object: JSONValue
        /// How it is altered; nil where it is deleted.
        var patch: JSONValue?
    }

    static let gaps = [
        Gap(testDescription: "the policy is deleted", object: PolicyFixture.policy),
        Gap(testDescription: "the binding is deleted", object: PolicyFixture.binding),
        Gap(
            testDescription: "the policy is altered", object: PolicyFixture.policy,
            patch: ["spec": ["failurePolicy": "Ignore"]]),
        Gap(
            testDescription: "the binding only warns", object: PolicyFixture.binding,
            patch: ["spec": ["validationActions": ["Warn"]]]),
    ]

    @Test(
        "an approval from a time without the policy does not count, not even after the policy is restored",
        arguments: gaps)
    func gap(_ gap: Gap) async throws {
        try await TrustScenario.run { trust in
            let (key, digest) = try await trust.waitingTask()
            try await trust.approve(key, by: "bob", digest: digest)
            try await trust.cluster.expect(AgentTask.self, key, to: "count bob") { $0.reason(of: "bob") == "" }
            if let patch = gap.patch {
                _ = try await trust.cluster.access.merge(TrustScenario.address(gap.object), patch, into: .object)
            } else {
                try await trust.delete(gap.object)
            }
            let waiting = try await trust.cluster.expect(AgentTask.self, key, to: "say that approvals do not count") {
                $0.reason(of: "bob")?.contains("approvals do not count") == true
            }
            #expect(waiting.status.message?.contains("interlock install --apply") == true)
            _ = try await trust.cluster.expectAny(.event, "an event about the policy") {
                $0["reason"] == "AdmissionPoliciesNotInForce" && $0[path: "regarding", "name"] == "test-approvals"
            }
            try await trust.approve(key, by: "alice", digest: digest)
            try await trust.cluster.expect(AgentTask.self, key, to: "not count alice") {
                $0.reason(of: "alice")?.contains("approvals do not count") == true
            }
            try await trust.apply(gap.object)
            try await trust.cluster.expect(AgentTask.self, key, to: "set both aside") { task in
                ["alice", "bob"].allSatisfy { task.reason(of: $0)?.contains("approve again") == true }
            }
            #expect(try await trust.scenario.admittedReplicas() == 2)
            for user in ["alice", "bob"] {
                try await trust.approve(key, by: user, digest: digest, because: "once more")
            }
            try await trust.cluster.expectPhase(.succeeded, of: key)
        }
    }

    @Test("approvals that are written under the policies while no controller runs count for the next one")
    func restart() async throws {
        try await TrustScenario.open { trust in
            let (key, digest) = try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                try await trust.cluster.expectApprovalsBelieved()
                return try await trust.waitingTask()
            }
            for user in ["alice", "bob"] { try await trust.approve(key, by: user, digest: digest) }
            _ = try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                try await trust.cluster.expectPhase(.succeeded, of: key)
            }
        }
    }

    @Test(
        "if a policy is deleted, approvals written and the policy restored while no controller runs, they do not count")
    func unseenGap() async throws {
        try await TrustScenario.open { trust in
            let (key, digest) = try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                try await trust.cluster.expectApprovalsBelieved()
                return try await trust.waitingTask()
            }
            try await trust.delete(PolicyFixture.policy)
            for user in ["alice", "bob"] { try await trust.approve(key, by: user, digest: digest) }
            try await trust.install()
            try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                try await trust.cluster.expect(AgentTask.self, key, to: "set both aside") { task in
                    ["alice", "bob"].allSatisfy { task.reason(of: $0)?.contains("approve again") == true }
                }
                #expect(try await trust.scenario.admittedReplicas() == 2)
            }
        }
    }

    @Test("a deleted policy is noticed before an admission, even if the cache does not show it yet")
    func race() async throws {
        try await TrustScenario.open { trust in
            let isDeleted = Mutex(false)
            let kind = TrustScenario.address(PolicyFixture.policy).kind
            // The check before the admission finds that the policy is deleted, whatever the caches show.
            let access = FaultyAccess(trust.cluster.controller.access) { moment, call in
                guard moment == .before, call == .list(kind), isDeleted.withLock({ $0 }) else { return }
                try await trust.delete(PolicyFixture.policy)
            }
            try await trust.cluster.withController(access: access, configuration: TrustScenario.configuration) {
                try await trust.cluster.expectApprovalsBelieved()
                let (key, digest) = try await trust.waitingTask()
                try await trust.approve(key, by: "alice", digest: digest)
                try await trust.cluster.expect(AgentTask.self, key, to: "count alice") { $0.reason(of: "alice") == "" }
                isDeleted.withLock { $0 = true }
                try await trust.approve(key, by: "bob", digest: digest)
                try await trust.cluster.expect(AgentTask.self, key, to: "say that approvals do not count") {
                    $0.reason(of: "bob")?.contains("approvals do not count") == true
                }
                #expect(try await trust.scenario.admittedReplicas() == 2)
            }
        }
    }

    @Test("if the API server does not say who may approve, no approval counts, and the controller asks again")
    func unanswered() async throws {
        try await TrustScenario.open { trust in
            struct Down: Error {}
            let isDown = Mutex(true)
            let access = FaultyAccess(trust.cluster.controller.access) { moment, call in
                guard case .create = call, moment == .before, isDown.withLock({ $0 }) else { return }
                throw Down()
            }
            try await trust.cluster.withController(access: access, configuration: TrustScenario.configuration) {
                try await trust.cluster.expectApprovalsBelieved()
                let (key, digest) = try await trust.waitingTask()
                for user in ["alice", "bob"] { try await trust.approve(key, by: user, digest: digest) }
                try await trust.cluster.expect(AgentTask.self, key, to: "say that there is no answer") {
                    $0.reason(of: "alice")?.contains("the API server did not report whether") == true
                }
                isDown.withLock { $0 = false }
                try await trust.cluster.expectPhase(.succeeded, of: key)
            }
        }
    }

    @Test("an approval stops counting if its author loses the right to approve")
    func revoked() async throws {
        try await TrustScenario.open { trust in
            let (key, digest) = try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                try await trust.cluster.expectApprovalsBelieved()
                let (key, digest) = try await trust.waitingTask()
                try await trust.approve(key, by: "alice", digest: digest)
                try await trust.cluster.expect(AgentTask.self, key, to: "count alice") { $0.reason(of: "alice") == "" }
                return (key, digest)
            }
            try await trust.grant("approvers", to: ["bob"])
            // A new controller, so that no answer is cached.
            try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                try await trust.approve(key, by: "bob", digest: digest)
                try await trust.cluster.expect(AgentTask.self, key, to: "count bob alone") {
                    $0.reason(of: "alice")?.contains("is not allowed to approve") == true && $0.reason(of: "bob") == ""
                }
                #expect(try await trust.scenario.admittedReplicas() == 2)
            }
        }
    }

    @Test("a task from before the policies has no proven requester, says so, and is not admitted")
    func oldTask() async throws {
        try await TrustScenario.open { trust in
            try await trust.cluster.withController {
                try await trust.scenario.policy { $0.approvals = [.make(quorum: 1)] }
            }
            let key = try await trust.scenario.submit([.scale("h100", to: 6)])
            // The task must be a whole second older than the record.
            let created = try #require(try await trust.cluster.read(AgentTask.self, key)?.metadata.creationTimestamp)
            try await trust.untilLaterThan(created)
            try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                let task = try await trust.cluster.expect(
                    AgentTask.self, key, to: "say that the requester is not proven"
                ) {
                    $0.status.message?.contains("create the task again") == true
                }
                try await trust.approve(key, by: "alice", digest: try #require(task.status.plan?.digest))
                try await trust.cluster.expect(AgentTask.self, key, to: "show alice's answer") {
                    $0.reason(of: "alice")?.contains("the requester is unknown") == true
                }
            }
        }
    }

    /// The same policies, one of which the controller tests.
    private static let probed: InterlockController.Configuration = {
        var configuration = TrustScenario.configuration
        configuration.expectedAdmission?.probedPolicy = "test-approvals"
        configuration.admissionProbePeriod = .milliseconds(50)
        return configuration
    }()

    @Test("unaltered policies prove nothing if the API server does not enforce them")
    func unenforced() async throws {
        try await TrustScenario.open { trust in
            try await trust.cluster.withController(configuration: Self.probed) {
                try await trust.scenario.policy { $0.approvals = [.make(quorum: 1)] }
                let key = try await trust.scenario.submit([.scale("h100", to: 6)])
                let task = try await trust.cluster.expect(AgentTask.self, key, to: "say what is not enforced") {
                    $0.status.message?.contains("the API server does not enforce it") == true
                }
                try await trust.approve(key, by: "alice", digest: try #require(task.status.plan?.digest))
                try await trust.cluster.expect(AgentTask.self, key, to: "not count alice") {
                    $0.reason(of: "alice")?.contains("the API server does not enforce it") == true
                }
            }
        }
    }

    @Test("approvals from a time in which the API server did not enforce the policies are set aside")
    func enforcementEnds() async throws {
        try await TrustScenario.open { trust in
            let isEnforced = Mutex(true)
            let access = FaultyAccess(trust.cluster.controller.access) { moment, call in
                guard moment == .before, case .apply(let address, _, _) = call, address.key.name.hasSuffix("-trial"),
                    isEnforced.withLock({ $0 })
                else { return }
                throw Status(
                    code: 403, reason: "Forbidden", message: "ValidatingAdmissionPolicy 'test-approvals' denied")
            }
            try await trust.cluster.withController(access: access, configuration: Self.probed) {
                try await trust.cluster.expectApprovalsBelieved()
                let (key, digest) = try await trust.waitingTask()
                isEnforced.withLock { $0 = false }
                try await trust.cluster.expect(AgentTask.self, key, to: "say what is not enforced") {
                    $0.status.message?.contains("the API server does not enforce it") == true
                }
                for user in ["alice", "bob"] { try await trust.approve(key, by: user, digest: digest) }
                isEnforced.withLock { $0 = true }
                try await trust.cluster.expect(AgentTask.self, key, to: "set aside what came meanwhile") { task in
                    ["alice", "bob"].allSatisfy { task.reason(of: $0)?.contains("was written before") == true }
                }
                #expect(try await trust.scenario.admittedReplicas() == 2)
            }
        }
    }
}

extension TrustScenario {
    /// Returns when the API server's clock shows another second than `time`.
    func untilLaterThan(_ time: String) async throws {
        var number = 0
        while true {
            number += 1
            let key = ObjectKey(namespace: "interlock-system", name: "tick-\(number)")
            let made = try await cluster.access.apply(
                ResourceReference(kind: .configMap, key: key),
                [
                    "apiVersion": "v1", "kind": "ConfigMap",
                    "metadata": ["name": .string(key.name), "namespace": .string(key.namespace)],
                ], as: "test", mode: ApplyMode())
            if made[path: "metadata", "creationTimestamp"]?.stringValue != time { return }
        }
    }
}
