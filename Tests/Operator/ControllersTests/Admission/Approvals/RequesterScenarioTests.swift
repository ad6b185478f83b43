import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Synchronization
import Testing

@Suite("The proven requester of a task")
struct RequesterScenarioTests {
    private static let agent = "release"

    /// Runs `body` with an agent that only agent-bot may use, and no controller.
    private static func open(_ body: @Sendable (TrustScenario) async throws -> Void) async throws {
        try await TrustScenario.open { trust in
            try await trust.cluster.withController {
                try await trust.cluster.apply(
                    AgentConfig.make(agent, in: Scenario.namespace) { $0.spec.users = ["agent-bot"] })
                try await trust.cluster.expectReason("Delivered", of: AgentConfig.self, trust.scenario.key(agent))
            }
            try await body(trust)
        }
    }

    /// The UID of the record that the admission policies are in force.
    private static func record(_ trust: TrustScenario, otherThan uid: String? = nil) async throws -> String? {
        let record = try await trust.cluster.expectAny(.configMap, "a new record of the admission policies") {
            $0[path: "metadata", "labels", "interlock.dev/admission-record"] != nil
                && $0[path: "metadata", "uid"]?.stringValue != uid
        }
        return record[path: "metadata", "uid"]?.stringValue
    }

    @Test("a held task keeps its requester when the admission policies are replaced")
    func replacedPolicies() async throws {
        try await Self.open { trust in
            try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                let first = try await Self.record(trust)
                try await trust.scenario.policy { $0.halt = true }
                let key = try await trust.scenario.submit([.scale("h100", to: 3)]) { $0.spec.agent = Self.agent }
                let held = try await trust.cluster.expect(AgentTask.self, key, to: "be held") {
                    $0.status.message?.hasPrefix("held: policy guard halts") == true
                }
                // The new record is created in a later second than the task.
                try await trust.untilLaterThan(try #require(held.metadata.creationTimestamp))
                try await trust.delete(PolicyFixture.policy)
                try await trust.install()
                _ = try await Self.record(trust, otherThan: first)
                try await trust.scenario.policy { _ in }
                let task = try await trust.cluster.expect(AgentTask.self, key, to: "end") {
                    $0.status.phase?.isEnd == true
                }
                #expect(task.status.phase == .succeeded, "\(task.status.message ?? "")")
            }
        }
    }

    @Test("a task from before the admission policies is denied, and its message says what happened and what to do")
    func createdBefore() async throws {
        try await Self.open { trust in
            let key = try await trust.scenario.submit([.scale("h100", to: 3)]) { $0.spec.agent = Self.agent }
            let created = try #require(try await trust.cluster.read(AgentTask.self, key)?.metadata.creationTimestamp)
            try await trust.untilLaterThan(created)
            try await trust.cluster.withController(configuration: TrustScenario.configuration) {
                let task = try await trust.cluster.expectPhase(.denied, of: key)
                #expect(
                    task.status.message == """
                        Interlock cannot verify who created this task, because it was created before the current \
                        admission policies were in force; delete it, then create the task again
                        """)
            }
        }
    }

    @Test("a requester is not proven by an admission policy that was deleted before the caches show it")
    func deletedPolicy() async throws {
        try await TrustScenario.open { trust in
            let isArmed = Mutex(false)
            let access = FaultyAccess(trust.cluster.controller.access) { moment, call in
                // Several kinds are listed at the same time, and the policy must be gone before its own kind is.
                guard moment == .before, case .list(let kind) = call, kind.plural == "validatingadmissionpolicies",
                    isArmed.withLock({ $0 })
                else { return }
                isArmed.withLock { $0 = false }
                try await trust.delete(PolicyFixture.policy)
            }
            try await trust.cluster.withController(access: access, configuration: TrustScenario.configuration) {
                try await trust.cluster.expectApprovalsBelieved()
                try await trust.scenario.policy { $0.approvals = [.make(quorum: 1)] }
                isArmed.withLock { $0 = true }
                let key = try await trust.scenario.submit([.scale("h100", to: 6)])
                let task = try await trust.cluster.expect(AgentTask.self, key, to: "wait without the policy") {
                    $0.status.message?.contains("test-approvals is missing") == true
                }
                #expect(task.status.approvals?.proof?.requester == nil)
                try await trust.untilLaterThan(try #require(task.metadata.creationTimestamp))
                try await trust.install()
                try await trust.cluster.expect(AgentTask.self, key, to: "have an unproven requester") {
                    $0.status.message?.contains("Interlock cannot verify who created this task") == true
                }
            }
        }
    }
}
