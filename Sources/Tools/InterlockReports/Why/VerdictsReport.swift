import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// What `why` prints from the record of verdicts.
package enum VerdictsReport {
    private static let maximumEntries: Int = 8

    package static func lines(of entries: [RecordedVerdicts.Entry], at now: Timestamp, on terminal: Terminal)
        -> [String]
    {
        let rest: Int = entries.count - maximumEntries
        return
            (entries.prefix(maximumEntries).map { lines(of: $0, at: now, on: terminal) }
            + [rest > 0 ? ["-o json lists \(NumberText.count(rest, "earlier verdict"))."] : []]).paragraphs
    }

    /// What has become of the ends that the verdicts announce.
    ///
    /// - Parameter leases: nil if the user may not read them.
    package static func lines(of leases: [WorkloadLease]?, on terminal: Terminal) -> [String] {
        guard let leases else { return ["Reading the state of a lease requires the role interlock-reader.", ""] }
        return leases.flatMap { lease in
            terminal.paragraph(
                "\(lease.namespace)/\(lease.title): \(lease.summary)", style: lease.overdueAt == nil ? .bold : .red) + [
                    ""
                ]
        }
    }

    private static func lines(of entry: RecordedVerdicts.Entry, at now: Timestamp, on terminal: Terminal) -> [String] {
        let group: VerdictGroup = entry.group
        let facts = Facts(terminal: terminal)
        let age: String = "\(Age.text(max(.zero, now - group.lastAt))) ago"
        var lines: [String] = terminal.paragraph("\(group.result): \(group.summary)", style: .bold)
        lines += facts.lines("When", group.count == 1 ? age : "\(group.count.groupedText) times, last \(age)")
        lines += facts.lines("By", "\(group.user ?? "an unknown user") in \(entry.namespace)")
        lines += facts.lines("Reason", group.cause)
        lines += facts.lines("Policy", group.policy)
        lines += facts.lines(
            "Actions", group.changes.flatMap(\.actions).withoutRepetition.map(\.rawValue).joined(separator: ", "))
        lines += facts.lines("Fields", Array(group.changes.flatMap(\.paths).prefix(VerdictGroup.maximumPaths)))
        lines += facts.lines("Decision", entry.answers.map { $0.result + ($0.justification.map { ": \($0)" } ?? "") })
        guard let task = group.occurrences.last.flatMap(group.task) else { return lines }
        return lines + facts.lines("Task", task)
    }
}
