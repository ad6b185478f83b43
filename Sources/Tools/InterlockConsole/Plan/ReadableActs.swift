import Evidence
import InterlockAPI
import JSON
import KubeCore

/// Turns the journal's entries, the earliest first, into acts for people.
struct ReadableActs {
    /// The last admission of each pool, by its UID.
    private var admissions: [String: String] = [:]
    /// The time of the newest admission that was its pool's first here. An entry that was not read could hide it.
    private(set) var newestFirstAdmission: Timestamp?

    /// Nil for an entry that would only mislead.
    mutating func act(of entry: JournalEntry) -> ObjectAct? {
        // The gate's input is kept for replays. What it decided is an act of its own.
        if entry.act == ActName.judged { return nil }
        // Leaders, gaps and restores are no changes of an object that has a page.
        if entry.object == .journal { return nil }
        if entry.act == ActName.admitted, entry.object.kind == GPUNodePool.kind.kind {
            // Each lease and scale-down records the last admission again, with its author, who did nothing then.
            let admission = "\(entry.digest ?? "") \(entry.message)"
            let previous = admissions.updateValue(admission, forKey: entry.object.uid)
            if previous == admission { return nil }
            if previous == nil { newestFirstAdmission = max(entry.at, newestFirstAdmission ?? entry.at) }
        }
        guard var act = ObjectAct(entry.act, at: entry.at, by: entry.by, entry.message) else { return nil }
        act.digest = entry.digest
        Self.describe(&act, from: entry)
        return act
    }

    /// Replaces the messages that are notes for auditors with sentences made from the entry's details.
    private static func describe(_ act: inout ObjectAct, from entry: JournalEntry) {
        let details = entry.details
        if let answer = details["answer"].flatMap({ try? GivenApproval(json: $0) }) {
            (act.quotation, act.counts) = (answer.justification, answer.counts)
            act.message = answer.counts ? nil : "Not counted: \(answer.reason)"
        } else if let decision = details["verdict"]?["decision"]?.stringValue.flatMap(Decision.init(rawValue:)) {
            // The entry's message has the rules' conditions in CEL. The page of its object has them in words.
            let policies = entry.policies.isEmpty ? "" : " Policies checked: \(entry.policies.joined(separator: ", "))."
            (act.decision, act.message) = (decision, sentence(for: decision) + policies)
        } else if let step = details["step"]?.stringValue, entry.message.hasPrefix(step) {
            act.message = "Step “\(step)”" + entry.message.dropFirst(step.count)
        }
        if entry.act.hasPrefix("Rollout") { act.revision = details["revision"]?.stringValue }
        switch entry.act {
        case ActName.requested: (act.quotation, act.message) = (entry.message, nil)
        case ActName.planned: act.plan = details["plan"].flatMap { try? PlanStatus(json: $0) }
        case ActName.admitted:
            act.task = details["task"]?.stringValue
            act.message = admission(ofTask: entry.object.kind == AgentTask.kind.kind, by: act.task)
        case ActName.policyChanged:
            // The ID ends with the policy's generation.
            act.message =
                (entry.id.hasSuffix("/1") ? "The policy was created." : "The policy was updated.")
                + (details["spec"]?["halt"] == true ? " Its halt is on." : "")
        case ActName.deleted: act.message = nil
        default: break
        }
    }

    /// - Parameter task: the task that changed a pool or an agent; nil for a direct edit.
    static func admission(ofTask isTask: Bool, by task: String?) -> String {
        if isTask { return "Interlock cleared the plan to run." }
        return task.map { "The change from task \($0) took effect." } ?? "The new spec took effect."
    }

    private static func sentence(for decision: Decision) -> String {
        switch decision {
        case .allow: "The change is allowed."
        case .warn: "The change is allowed with a warning."
        case .requireApproval: "The change requires approval."
        case .deny: "The change is not allowed."
        }
    }
}
