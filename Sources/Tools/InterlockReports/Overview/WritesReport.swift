import Gate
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
            ] + overview.notes
        }
        var lines = [overview.sentence] + overview.notes
        for (title, groups) in [("USER", overview.byUser), ("OPERATION", overview.byAction)] {
            var table = Table([title] + WriteOverview.columns.map { $0.uppercased() })
            for group in groups { table.add([printable(group.name)] + group.figures) }
            lines += [""] + table.lines()
        }
        for entry in overview.recent.prefix(maximumRecent) {
            let write: VerdictGroup = entry.group
            let repeats: String = write.count > 1 ? "\(write.count.groupedText) times, last " : ""
            lines += [
                "", "\(write.result): \(printable(write.summary))", "  \(printable(write.cause))",
                "  \(printable(write.user ?? "")) in \(printable(entry.namespace)), \(repeats)\(write.lastAt.withoutFraction)",
            ]
        }
        if overview.recent.count > maximumRecent {
            lines += ["", "-o json lists \(overview.recent.count - maximumRecent) more."]
        }
        return lines + overview.advice.flatMap { ["", $0] }
    }
}
