import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import KubeRuntime
import Summaries

/// What an agent needs to know about its task.
struct TaskState: Sendable {
    let task: AgentTask
    /// For a request or a renewal: whether an earlier call had asked for the same.
    var isRepeated: Bool?
    var note: String?
    var alternatives: [Alternative] = []

    /// After an edit, the old plan and its results say nothing about the new spec.
    private var status: AgentTaskStatus { task.isObserved ? task.status : AgentTaskStatus() }

    private var summary: PlanSummary? { task.isObserved ? GuardedObject(task).summary : nil }

    private var reasons: [String] {
        status.admission == nil ? (status.verdict?.rules ?? []).filter { $0.decision != .allow }.map(\.message) : []
    }

    private var pause: Int? {
        task.hasEnded || status.grant != nil ? nil : task.presentPhase == .awaitingApproval ? 60 : 5
    }

    private typealias Member = Shape<TaskState>.Member

    private static let basics: [Member] = [
        .always("name", "Name of the task.") { $0.task.metadata.name },
        .optional("key", "Key of the request.") { $0.task.metadata.annotations[TaskOrigin.keyAnnotation] },
        .always("state", "Phase of the task.") { $0.task.presentPhase },
        .always("hasEnded", "Whether the state is final.") { $0.task.hasEnded },
        .optional("message", "Why it has this state.") { $0.status.message },
        .optional("waitsFor", "Approvers still required.") { $0.status.needs },
        .optional("leaseUntil", "When its lease ends, or was to end.") { $0.task.status.lease?.until },
        .optional("grant", "What is left of its grant, or what that cost.") {
            $0.task.status.grant?.summary(at: .systemNow())
        },
    ]

    private static let details: [Member] = [
        .optional("repeated", "True if an earlier call requested this, so nothing was created.") { $0.isRepeated },
        .optional("note", "What else you should know.") { $0.note },
        Member.always("reasons", "Why it is denied or needs approval.") { $0.reasons }.unlessEmpty,
        .optional("cost", "Cost of the plan.") { $0.status.plan?.cost },
        Alternative.member { $0.alternatives },
        .summary { $0.summary?.json },
        Member.always("steps", "Progress of each change, with the results of Jobs.") { $0.status.steps }.unlessEmpty,
        Member.always("checks", "Progress of each check.") { $0.status.checks }.unlessEmpty,
        .optional("rollback", "Reason and progress of the rollback.") { $0.status.rollback },
        .optional("sandbox", "The sandbox of the task.") { $0.status.sandbox },
        .optional("askAgainAfterSeconds", "When to poll again.") { $0.pause },
    ]

    private static let listed: [Member] = [
        .always("objective", "Its objective.") { $0.task.spec.objective },
        .optional("headline", "What it changes.") { $0.summary?.headline },
        .optional("createdAt", "When it was requested.") { $0.task.createdAt },
    ]

    static let shape = Shape<TaskState>(basics + details)
    static let row = Shape<TaskState>(basics + listed)
}

/// Some of an agent's tasks.
struct TaskList: Sendable {
    static let maximum = 50

    let tasks: [AgentTask]

    /// An agent must not lose sight of what waits or costs money, however many tasks have ended since.
    init(_ tasks: [AgentTask], now: Timestamp) {
        func rank(_ task: AgentTask) -> (Int, String, String) {
            let isOpen = !task.hasEnded || task.leaseEnd(at: now) != nil
            return (isOpen ? 1 : 0, task.metadata.creationTimestamp ?? "", task.metadata.name)
        }
        self.tasks = tasks.sorted { rank($0) > rank($1) }
    }

    static let shape = Shape<TaskList>([
        .list("changes", "Open tasks and leases first, then the latest.", of: TaskState.row) { list in
            list.tasks.prefix(maximum).map { TaskState(task: $0) }
        },
        .always("total", "Number of your tasks. At most \(maximum) are listed.") { $0.tasks.count },
    ])
}

/// A task that its agent has deleted.
struct Withdrawal: Sendable {
    let name: String
    let endsLease: Bool

    static let shape = Shape<Withdrawal>([
        .always("name", "Name of the task. It is deleted, unless it had a grant.") { $0.name },
        .always("withdrawn", "Always true.") { _ in true },
        .always("endsLease", "Whether what it has leased is taken back now.") { $0.endsLease },
    ])
}
