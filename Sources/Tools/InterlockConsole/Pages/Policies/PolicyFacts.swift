import Gate
import HTML
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import Text

/// One policy as a row and as a card. A policy that is not enforced never reads as if it stopped something.
struct PolicyFacts {
    let policy: GuardPolicy
    private let compiled: CompiledPolicy
    /// Nil if the visitor may not read the ledgers.
    private let ledgers: [SpendLedger]?
    private let now: Timestamp

    init(_ policy: GuardPolicy, ledgers: [SpendLedger]?, now: Timestamp) {
        self.policy = policy
        compiled = PolicySet.compile(policy)
        self.ledgers = ledgers
        self.now = now
    }

    static func address(of policy: String) -> String {
        "\(ConsoleSection.policies.path)#policy-\(PercentEncoding.encode(policy))"
    }

    static func badge(_ enforcement: Enforcement) -> HTML {
        switch enforcement {
        case .enforce: ConsoleParts.badge("Enforced", .info)
        case .warn: ConsoleParts.badge("Warn only", .wait)
        case .audit: ConsoleParts.badge("Audit only", .plain)
        }
    }

    private var name: String { policy.metadata.name }
    private var isEnforced: Bool { policy.spec.enforcement == .enforce }

    static let columns: [ConsoleTable.Column] = [
        .title("Policy"), .short("Mode"), .short("Validity"), .prose("Budget"), .short("Last 7 days"),
        .text("Next freeze"),
    ]

    var row: [HTML] {
        [
            ConsoleParts.lines(
                ConsoleParts.link(name, to: Self.address(of: name)), ConsoleParts.excerpt(HaltState(policy).scope)),
            mode, validity, budget, recent, freeze,
        ]
    }

    private var mode: HTML {
        ConsoleParts.inline([
            Self.badge(policy.spec.enforcement),
            policy.spec.halt
                ? ConsoleParts.badge(isEnforced ? "Halted" : "Would halt", isEnforced ? .danger : .plain) : "",
        ])
    }

    private var validity: HTML {
        guard compiled.problems.isEmpty else { return ConsoleParts.state(ConditionReason.invalid) }
        guard let ready = policy.status.conditions[ConditionType.ready],
            policy.status.observedGeneration == policy.metadata.generation
        else { return ConsoleParts.badge("Not reconciled yet", .plain) }
        return ConsoleParts.state(ready.reason)
    }

    /// The fullest of its limits.
    private var budget: HTML {
        let uses = BudgetGauge.all(of: policy, in: CostMonth(at: now), ledgers: ledgers ?? [], now: now)
        guard let use = uses.max(by: { $0.percent ?? -1 < $1.percent ?? -1 }) else {
            return policy.spec.budget?.maxPerTask.map {
                ConsoleParts.amounts("\($0.limitText) \(policy.spec.budget?.currency ?? "") per task")
            }
                ?? ConsoleParts.none
        }
        let text = use.percent.map { "\($0) % of \(use.limitText)" } ?? "\(use.limitText); usage unknown"
        return HTML("div", ["class": "size small"], HTML("div", [:], ConsoleParts.amounts(text)), use.bar)
    }

    /// Each denial knows the mode of its own time.
    private static func verb(of denial: PolicyDenial) -> String {
        denial.enforcement == .enforce
            ? "stopped" : denial.decision == .requireApproval ? "would have required approval" : "would have stopped"
    }

    private var recent: HTML {
        let denials = policy.status.denials.filter { $0.at.map { now - $0 <= .seconds(7 * 86_400) } ?? false }
        guard !denials.isEmpty else { return ConsoleParts.none }
        let least = denials.count >= PolicyDenial.maximumKept ? "at least " : ""
        let counts = Dictionary(denials.map { (Self.verb(of: $0), 1) }, uniquingKeysWith: +).sorted { $0.key < $1.key }
        return HTML(counts.map { HTML("div", [:], "\($0) \(least)\($1)") })
    }

    private var freeze: HTML {
        guard let freeze = compiled.nextFreeze(at: now) else { return ConsoleParts.none }
        if let start = freeze.start { return ConsoleParts.lines(ConsoleParts.time(start, now: now), HTML(freeze.name)) }
        return ConsoleParts.lines(
            ConsoleParts.badge(isEnforced ? "Frozen now" : "Would freeze now", isEnforced ? .wait : .plain),
            HTML([HTML(freeze.name), freeze.end.map { HTML([", ends ", ConsoleParts.time($0, now: now)]) } ?? ""]))
    }

    var card: HTML {
        let summary = PolicySummary(compiled)
        let sections = (summary?.sections ?? []).map { section -> (name: String, value: HTML?) in
            let title = isEnforced ? section.title : section.unenforcedTitle
            return (
                title.prefix(1).uppercased() + title.dropFirst(),
                HTML("ul", ["class": "rows"], section.items.map { HTML("li", [:], HTML($0)) })
            )
        }
        let ready = policy.status.conditions[ConditionType.ready]
        let trouble = ready.flatMap {
            $0.reason == ConditionReason.valid ? nil : ConsoleParts.notice(.wait, HTML($0.message))
        }
        let status = policy.status
        let counts = [
            (status.matchedNamespaces, "namespace"), (status.matchedPools, "pool"), (status.matchedAgents, "agent"),
        ]
        .compactMap { count, noun in count.map { NumberText.count($0, noun) } }
        let matches = ConsoleParts.lines(HTML(summary?.match ?? ""), HTML(counts.joined(separator: ", ")))
        return ConsoleParts.card(
            name, id: "policy-\(name)", aside: mode,
            [
                trouble ?? "", HTML("div", ["class": "policy"], ConsoleParts.facts([("Matches", matches)] + sections)),
                denials,
            ])
    }

    private var denials: HTML {
        let denials = policy.status.denials
        guard !denials.isEmpty else {
            return ConsoleParts.quiet(
                isEnforced
                    ? "This policy has not stopped any changes recently."
                    : "This policy would not have stopped any recent changes.")
        }
        let rows = denials.map { denial -> [HTML] in
            let key = ObjectKey(namespace: denial.namespace, name: denial.name)
            let path = PendingList.kinds.first { $0.kind == denial.kind }.map { ConsoleSection.path(of: $0, key) }
            return [
                ConsoleParts.lines(
                    path.map { ConsoleParts.link(denial.name, to: $0) } ?? HTML(denial.name),
                    "\(denial.kind) in \(denial.namespace)"),
                ConsoleParts.badge(Self.verb(of: denial), denial.enforcement == .enforce ? .danger : .plain),
                ConsoleParts.lines(HTML(denial.message), HTML(denial.rule)),
                denial.at.map { ConsoleParts.time($0, now: now) } ?? "",
            ]
        }
        let stopped = denials.count { $0.enforcement == .enforce }
        let titles = [("Stopped", stopped), ("Would have stopped", denials.count - stopped)].filter { $0.1 > 0 }
        let table = ConsoleTable(
            caption: "Changes that violated \(name)",
            columns: [.title("Change"), .short("Effect"), .prose("Reason"), .short("When")],
            rows: rows)
        return ConsoleParts.more(titles.map { "\($0) recently: \($1)" }.joined(separator: " · "), [table.html])
    }
}
