import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// What a policy has stopped, or would have stopped: a cell for the list of policies, and a card for its page.
struct StoppedChanges {
    private struct Row {
        let title: HTML
        let place: String
        /// At the time of the change.
        let isEnforced: Bool
        let decision: Decision
        let reason: HTML
        let at: Timestamp
        var count: Int = 1
        /// Whether another policy denied a change for which this one required approval. Nobody was asked then.
        var isDeniedElsewhere: Bool = false

        var outcome: WriteOutcome { decision == .deny || isDeniedElsewhere ? .denied : .approvalNeeded }
        var result: String { isDeniedElsewhere ? "Denied by another policy" : outcome.result(isAudited: !isEnforced) }
    }

    static let period: Duration = .seconds(7 * 86_400)
    private static let maximumRows: Int = 20

    private let policy: GuardPolicy
    private let now: Timestamp
    private let rows: [Row]
    private let isCut: Bool

    init(policy: GuardPolicy, verdicts: [RecordedVerdicts.Entry], now: Timestamp) {
        self.policy = policy
        self.now = now
        let weekAgo: Timestamp = now + (.zero - Self.period)
        // The record also has the verdicts of a deleted policy with the same name.
        let start: Timestamp = max(
            weekAgo, policy.metadata.creationTimestamp.flatMap(Timestamp.init(parsing:)) ?? weekAgo)
        let recorded: [Row] = verdicts.compactMap { Self.row(of: $0, under: policy.metadata.name, since: start) }
        // The status also covers the time before the record began, and namespaces that the visitor cannot read.
        let denials: [PolicyDenial] = policy.status.denials.filter { $0.at.map { $0 >= start } ?? false }
        rows = recorded.isEmpty ? Self.rows(of: denials) : recorded
        isCut = recorded.isEmpty && denials.count >= PolicyDenial.maximumKept
    }

    /// A built-in rule stops what an allow list does not cover, so it counts for the policy with that list.
    private static func row(of entry: RecordedVerdicts.Entry, under name: String, since start: Timestamp) -> Row? {
        // A user's decision follows a verdict that is listed already.
        let group: VerdictGroup = entry.group.narrowed { $0.at >= start && $0.answers.isEmpty }
        let rules: [RuleVerdict] = group.rules.filter {
            $0.policy == name || ($0.policy == RuleName.baseline && group.policy == name)
        }
        guard group.count > 0, let rule = rules.max(by: { $0.decision < $1.decision }) else { return nil }
        let isEnforced: Bool = !group.hasPassed && !group.unenforcedPolicies.contains(rule.policy)
        return Row(
            title: ConsoleParts.link(group.summary, to: VerdictPage.address(of: entry)),
            place: "\(group.kindName) in \(entry.namespace)",
            isEnforced: isEnforced, decision: rule.decision,
            reason: ConsoleParts.lines(HTML(rule.kind == .highImpact ? group.cause : rule.message), HTML(rule.rule)),
            at: group.lastAt, count: group.count,
            isDeniedElsewhere: isEnforced && group.outcome == .denied && rule.decision != .deny)
    }

    /// The status has an entry for each rule. A row has the strictest rule of one object.
    private static func rows(of denials: [PolicyDenial]) -> [Row] {
        let stopping: [PolicyDenial] = denials.filter { $0.decision >= .requireApproval }
        return Dictionary(grouping: stopping) { [$0.kind, $0.namespace, $0.name] }.values
            .compactMap { $0.max { $0.decision < $1.decision } }
            .sorted { ($1.at?.microseconds ?? 0, $0.name) < ($0.at?.microseconds ?? 0, $1.name) }.map(row)
    }

    private static func row(of denial: PolicyDenial) -> Row {
        let key = ObjectKey(namespace: denial.namespace, name: denial.name)
        let path: String? = PendingList.kinds.first { $0.kind == denial.kind }.map { ConsoleSection.path(of: $0, key) }
        return Row(
            title: path.map { ConsoleParts.link(denial.name, to: $0) } ?? HTML(denial.name),
            place: "\(denial.kind) in \(denial.namespace)",
            isEnforced: denial.enforcement == .enforce, decision: denial.decision,
            reason: ConsoleParts.lines(HTML(denial.message), HTML(denial.rule)), at: denial.at ?? Timestamp(seconds: 0))
    }

    /// `Denied: 2`, for each result.
    private var counts: [String] {
        Dictionary(rows.map { ($0.result, $0.count) }, uniquingKeysWith: +).sorted { $0.key < $1.key }.map {
            "\($0): \(isCut ? "at least " : "")\($1)"
        }
    }

    var cell: HTML { HTML(counts.map { HTML("div", [:], HTML($0)) }) }

    var card: HTML {
        guard !rows.isEmpty else {
            return ConsoleParts.quiet(
                "The records of the selected namespaces show no change against this policy in the last 7 days.")
        }
        let cells: [[HTML]] = rows.prefix(Self.maximumRows).map { row in
            [
                ConsoleParts.lines(row.title, HTML(row.place + (row.count > 1 ? ", \(row.count) times" : ""))),
                ConsoleParts.badge(row.result, row.isEnforced ? VerdictPage.tone(of: row.outcome) : .plain),
                row.reason, ConsoleParts.time(row.at, now: now),
            ]
        }
        let table = ConsoleTable(
            caption: "Changes that violated \(policy.metadata.name)",
            columns: [.title("Change"), .prose("Verdict"), .prose("Reason"), .short("When")], rows: cells)
        return ConsoleParts.card(
            "Last 7 days", id: "stopped",
            [ConsoleParts.values(counts), HTML("div", ["class": "linked"], table.html)])
    }
}
