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
        if entry.act == ActName.admitted, entry.object.kind == GPUNodePool.kind.kind {
            // Each lease and scale-down records the last admission again, with its author, who did nothing then.
            let admission = "\(entry.digest ?? "") \(entry.message)"
            let previous = admissions.updateValue(admission, forKey: entry.object.uid)
            if previous == admission { return nil }
            if previous == nil { newestFirstAdmission = max(entry.at, newestFirstAdmission ?? entry.at) }
        }
        // The message of a verdict has the rules' conditions in CEL. The page of its object has them in words.
        let verdict = entry.details["verdict"]?["decision"]?.stringValue.map { decision in
            ConsoleParts.words(ofState: decision)
                + (entry.policies.isEmpty ? "" : ": " + entry.policies.joined(separator: ", "))
        }
        return ObjectAct(entry.act, at: entry.at, by: entry.by, verdict ?? entry.message)
    }
}
