import Gate
import InterlockAPI
import JSON
import KubeCore

extension AgentTaskSpec {
    /// The changes, plus the Jobs of their checks as separate changes, so that policies limit those like any other Job.
    package var allChanges: [TaskChange] {
        changes.flatMap { change in
            [change] + change.verify.compactMap { $0.jobChange(after: [change.name]) }
        } + verify.compactMap { $0.jobChange(after: changes.map(\.name)) }
    }

    /// A digest of what the task does. It excludes the objective, justification, deadline, lease and suspension.
    package var changesDigest: String { String(ContentDigest.sha256([changes.json, verify.json]).suffix(16)) }
}

extension Verification {
    fileprivate func jobChange(after changes: [String]) -> TaskChange? {
        guard let job else { return nil }
        var change = TaskChange()
        change.name = name
        change.target = ChangeTarget(kind: .job, name: name)
        change.operation = .run
        change.spec = job.spec
        change.pool = job.pool
        change.timeout = timeout
        change.dependsOn = changes
        return change
    }
}
