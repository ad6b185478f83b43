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
        let isEnforced: Bool
        let decision: Decision
        let reason: HTML
        let at: Timestamp?
        var count: Int = 1

        var verb: String {
            isEnforced
                ? "stopped" : decision == .requireApproval ? "would have required approval" : "would have stopped"
        }
    }

    static let period: Duration = .seconds(7 * 86_400)
    private static let maximumRows: Int = 20

    private let policy: GuardPolicy
    private let now: Timestamp
    private let rows: [Row]
    private let isCut: Bool

    /// - Parameter verdicts: of the last `period`.
    init(policy: GuardPolicy, verdicts: [RecordedVerdicts.Entry], now: Timestamp) {
        self.policy = policy
        self.now = now
        let recorded: [Row] = verdicts.compactMap { Self.row(of: $0, under: policy) }
        // The status also covers the time before the record began, and namespaces that the visitor cannot read.
        rows = recorded.isEmpty ? policy.status.denials.map(Self.row) : recorded
        isCut = recorded.isEmpty && rows.count >= PolicyDenial.maximumKept
    }

    /// A built-in rule stops what an allow list does not cover, so it counts for the policy with that list.
    private static func row(of entry: RecordedVerdicts.Entry, under policy: GuardPolicy) -> Row? {
        let name: String = policy.metadata.name
        let group: VerdictGroup = entry.group
        let rules: [RuleVerdict] = group.rules.filter {
            $0.policy == name || ($0.policy == RuleName.baseline && group.policy == name)
        }
        // A user's decision follows a verdict that is listed already.
        guard group.occurrences.allSatisfy(\.answers.isEmpty), let rule = rules.max(by: { $0.decision < $1.decision })
        else { return nil }
        return Row(
            title: ConsoleParts.link(group.summary, to: VerdictPage.address(of: entry)),
            place: "\(group.kindName) in \(entry.namespace)",
            isEnforced: !group.hasPassed && policy.spec.enforcement == .enforce, decision: rule.decision,
            reason: ConsoleParts.lines(HTML(rule.kind == .highImpact ? group.cause : rule.message), HTML(rule.rule)),
            at: group.lastAt, count: group.count)
    }

    private static func row(of denial: PolicyDenial) -> Row {
        let key = ObjectKey(namespace: denial.namespace, name: denial.name)
        let path: String? = PendingList.kinds.first { $0.kind == denial.kind }.map { ConsoleSection.path(of: $0, key) }
        return Row(
            title: path.map { ConsoleParts.link(denial.name, to: $0) } ?? HTML(denial.name),
            place: "\(denial.kind) in \(denial.namespace)",
            isEnforced: denial.enforcement == .enforce, decision: denial.decision,
            reason: ConsoleParts.lines(HTML(denial.message), HTML(denial.rule)), at: denial.at)
    }

    /// Empty if there were none in the last seven days.
    var cell: HTML {
        let recent: [Row] = rows.filter { $0.at.map { now - $0 <= Self.period } ?? false }
        guard !recent.isEmpty else { return "" }
        let least: String = isCut && recent.count == rows.count ? "at least " : ""
        let counts = Dictionary(recent.map { ($0.verb, $0.count) }, uniquingKeysWith: +).sorted { $0.key < $1.key }
        return HTML(counts.map { HTML("div", [:], "\($0) \(least)\($1)") })
    }

    var card: HTML {
        guard !rows.isEmpty else {
            return ConsoleParts.quiet(
                "The records of the selected namespaces show no change against this policy in the last 7 days.")
        }
        let cells: [[HTML]] = rows.prefix(Self.maximumRows).map { row in
            [
                ConsoleParts.lines(row.title, HTML(row.place + (row.count > 1 ? ", \(row.count) times" : ""))),
                ConsoleParts.badge(row.verb, row.isEnforced ? .danger : .plain), row.reason,
                row.at.map { ConsoleParts.time($0, now: now) } ?? "",
            ]
        }
        let titles: [(String, Int)] = [("Stopped", true), ("Would have stopped", false)].map { title, isEnforced in
            (title, rows.filter { $0.isEnforced == isEnforced }.reduce(0) { $0 + $1.count })
        }
        let table = ConsoleTable(
            caption: "Changes that violated \(policy.metadata.name)",
            columns: [.title("Change"), .short("Effect"), .prose("Reason"), .short("When")], rows: cells)
        return ConsoleParts.card(
            titles.filter { $0.1 > 0 }.map { "\($0) recently: \($1)" }.joined(separator: " · "), id: "stopped",
            [table.html])
    }
}
