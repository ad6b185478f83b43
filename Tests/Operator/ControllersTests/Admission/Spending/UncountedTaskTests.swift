import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("A task that arrives while the running machines are unknown")
struct UncountedTaskTests {
    private static let now = FrozenAdmission.now

    /// The status of a task that requests nodes under a daily budget of 1 USD. The ledger was counted a minute ago.
    ///
    /// - Parameter reason: why machines are unknown; nil if they are known.
    private static func status(unknownBecause reason: String?) async throws -> JSONValue? {
        let policy = GuardPolicy.make("guard") {
            var budget = Budget()
            (budget.currency, budget.maxDaily) = ("USD", Money(1))
            $0.budget = budget
        }
        let owner = try #require(LedgerOwner(PolicySet.compile(policy)))
        let identity = try #require(owner.identity(at: now))
        var ledger = SpendLedger(metadata: ObjectMeta(name: identity.names[0]), spec: identity.spec)
        ledger.status.through = now + .seconds(-60)
        let task = AgentTask.make("more", in: "n", agent: "devops", changes: [.scale("h100", to: 6)]) {
            $0.spec.lease = .hours(1)
        }
        return try await FrozenAdmission(others: [policy, ledger, task]).status { services in
            services.nodes = KnownMachines(reason: reason)
            _ = try await TaskReconciler(services).reconcile(task.key)
        }
    }

    @Test("the task waits until the machines are known, and is not denied before")
    func waits() async throws {
        let waiting = try await Self.status(unknownBecause: "the nodes have not been read yet")
        #expect(waiting?["phase"] == "Planning")
        #expect(waiting?["message"]?.stringValue?.contains("the nodes have not been read yet") == true)
        let decided = try await Self.status(unknownBecause: nil)
        #expect(decided?["phase"] == "Denied")
        #expect(decided?["message"]?.stringValue?.contains("budget.maxDaily") == true)
    }
}
