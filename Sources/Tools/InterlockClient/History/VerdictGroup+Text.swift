import Gate
import InterlockAPI
import JSON
import KubeCore

extension WriteOutcome {
    /// `Would have required approval`.
    package func result(isAudited: Bool) -> String {
        switch self {
        case .approvalNeeded: isAudited ? "Would have required approval" : "Required approval"
        case .denied: isAudited ? "Would have been denied" : "Denied"
        case .undecided: "Not evaluated"
        case .allowed, .approved: rawValue
        }
    }
}

extension RecordedAnswer {
    /// `Approved by alice`.
    package var result: String {
        switch answer {
        case .approve: "Approved by \(by)"
        case .deny: "Denied by \(by)"
        case .breakGlass: "Admitted with break-glass by \(by)"
        }
    }
}

extension VerdictGroup {
    package var result: String { outcome.result(isAudited: isAudited) }

    /// Why the change was not allowed; empty if it was.
    package var cause: String {
        reason ?? (isStopped ? rules.map { "rule \($0.name): \($0.message)" }.joined(separator: "; ") : "")
    }

    /// The AgentTask of an occurrence, or of its approval or grant.
    package func task(of occurrence: VerdictOccurrence) -> String? {
        source == .task ? occurrence.name : occurrence.task ?? grant
    }
}

extension RecordedVerdicts.Entry {
    /// What people decided on the latest repeat.
    package var answers: [RecordedAnswer] {
        guard let latest = group.occurrences.last else { return [] }
        guard latest.answers.isEmpty, group.outcome == .approvalNeeded, let task = group.task(of: latest) else {
            return latest.answers
        }
        // A later request for the same write can get the name of a deleted task.
        return decisions.filter { $0.name == task && $0.at >= latest.at }.min { $0.at < $1.at }?.answers ?? []
    }

    /// It has the keys of an entry of `status.writes.recent`, which programs know from `agent writes`.
    package var json: JSONValue {
        var json: JSONValue = group.json
        json["sample"] = nil
        json["policiesDigest"] = nil
        json["at"] = group.lastAt.withoutFraction.json
        json["namespace"] = .string(namespace)
        json["reason"] = .string(group.cause)
        json["count"] = group.count.json
        return json
    }
}
