import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// What `agent writes` prints.
package enum WritesReport {
    private static let maximumRecent: Int = 10

    package static func lines(of overview: WriteOverview) -> [String] {
        guard overview.all.total > 0 else {
            return [
                overview.sentence, "\(Invocation.command("doctor")) shows whether Interlock sees the writes of agents.",
            ]
        }
        var lines = [overview.sentence] + (overview.isIncomplete ? [WriteOverview.incompleteNote] : [])
        for (title, groups) in [("USER", overview.byUser), ("OPERATION", overview.byAction)] {
            var table = Table(title, "WRITES", "ALLOWED", "APPROVED", "NEED APPROVAL", "DENIED")
            for group in groups {
                let counts = [
                    group.total, group.count(.allowed), group.count(.approved), group.count(.approvalNeeded),
                    group.count(.denied),
                ]
                table.add([printable(group.name)] + counts.map(\.groupedText))
            }
            lines += [""] + table.lines()
        }
        for write in overview.recent.prefix(maximumRecent) {
            lines += [
                "", "\(write.result): \(printable(write.summary))", "  \(printable(write.reason))",
                "  \(printable(write.user)) in \(printable(write.namespace)), \(write.at.map { "\($0)" } ?? "")",
            ]
        }
        if overview.recent.count > maximumRecent {
            lines += ["", "-o json lists \(overview.recent.count - maximumRecent) more."]
        }
        return lines
            + overview.auditing.flatMap { policy in
                ["", "To enforce these verdicts, set spec.enforcement of GuardPolicy \(printable(policy)) to Enforce."]
            }
    }
}
