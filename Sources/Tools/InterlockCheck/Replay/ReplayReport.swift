import Evidence
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import Text

/// The output of `replay`.
package enum ReplayReport {
    package static func lines(_ replay: Replay) -> [String] {
        let changes = NumberText.count(replay.judged, "change was", plural: "changes were")
        guard !replay.differences.isEmpty else {
            return ["\(changes) judged again. Each has the same verdict."]
        }
        var table = Table("TIME", "OBJECT", "BY", "WAS", "WOULD BE", "BECAUSE")
        for difference in replay.differences {
            let entry = difference.entry
            table.add(
                "\(entry.at)", entry.object.description, entry.by ?? "", difference.before.rawValue,
                difference.after.rawValue, difference.reasons.joined(separator: "; "))
        }
        var lines =
            table.lines() + ["", "\(changes) judged again; \(replay.differences.count) would be decided otherwise."]
        if replay.approvals != 0 {
            lines.append(
                "People would have been asked for \(abs(replay.approvals)) \(replay.approvals > 0 ? "more" : "fewer") approvals."
            )
        }
        if replay.avoided > .zero {
            lines.append("The denied changes add \(replay.avoided.text) \(replay.currency) per hour.")
        }
        if replay.held > .zero {
            lines.append("Changes for \(replay.held.text) \(replay.currency) per hour would have waited for people.")
        }
        return lines
    }

    /// Why the result may be wrong.
    package static func warnings(_ replay: Replay) -> [String] {
        var warnings: [String] = []
        if let first = replay.mismatches.first {
            warnings.append(
                """
                Warning: for \(replay.mismatches.count) of \(replay.judged) changes, the policies of their time give another \
                verdict than the one on record, so their results prove nothing. The first is \
                \(printable(first.entry.object.description)) at \(first.entry.at): \(printable(first.recorded)) on record, \
                \(first.replayed.rawValue) here. The journal lacks the money that was spent, and values that it has as digests.
                """)
        }
        if replay.withHiddenLabels > 0 {
            warnings.append(
                """
                Warning: for \(replay.withHiddenLabels) of \(replay.judged) changes, an earlier version recorded labels such \
                as env as digests, so no policy that selects by them matches. Leave these changes out with --since.
                """)
        }
        return warnings
    }

    package static func json(_ replay: Replay) -> JSONValue {
        [
            "judged": .integer(Int64(replay.judged)), "moreApprovals": .integer(Int64(replay.approvals)),
            "deniedHourly": replay.avoided.json, "heldHourly": replay.held.json, "currency": .string(replay.currency),
            "notReproduced": .integer(Int64(replay.mismatches.count)),
            "withHiddenLabels": .integer(Int64(replay.withHiddenLabels)),
            "isJournalWhole": .bool(replay.damage.isEmpty),
            "differences": .array(
                replay.differences.map { difference in
                    [
                        "at": .string(difference.entry.at.microTime),
                        "object": .string(difference.entry.object.description),
                        "by": difference.entry.by.map(JSONValue.string) ?? .null,
                        "was": difference.before.json, "wouldBe": difference.after.json,
                        "reasons": .array(difference.reasons.map(JSONValue.string)),
                        "hourlyDelta": difference.hourlyDelta.json,
                    ]
                }),
        ]
    }
}
