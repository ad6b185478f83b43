import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// The state of one policy, and its row. A policy that is not enforced never reads as if it stopped something.
struct PolicyFacts {
    let policy: GuardPolicy
    let compiled: CompiledPolicy
    let gauges: [BudgetGauge]
    let stopped: StoppedChanges
    private let now: Timestamp

    /// - Parameter ledgers: nil if the visitor may not read them.
    init(_ policy: GuardPolicy, ledgers: [SpendLedger]?, verdicts: [RecordedVerdicts.Entry] = [], now: Timestamp) {
        self.policy = policy
        compiled = PolicySet.compile(policy)
        gauges = BudgetGauge.all(of: policy, in: CostMonth(at: now), ledgers: ledgers ?? [], now: now)
        stopped = StoppedChanges(policy: policy, verdicts: verdicts, now: now)
        self.now = now
    }

    static func address(of policy: String) -> String {
        "\(ConsoleSection.policies.path)/\(PercentEncoding.encode(policy))"
    }

    static func badge(_ enforcement: Enforcement) -> HTML {
        switch enforcement {
        case .enforce: ConsoleParts.badge("Enforced", .info)
        case .warn: ConsoleParts.badge("Warn only", .wait)
        case .audit: ConsoleParts.badge("Audit only", .plain)
        }
    }

    var name: String { policy.metadata.name }
    var isEnforced: Bool { policy.spec.enforcement == .enforce }

    static let columns: [ConsoleTable.Column] = [
        .title("Policy"), .short("Mode"), .prose("Budget"), .short("Last 7 days"),
        .text("Next freeze"),
    ]

    var row: [HTML] {
        [
            ConsoleParts.lines(
                HTML("a", ["href": Self.address(of: name), "id": "policy-\(name)"], HTML(name)),
                ConsoleParts.excerpt(HaltState(policy).scope)),
            mode, budget, stopped.cell, freeze,
        ]
    }

    var mode: HTML {
        ConsoleParts.inline([
            Self.badge(policy.spec.enforcement),
            policy.spec.halt
                ? ConsoleParts.badge(isEnforced ? "Halted" : "Would halt", isEnforced ? .danger : .plain) : "",
            validity,
        ])
    }

    private var validity: HTML {
        guard compiled.problems.isEmpty else { return ConsoleParts.state(ConditionReason.invalid) }
        guard let ready = policy.status.conditions[ConditionType.ready],
            policy.status.observedGeneration == policy.metadata.generation
        else { return ConsoleParts.badge("Not reconciled yet", .plain) }
        return ready.reason == ConditionReason.valid ? "" : ConsoleParts.state(ready.reason)
    }

    /// The fullest of its limits.
    private var budget: HTML {
        guard let use = gauges.max(by: { $0.percent ?? -1 < $1.percent ?? -1 }) else {
            return policy.spec.budget?.maxPerTask.map {
                ConsoleParts.amounts("\($0.limitText) \(policy.spec.budget?.currency ?? "") per task")
            }
                ?? ""
        }
        let text = use.percent.map { "\($0) % of \(use.limitText)" } ?? "\(use.limitText); usage unknown"
        return LimitsCard.use(text, use.bar)
    }

    private var freeze: HTML {
        guard let freeze = compiled.nextFreeze(at: now) else { return "" }
        if let start = freeze.start { return ConsoleParts.lines(ConsoleParts.time(start, now: now), HTML(freeze.name)) }
        return ConsoleParts.lines(
            ConsoleParts.badge(isEnforced ? "Frozen now" : "Would freeze now", isEnforced ? .wait : .plain),
            HTML([HTML(freeze.name), freeze.end.map { HTML([", ends ", ConsoleParts.time($0, now: now)]) } ?? ""]))
    }
}
