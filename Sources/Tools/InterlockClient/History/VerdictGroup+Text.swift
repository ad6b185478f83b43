import Gate
import InterlockAPI
import JSON
import KubeCore

extension VerdictGroup {
    /// `Would have required approval`.
    package var result: String {
        switch outcome {
        case .approvalNeeded: isAudited ? "Would have required approval" : "Required approval"
        case .denied: isAudited ? "Would have been denied" : "Denied"
        case .undecided: "Not evaluated"
        case .allowed, .approved: outcome.rawValue
        }
    }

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
