import Gate
import HTML
import InterlockAPI
import KubeCore
import Summaries

/// The figures, budgets and rules of a plan.
struct PlanParts {
    let summary: PlanSummary
    let now: Timestamp

    var tiles: HTML {
        let impact = Tile(
            label: "Impact", value: summary.impact.rawValue, note: summary.impactCause,
            tone: ConsoleParts.tone(of: summary.impact))
        let (undo, tone): (String, Tone) =
            switch summary.undo.kind {
            case .automatic: ("Automatic", .good)
            case .possible: ("Manual", .plain)
            case .impossible:
                summary.impact == .destructive || summary.changes.contains { $0.operation == .run }
                    ? ("Not possible", .danger) : ("Partial", .wait)
            }
        return HTML([
            Tile.row([impact, cost, term, Tile(label: "Rollback", value: undo, note: summary.undo.text, tone: tone)]),
            HTML(
                summary.owners.filter { $0.planned.restores != .onApply }.map {
                    ConsoleParts.notice(.wait, HTML("Field owner: \($0.text)."))
                }),
            summary.source.map { ConsoleParts.quiet("Commit: \($0.text).") } ?? "",
        ])
    }

    /// What rarely changes a decision, and would push the diff off the first screen of a phone.
    var notes: HTML {
        let cost: [String] = summary.cost?.notes ?? []
        let owners: [String] = summary.owners.filter { $0.planned.restores == .onApply }.map {
            "Field owner: \($0.text)."
        }
        let all: [String] = owners + (cost.isEmpty ? [] : ["Cost notes: \(cost.joined(separator: "; "))."])
        return all.isEmpty ? "" : ConsoleParts.card("Notes", id: "notes", [ConsoleParts.rows(all)])
    }

    private var cost: Tile {
        guard let cost = summary.cost else {
            return Tile(
                label: "Cost", value: summary.unknownCost == nil ? "None" : "Unknown",
                note: summary.unknownCost ?? "no GPUs are added")
        }
        if cost.hourlyDelta == .zero, let total = cost.total, total > .zero {
            return Tile(label: "Cost", value: total.upperBoundText, unit: cost.currency, note: "maximum total")
        }
        let period =
            cost.monthlyDelta.map { "\($0.signedEstimateText) \(cost.currency) per month" }
            ?? cost.total.map { "up to \($0.upperBoundText) \(cost.currency) total" }
        return Tile(label: "Cost", value: cost.hourlyDelta.signedText, unit: "\(cost.currency)/h", note: period)
    }

    private var term: Tile {
        switch summary.term {
        case .permanent: Tile(label: "Duration", value: "Permanent", note: "until it is changed again")
        case .lease(let length): Tile(label: "Duration", value: "\(length)", note: "lease, starting at admission")
        case .untilRestored: Tile(label: "Duration", value: "Temporary", note: summary.term.text, tone: .wait)
        case .jobs: Tile(label: "Duration", value: "Once", note: "until the Job ends")
        }
    }

    var budgets: HTML {
        guard !summary.budgets.isEmpty else { return "" }
        let at = summary.budgets.compactMap(\.at).min()
        return ConsoleParts.card(
            "Budget", id: "budgets", aside: at.map { HTML(["computed ", ConsoleParts.time($0, now: now)]) } ?? "",
            summary.budgets.map(budget))
    }

    private func budget(_ budget: PlanSummary.Budget) -> HTML {
        guard let before = budget.before, let after = budget.after else { return HTML("p", [:], HTML(budget.text)) }
        let period =
            switch budget.window {
            case .task: "Per task"
            case .hour: "Per hour"
            case .day: "Today"
            case .month: "This month"
            }
        let (change, left) = (after - before, budget.limit - after)
        // Hourly rates are exact, whereas the other periods are forecasts.
        let isRate = budget.window == .hour
        let bar = Bar(
            label: budget.text,
            parts: [
                Bar.Part(
                    amount: min(before, after).share,
                    name: "\(isRate ? before.text : before.estimateText) without this change"),
                Bar.Part(
                    amount: abs(change.share), tone: left < .zero ? .danger : change < .zero ? .good : .wait,
                    name: "\(isRate ? change.signedText : change.signedEstimateText) from this change"),
            ], total: budget.limit.share, marks: left < .zero ? [budget.limit.share] : [])
        let rest =
            left < .zero
            ? "\(isRate ? (-left).text : (-left).upperBoundText) over the limit of"
            : "\(isRate ? left.roundedDown.text : left.remainderText) remaining of"
        let owner = budget.policy + (budget.scope.map { ", for \($0)" } ?? "")
        return HTML(
            "div", ["class": "budget"],
            HTML(
                "div", ["class": "toolbar"],
                HTML("p", [:], HTML("strong", [:], HTML(period)), HTML("span", ["class": "quiet"], " · \(owner)")),
                HTML("p", [:], ConsoleParts.amounts("\(rest) \(budget.limit.limitText) \(budget.currency)"))), bar.html,
            bar.legend)
    }

    var rules: HTML {
        guard !summary.rules.isEmpty else { return "" }
        let passed = summary.rules.filter { $0.decision == .allow }
        let others = summary.rules.filter { $0.decision != .allow }
        func list(_ rules: [PlanSummary.Rule]) -> HTML { HTML("ul", ["class": "results"], rules.map(rule)) }
        let folded = others.isEmpty ? list(passed) : ConsoleParts.more("\(passed.count) passed", [list(passed)])
        return ConsoleParts.card(
            "Rules", id: "rules", [others.isEmpty ? "" : list(others), passed.isEmpty ? "" : folded])
    }

    private func rule(_ rule: PlanSummary.Rule) -> HTML {
        let (word, tone): (String, Tone) =
            switch rule.decision {
            case .allow: ("Passes", .good)
            case .warn: ("Warns", .plain)
            case .requireApproval: rule.isEnforced ? ("Requires approval", .wait) : ("Would require approval", .plain)
            case .deny: rule.isEnforced ? ("Denies", .danger) : ("Would deny", .plain)
            }
        let facts = rule.facts.filter { !rule.text.contains($0) }
        return ConsoleParts.result(
            tone, title: rule.name, state: word,
            [
                HTML("p", [:], HTML(rule.text)),
                ConsoleParts.values(facts),
                rule.expression.map { ConsoleParts.more("Condition", [HTML("pre", [:], HTML($0))]) } ?? "",
            ])
    }
}
