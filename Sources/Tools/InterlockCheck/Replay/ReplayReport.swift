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
            return ["\(changes) re-evaluated. No verdict changed."]
        }
        var table = Table("TIME", "OBJECT", "BY", "WAS", "WOULD BE", "BECAUSE")
        for difference in replay.differences {
            let entry = difference.entry
            table.add(
                "\(entry.at)", entry.object.description, entry.by ?? "", difference.before.rawValue,
                difference.after.rawValue, difference.reasons.joined(separator: "; "))
        }
        var lines =
            table.lines() + ["", "\(changes) re-evaluated; \(replay.differences.count) would get a different verdict."]
        if replay.approvals != 0 {
            lines.append(
                """
                Approvers would have received \(abs(replay.approvals)) \
                \(replay.approvals > 0 ? "more" : "fewer") approval requests.
                """
            )
        }
        if replay.avoided > .zero {
            lines.append("The denied changes add \(replay.avoided.text) \(replay.currency) per hour.")
        }
        if replay.held > .zero {
            lines.append(
                "Changes that add \(replay.held.text) \(replay.currency) per hour would have required approval.")
        }
        return lines
    }

    /// Why the result may be wrong.
    package static func warnings(_ replay: Replay) -> [String] {
        var warnings: [String] = []
        if let first = replay.mismatches.first {
            warnings.append(
                """
                Warning: for \(replay.mismatches.count) of \(replay.judged) changes, the policies in effect at the \
                time give a different verdict from the recorded one, so their results are unreliable. The first is \
                \(printable(first.entry.object.description)) at \(first.entry.at): \(printable(first.recorded)) \
                recorded, \(first.replayed.rawValue) replayed. The journal does not contain past spend, and stores \
                some values only as digests.
                """)
        }
        if replay.withHiddenLabels > 0 {
            warnings.append(
                """
                Warning: for \(replay.withHiddenLabels) of \(replay.judged) changes, an earlier version recorded \
                labels such as env as digests, so no policy that selects by them matches. Exclude these changes with \
                --since.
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
