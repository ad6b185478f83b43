import Evidence
import InterlockAPI
import JSON
import KubeCore
import Summaries

/// Decides what a new leader records about the time before its term.
struct JournalTakeover: Sendable {
    struct Found: Sendable {
        var inFolder: JournalHandover?
        var inCluster: JournalHandover?
        /// False if the API server did not answer. A missing copy then means nothing.
        var isClusterRead: Bool = true
        var seenRestore: SeenRestore?
    }

    /// Replicas notice the same restore at slightly different times.
    private static let sameRestore: Duration = .seconds(60)

    private(set) var handover: JournalHandover
    private(set) var entries: [JournalEntry] = []
    private(set) var lostHalts: [String] = []

    /// - Parameter halts: the policies that halt now.
    init(_ found: Found, by leader: String, halts: Set<String>, hasBucket: Bool, at now: Timestamp) {
        let last: JournalHandover? = [found.inFolder, found.inCluster].compactMap(\.self).max { $0.isOlder(than: $1) }
        let start: Timestamp = max(now, last.map { $0.saved + .microseconds(1) } ?? now)
        let gap: JournalGap? = Self.gap(after: last, found, at: now)
        // The gap is only in memory until the first write succeeds, so the next leader must still find it.
        let through: Timestamp = gap?.from ?? now
        handover = JournalHandover(
            leader: leader, started: start, saved: start, completeThrough: through,
            copiedThrough: hasBucket ? through : nil, halts: halts.sorted(),
            history: last?.history ?? JournalReport.History())
        handover.history.leaders += 1
        handover.history.leaderSince = now
        var details: JSONObject = ["leader": .string(leader)]
        details["previous"] = last.map { .string($0.leader) }
        entries.append(
            JournalEntry(
                own: ActName.leaderStarted, key: leader, at: now,
                message: "\(leader) leads" + (last.map { ", after \($0.leader)" } ?? "; no earlier leader is known"),
                details: details))
        if let gap {
            entries.append(gap.entry(by: leader, at: now))
            handover.history.gaps += 1
            handover.history.lastGap = now
        }
        addRestore(found, halts: halts, at: now)
    }

    private static func gap(after last: JournalHandover?, _ found: Found, at now: Timestamp) -> JournalGap? {
        guard let last else {
            guard !found.isClusterRead else { return nil }
            return JournalGap(
                cause: .unknownHandover, from: nil, to: now, explanation: "it is unknown how the last leader stopped")
        }
        // What only another volume has may be lost with its pod.
        let isOnOtherVolume: Bool = found.inFolder?.started != last.started
        if isOnOtherVolume, let copied = last.copiedThrough, copied < last.completeThrough {
            return JournalGap(
                cause: .notCopied, from: min(copied, now), to: now,
                explanation: "the leader \(last.leader) did not copy them to the bucket, and its volume is not this one"
            )
        }
        guard !last.isComplete else { return nil }
        let from: Timestamp = min(last.completeThrough, now)
        guard last.unwritten == 0 else {
            return JournalGap(
                cause: .notWritten, from: from, to: now,
                explanation: "the leader \(last.leader) could not write at least \(last.unwritten) of them")
        }
        return JournalGap(
            cause: .leaderLost, from: from, to: now,
            explanation: "the leader \(last.leader) stopped without closing its journal")
    }

    private mutating func addRestore(_ found: Found, halts: Set<String>, at now: Timestamp) {
        let recorded: Timestamp? = handover.history.lastRestore
        let seen: SeenRestore? = found.seenRestore.flatMap { seen in
            recorded.map { seen.at <= $0 + Self.sameRestore } == true ? nil : seen
        }
        let isBehind: Bool = found.isClusterRead && found.inFolder?.showsRestore(ofClusterWith: found.inCluster) == true
        guard seen != nil || isBehind else { return }
        let before: [String] = (seen?.halts ?? []) + (isBehind ? found.inFolder?.halts ?? [] : [])
        lostHalts = Set(before).subtracting(halts).sorted()
        handover.history.lastRestore = now
        let state: String =
            (isBehind ? found.inCluster : nil).map { "its state of about \($0.saved)" } ?? "an earlier state"
        let ended: String = lostHalts.isEmpty ? "" : "; this ended the halt of \(lostHalts.joined(separator: ", "))"
        var details: JSONObject = [
            "sign": .string(seen?.sign ?? "the cluster has lost the journal's last handover"),
            "endedHalts": .array(lostHalts.map(JSONValue.string)),
        ]
        details["noticed"] = seen?.at.json
        var entry = JournalEntry(
            own: ActName.clusterRestored, key: handover.leader, at: now,
            message: "the cluster went back to \(state), so later changes are undone and tasks can run again\(ended)",
            details: details)
        entry.policies = lostHalts
        entries.append(entry)
    }
}
