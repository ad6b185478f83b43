import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Text

/// What agents have written directly in the last days.
package struct WriteOverview: Sendable {
    /// The writes that have something in common.
    package struct Group: Sendable {
        package let name: String
        package let counts: [WriteCount]

        package var total: Int { counts.total }

        /// The figures of its row in a table, in the order of `WriteOverview.columns`.
        package var figures: [String] {
            [total, count(.allowed), count(.approved), count(.approvalNeeded), count(.denied)].map(\.groupedText)
        }

        package func count(_ outcomes: WriteOutcome..., isAudited: Bool? = nil) -> Int {
            counts.filter { outcomes.contains($0.outcome) && $0.isAudited == isAudited ?? $0.isAudited }.reduce(0) {
                $0 + $1.count
            }
        }
    }

    package let days: Int
    package let records: [VerdictRecord]
    package let all: Group
    /// The latest first, with their repeats grouped.
    package let entries: [RecordedVerdicts.Entry]
    /// The policies that have audited these writes, and are still not enforced.
    private let auditing: [String]
    /// Why some writes or their details are missing.
    package let notes: [String]
    private let isIncomplete: Bool

    /// - Parameter days: with today.
    package init(of verdicts: RecordedVerdicts, days: Int) {
        self.days = days
        records = verdicts.records
        all = Group(name: "", counts: verdicts.counts)
        entries = verdicts.entries.filter { $0.group.source == .write }
        isIncomplete = verdicts.lacksNamespaces
        notes =
            (isIncomplete ? ["Older writes may be missing, because their namespaces were not kept."] : [])
            + verdicts.gaps.map { "Some details are missing: \($0.reason)." }
        let names = Set(entries.filter(\.group.isAudited).map(\.group.policy))
        auditing = verdicts.policies.filter { $0.spec.enforcement != .enforce }.map(\.metadata.name).filter(
            names.contains)
    }

    /// The writes that were not allowed, or would not have been.
    package var recent: [RecordedVerdicts.Entry] { entries.filter(\.group.isStopped) }

    /// The writes that went through.
    package var made: Int { all.total - all.count(.approvalNeeded, .denied, .undecided, isAudited: false) }

    /// `Your agents made 212 changes in the last 7 days; 9 would have waited, 2 would have been denied.`
    package var sentence: String {
        var parts: [String] = []
        if all.counts.contains(where: \.isAudited) {
            parts += [
                "\(all.count(.approvalNeeded, isAudited: true).groupedText) would have required approval",
                "\(all.count(.denied, isAudited: true).groupedText) would have been denied",
            ]
        }
        let stopped = [(WriteOutcome.approvalNeeded, "blocked for lack of an approval"), (.denied, "denied")].compactMap
        {
            outcome, word -> String? in
            let count = all.count(outcome, isAudited: false)
            return count == 0 ? nil : "\(NumberText.count(count, "attempt was", plural: "attempts were")) \(word)"
        }
        let undecided = all.count(.undecided)
        parts += stopped + (undecided == 0 ? [] : ["\(undecided.groupedText) could not be evaluated"])
        let period = days == 1 ? "today" : "in the last \(days) days"
        return
            "Your agents made \(NumberText.count(made, "change")) \(period)\(parts.isEmpty ? "" : "; " + parts.joined(separator: ", "))."
    }

    package var byUser: [Group] { groups(by: \.user) }
    package var byAction: [Group] { groups(by: \.action) }

    /// The largest first.
    private func groups(by name: (WriteCount) -> String?) -> [Group] {
        Dictionary(grouping: all.counts) { name($0) ?? "(not kept)" }.map { Group(name: $0, counts: $1) }
            .sorted { ($1.total, $0.name) < ($0.total, $1.name) }
    }

    package var json: JSONValue {
        [
            "days": days.json, "made": made.json, "wouldHaveWaited": all.count(.approvalNeeded, isAudited: true).json,
            "wouldHaveBeenDenied": all.count(.denied, isAudited: true).json, "incomplete": .bool(isIncomplete),
            "counts": all.counts.json, "recent": .array(recent.map(\.json)), "notes": notes.json,
        ]
    }

    package static let columns: [String] = ["Writes", "Allowed", "Approved", "Need approval", "Denied"]

    /// One sentence for each policy that still only audits.
    package var advice: [String] {
        auditing.map {
            "GuardPolicy \(printable($0)) only audits. To draft its allow list, run: \(Invocation.command("policy suggest --policy \(printable($0))"))"
        }
    }
}

extension ClusterSession {
    /// - Parameter namespaces: nil for all.
    package func writeOverview(days: Int, namespaces: [String]?, now: Timestamp) async throws -> WriteOverview {
        let since = Timestamp(seconds: (now.microseconds / 86_400_000_000 - Int64(days - 1)) * 86_400)
        return WriteOverview(of: try await verdicts(in: namespaces ?? [""], since: since), days: days)
    }
}
