import InterlockAPI
import JSON
import KubeCore
import Summaries

/// What a leader leaves for the next one, so that it can tell what the journal lacks.
///
/// One copy is in the cluster, because replicas need not share a volume, and a volume can fail. The other is in the
/// journal's folder, because a restore of etcd takes the first one back in time.
struct JournalHandover: Sendable, Hashable {
    var leader: String
    /// Identifies the term. It is later than every time of the term before, whatever the clocks say.
    var started: Timestamp
    /// Orders the copies of one term.
    var saved: Timestamp
    /// `saved` of the last copy that the cluster has confirmed.
    var stored: Timestamp?
    /// The acts of everything before this time are on the volume.
    var completeThrough: Timestamp
    /// The same for the bucket; nil without one.
    var copiedThrough: Timestamp?
    /// Whether the term has ended with all its acts on the volume.
    var isComplete: Bool = false
    /// The number of acts that could not be written at the last attempt.
    var unwritten: Int64 = 0
    /// The policies that halt.
    var halts: [String] = []
    var history: JournalReport.History = JournalReport.History()

    func isOlder(than other: JournalHandover) -> Bool { (started, saved) < (other.started, other.saved) }

    /// Whether the cluster has lost a copy that it had confirmed.
    func showsRestore(ofClusterWith copy: JournalHandover?) -> Bool {
        stored.map { stored in copy.map { $0.saved < stored } ?? true } ?? false
    }
}

extension JournalHandover {
    /// Nil if the text is no handover.
    init?(_ bytes: [UInt8]) {
        guard let json = try? JSONValue(parsing: bytes) else { return nil }
        func time(_ name: String) -> Timestamp? { json[name]?.stringValue.flatMap(Timestamp.init(parsing:)) }
        guard let leader = json["leader"]?.stringValue, let started = time("started"), let saved = time("saved"),
            let through = time("completeThrough")
        else { return nil }
        self.init(
            leader: leader, started: started, saved: saved, stored: time("stored"), completeThrough: through,
            copiedThrough: time("copiedThrough"), isComplete: json["complete"] == true,
            unwritten: json["unwritten"]?.integerValue ?? 0,
            halts: (json["halts"]?.arrayValue ?? []).compactMap(\.stringValue),
            history: JournalReport.History(json["history"]))
    }

    var json: JSONValue {
        var members: JSONObject = [
            "leader": .string(leader), "complete": .bool(isComplete), "unwritten": .integer(unwritten),
            "halts": .array(halts.map(JSONValue.string)), "history": history.json,
        ]
        let times: [(String, Timestamp?)] = [
            ("started", started), ("saved", saved), ("stored", stored), ("completeThrough", completeThrough),
            ("copiedThrough", copiedThrough),
        ]
        for (name, time) in times { members[name] = time.map { .string($0.microTime) } }
        return .object(members)
    }
}
