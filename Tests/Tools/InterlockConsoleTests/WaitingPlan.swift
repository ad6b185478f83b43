import HTTPServer
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore

@testable import InterlockClient
@testable import InterlockConsole

/// Tasks that wait for two approvals, as the controller writes them.
enum WaitingPlan {
    static let now = Timestamp(seconds: 1_793_707_200)

    static func digest(_ digit: Character) -> String { "sha256:" + String(repeating: digit, count: 64) }

    static func task(_ name: String, pool: String, impact: Impact = .high, hourly: Int64 = 10) -> AgentTask {
        var task = AgentTask.make(name, in: "shop", agent: "helper", changes: [.scale(pool, to: 4)])
        var change = PlannedChange()
        (change.name, change.target, change.impact, change.uid) = (task.spec.changes[0].name, pool, impact, "1")
        (change.operation, change.effect) = impact == .destructive ? (.delete, "14 → 0 nodes") : (.apply, "2 → 4 nodes")
        var cost = PlanCost()
        (cost.currency, cost.hourlyDelta) = ("USD", Money(hourly))
        var plan = PlanStatus()
        (plan.digest, plan.impact, plan.changes, plan.cost) = (digest("a"), impact, [change], cost)
        var need = ApprovalNeed()
        (need.rule, need.quorum, need.from) = ("gpus/large", 2, "group approvers")
        var approvals = ApprovalStatus()
        approvals.needed = [need]
        (task.status.phase, task.status.plan, task.status.approvals) = (.awaitingApproval, plan, approvals)
        task.status.observedGeneration = task.metadata.generation
        return task
    }

    static func queue(_ tasks: [AgentTask], eligibility: ApproverEligibility = .counts([])) -> Queue {
        var queue = Queue()
        for task in tasks {
            queue.add(GuardedObject(task), from: listed(task), eligibility: eligibility, policies: nil)
        }
        return queue
    }

    static func listed(_ task: AgentTask) -> ListedObject { ListedObject(PackedJSON(task.json), kind: AgentTask.kind) }

    /// As the browser gets it.
    static func text(of page: ConsolePage) -> String {
        let frame = ConsoleFrame(
            cluster: "prod", caller: Caller(user: "alice"), namespaces: NamespaceMenu(readable: .all, offered: []))
        guard case .bytes(let bytes) = frame.response(with: page).body else { return "" }
        return String(decoding: bytes, as: UTF8.self)
    }
}
