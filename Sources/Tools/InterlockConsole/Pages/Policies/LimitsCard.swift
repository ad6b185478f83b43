import Gate
import HTML
import InterlockAPI
import KubeCore

/// The budget and the bounds of a policy, with the use of those that add up.
struct LimitsCard {
    let policy: GuardPolicy
    let gauges: [BudgetGauge]

    var html: HTML {
        let budgets: [String] = gauges.map(Self.field)
        let rows: [[HTML]] =
            gauges.map(row) + PolicyBound.all.filter { !budgets.contains($0.name) }.compactMap(row)
        guard !rows.isEmpty else { return "" }
        let verb: String = policy.spec.enforcement == .enforce ? "Denies" : "Would deny"
        let hasUse: Bool = rows.contains { $0.last != "" }
        let table: ConsoleTable = ConsoleTable(
            caption: "Limits", columns: [.title("Limit"), .prose(verb)] + (hasUse ? [.prose("Use")] : []), rows: rows)
        let note: HTML = ConsoleParts.quiet(
            "Daily and monthly use counts the nodes and pods that run. A verdict also counts pods that have not started."
        )
        return ConsoleParts.card(
            "Limits", id: "limits", [table.html, gauges.contains { $0.window != .hour } ? note : ""])
    }

    private static func field(of gauge: BudgetGauge) -> String {
        gauge.window == .month ? "budget.maxMonthly" : gauge.window == .day ? "budget.maxDaily" : "budget.maxHourly"
    }

    private func row(of gauge: BudgetGauge) -> [HTML] {
        let zone: String? = gauge.window == .hour ? nil : policy.spec.budget?.timeZone
        return [
            HTML(Self.field(of: gauge)),
            ConsoleParts.amounts("more than \(gauge.limitText)" + (zone.map { " (\($0))" } ?? "")),
            Self.use(gauge.useText, gauge.bar),
        ]
    }

    private func row(of bound: PolicyBound) -> [HTML]? {
        let denials: [String] = bound.denials(by: policy.spec)
        return denials.isEmpty ? nil : [HTML(bound.name), ConsoleParts.rows(denials), uses[bound.name] ?? ""]
    }

    /// By the field of the bound. The status has no sums for a namespace or an agent.
    private var uses: [String: HTML] {
        guard let limit = policy.spec.bounds?.maxGPUs, let used = policy.status.gpusCommitted else { return [:] }
        let text: String = "\(used) of \(limit) GPUs committed"
        let bar: Bar = Bar(
            label: text, parts: [Bar.Part(amount: Double(used), tone: used > limit ? .danger : .info)],
            total: Double(limit))
        return ["maxGPUs": Self.use(text, bar.html)]
    }

    static func use(_ text: String, _ bar: HTML) -> HTML {
        HTML("div", ["class": "size small"], HTML("div", [:], ConsoleParts.amounts(text)), bar)
    }
}
