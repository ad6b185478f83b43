import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Text

/// What agents have written directly in the last days, from the statuses of all policies.
package struct WriteOverview: Sendable {
    /// The writes that have something in common.
    package struct Group: Sendable {
        package let name: String
        package let counts: [WriteCount]

        package var total: Int { counts.reduce(0) { $0 + $1.count } }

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
    package let all: Group
    /// The latest first.
    package let recent: [StoppedWrite]
    /// The policies that have counted audited writes, and are still not enforced.
    private let auditing: [String]
    /// Whether some writes are missing, because their namespace was not kept.
    package let isIncomplete: Bool

    /// - Parameters:
    ///   - days: with today.
    ///   - namespaces: nil for all.
    package init(of policies: [GuardPolicy], days: Int, namespaces: [String]?, now: Timestamp) {
        let statistics = policies.map {
            ($0, $0.status.writes?.since(now + .seconds(-86_400 * (days - 1))) ?? WriteStatistics())
        }
        func isShown(_ namespace: String?) -> Bool { namespaces.map { namespace.map($0.contains) ?? false } ?? true }
        let counts = statistics.flatMap(\.1.counts)
        self.days = days
        all = Group(name: "", counts: counts.filter { isShown($0.namespace) })
        isIncomplete = namespaces != nil && counts.contains { $0.namespace == nil }
        recent = statistics.flatMap(\.1.recent).filter { isShown($0.namespace) }.sorted {
            $0.at?.microseconds ?? 0 > $1.at?.microseconds ?? 0
        }
        auditing = statistics.filter { $0.spec.enforcement != .enforce && $1.counts.contains { isShown($0.namespace) } }
            .map(\.0.metadata.name)
    }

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
        let stopped = [(WriteOutcome.approvalNeeded, "blocked pending approval"), (.denied, "denied")].compactMap {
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
            "counts": all.counts.json, "recent": recent.json,
        ]
    }

    package static let columns: [String] = ["Writes", "Allowed", "Approved", "Need approval", "Denied"]

    /// One sentence for each policy that still only audits.
    package var advice: [String] {
        auditing.map { "To enforce these verdicts, set spec.enforcement of GuardPolicy \(printable($0)) to Enforce." }
    }

    package static let incompleteNote: String = "Older writes are missing, because their namespaces were not kept."
}

extension StoppedWrite {
    /// `Would have waited`.
    package var result: String {
        switch outcome {
        case .approvalNeeded: isAudited ? "Would have required approval" : "Approval required"
        case .denied: isAudited ? "Would have been denied" : "Denied"
        case .undecided: "Not evaluated"
        case .allowed, .approved: outcome.rawValue
        }
    }
}

extension ClusterSession {
    package func writeOverview(days: Int, namespaces: [String]?, now: Timestamp) async throws -> WriteOverview {
        let policies = try await client.listAll(GuardPolicy.kind).objects.map { json in
            // A policy that cannot be decoded blocks all writes, and has counted none since.
            try? GuardPolicy(json: json)
        }
        return WriteOverview(of: policies.compactMap(\.self), days: days, namespaces: namespaces, now: now)
    }
}
