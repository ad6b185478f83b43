import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore

/// How the admitted size of a pool has changed, and why.
struct SizeHistory {
    enum Cause: Hashable {
        case task(String)
        case leaseEnd(ofTask: String)
        case edit(by: String?)
        case scaleDown(ScaleDownReason)
    }

    struct Step: Hashable {
        var at: Timestamp
        /// Nil if the size before it is not on record.
        var from: Int?
        var to: Int
        /// Nil if it is not on record.
        var cause: Cause?
    }

    /// A status that has so many records has merged its oldest ones.
    private static let mostRecords: Int = 64

    /// The earliest first.
    private(set) var steps: [Step] = []

    /// - Parameters:
    ///   - tasks: those that change the pool.
    ///   - admissions: the pool's acts `Admitted` in the journal, the earliest first.
    init(_ pool: GPUNodePool, tasks: [AgentTask], admissions: [JournalEntry]) {
        let recorded = Self.steps(of: admissions)
        let records = pool.status.scaling
        for (index, record) in records.enumerated().reversed() {
            guard let at = record.at else { continue }
            let isMerged = index == Self.mostRecords - 1
            var step = Step(at: at, from: isMerged ? nil : record.from, to: record.to)
            step.cause =
                Self.cause(of: step, in: pool.status)
                ?? recorded.last { Self.isSame($0.at, at) && $0.to == step.to }?.cause
                ?? Self.cause(of: step, among: tasks, of: pool)
            steps.append(step)
        }
        let first = steps.first?.at
        steps = recorded.filter { step in first.map { step.at + .seconds(1) < $0 } ?? true } + steps
    }

    /// Statuses have whole seconds.
    private static func isSame(_ left: Timestamp?, _ right: Timestamp) -> Bool {
        left?.withoutFraction == right.withoutFraction
    }

    /// A lease or a scale-down repeats the digest of the last admission, whose task is then not its cause.
    private static func steps(of admissions: [JournalEntry]) -> [Step] {
        var steps: [Step] = []
        var digest: String?
        for entry in admissions {
            defer { digest = entry.digest }
            guard let size = entry.details["spec"].flatMap({ try? GPUNodePoolSpec(json: $0) })?.desiredReplicas,
                size != steps.last?.to
            else { continue }
            let cause = cause(task: entry.details["task"]?.stringValue, requester: entry.by)
            steps.append(
                Step(at: entry.at, from: steps.last?.to, to: size, cause: entry.digest == digest ? nil : cause))
        }
        return steps
    }

    /// - Parameter task: with its namespace.
    private static func cause(task: String?, requester: String?) -> Cause {
        task?.split(separator: "/").last.map { .task(String($0)) } ?? .edit(by: requester)
    }

    private static func cause(of step: Step, in status: GPUNodePoolStatus) -> Cause? {
        if let scaleDown = status.scaleDowns.first(where: { isSame($0.at, step.at) && $0.replicas <= step.to }) {
            return .scaleDown(scaleDown.reason)
        }
        if let lease = status.activeLeases.first(where: { isSame($0.from, step.at) && $0.replicas == step.to }) {
            return .task(lease.taskName)
        }
        guard let source = status.admittedBy, isSame(source.at, step.at),
            status.admittedBase?.desiredReplicas == step.to
        else { return nil }
        return cause(task: source.task, requester: source.requester)
    }

    /// Only if one task alone fits: it asked for this size and was running then, or its lease ended then.
    private static func cause(of step: Step, among tasks: [AgentTask], of pool: GPUNodePool) -> Cause? {
        let causes = tasks.compactMap { task -> Cause? in
            let status = task.status
            if let end = status.lease?.endedAt, let from = step.from, step.to < from,
                (status.lease?.until.map { min($0, end) } ?? end) <= step.at, step.at <= end + .seconds(5)
            {
                return .leaseEnd(ofTask: task.metadata.name)
            }
            let asked = status.admission?.targets.first { $0.kind == .gpuNodePool && $0.name == pool.metadata.name }
            let end = status.phase?.isEnd == true ? status.session?.lastProgressAt : nil
            guard asked?.spec?["replicas"]?.integerValue == Int64(step.to), let start = status.admission?.at,
                start.withoutFraction <= step.at, step.at <= end ?? step.at
            else { return nil }
            return .task(task.metadata.name)
        }
        return causes.count == 1 ? causes[0] : nil
    }
}
