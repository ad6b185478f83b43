import Findings
import Gate
import InterlockAPI
import KubeCore

extension PlanSummary.Cost {
    init(_ cost: PlanCost, of plan: PlanStatus, term: PlanSummary.Term, _ explanation: PlanExplanation) {
        self.init(
            currency: cost.currency, hourlyBefore: cost.hourlyBefore, hourlyAfter: cost.hourlyAfter,
            hourlyDelta: cost.hourlyDelta, worstCase: cost.worstCase, text: "")
        worstCasePeriod = term == .jobs ? nil : explanation.lease ?? explanation.worstCasePeriod
        let hasJobs = plan.changes.contains { $0.operation == .run }
        text = "\(hourlyDelta.signedText) \(currency) per hour"
        if term.isLimited {
            total = cost.worstCase.map { max($0, explanation.totalOfJobs ?? .zero) }
            // An end for GPUs that already run adds nothing, which is not what they cost in total.
            if total != .zero || hourlyDelta != .zero {
                text += total.map { ", at most \($0.text) in total" } ?? ", with no limit on the total"
            }
            text += cost.overrun.map { ", plus up to \($0.text) until its nodes have left" } ?? ""
        } else if !hasJobs || explanation.worstCasePeriod != nil {
            // A plan of an earlier release does not say which part ends with its Jobs.
            let monthly = cost.monthly.delta - (explanation.hourlyOfJobs ?? .zero) * Money.hoursPerMonth
            monthlyDelta = monthly
            // A change of an existing Job ends with its deadline too.
            if monthly == .zero, !hasJobs, explanation.hourlyOfJobs != nil, let jobs = cost.worstCase {
                text += ", at most \(jobs.text) until its deadline"
            } else {
                text += ", \(monthly.signedText) per month"
            }
            if hasJobs, cost.unnoticed != nil { text += ", with no limit on the total" }
        }
        if let jobs = explanation.hourlyOfJobs, !term.isLimited {
            notes.append("\(jobs.text) \(currency) per hour ends with the Jobs and is not included in the monthly cost")
        }
        if let jobs = explanation.totalOfJobs, !term.isLimited {
            notes.append("the Jobs cost at most \(jobs.text) \(currency) in total")
        }
        if let overlap = cost.hourlyOverlap {
            notes.append(
                "old nodes cost up to \(overlap.text) \(currency) per hour while they run alongside their replacements")
        }
        notes += plan.changes.compactMap { change in change.sum.map { "cumulative for \(change.target): \($0)" } }
        guard cost.unnoticed == nil else {
            notes += ["nothing ends it, so there is no limit on the total"] + [cost.note].compactMap(\.self)
            return
        }
        notes += worstCaseNotes(assuming: cost.note, isTotal: term.isLimited)
    }

    /// Nil without such Jobs. They add nothing per hour, because the pool's nodes are paid for anyway.
    init?(ofJobsOnPools explanation: PlanExplanation) {
        guard let total = explanation.totalOfJobs, let currency = explanation.currency else { return nil }
        self.init(
            currency: currency, hourlyBefore: .zero, hourlyAfter: .zero, hourlyDelta: .zero, total: total,
            text: "at most \(total.text) \(currency) in total, on nodes that are already admitted")
    }

    private func worstCaseNotes(assuming note: String?, isTotal: Bool) -> [String] {
        guard let worstCase else { return ["the worst-case cost is unlimited" + (note.map { ": \($0)" } ?? "")] }
        guard !isTotal, worstCase > .zero else { return [note].compactMap(\.self) }
        let period = worstCasePeriod.map { "if unnoticed for \($0)" } ?? "until someone intervenes"
        return ["up to \(worstCase.text) \(currency) \(period)"] + [note].compactMap(\.self)
    }
}

extension PlanSummary.Budget {
    /// Nil for a window of a later release.
    init?(_ effect: BudgetEffect, at time: Timestamp?) {
        guard let window = BudgetOutlook.Window(rawValue: effect.window) else { return nil }
        let period =
            switch window {
            case .task: "per hour for one change"
            case .hour: "per hour"
            case .day: "today"
            case .month: "this month"
            }
        self.init(
            policy: effect.policy, window: window, scope: effect.scope, currency: effect.currency, limit: effect.limit,
            before: effect.before, after: effect.after, at: time,
            text: "\(effect.policy), \(period)\(effect.scope.map { " for \($0)" } ?? ""): \(Self.amounts(of: effect))")
    }

    private static func amounts(of effect: BudgetEffect) -> String {
        let limit = "\(effect.limit.text) \(effect.currency)"
        guard let before = effect.before, let after = effect.after else {
            return "usage of the \(limit) budget is unknown" + (effect.problem.map { ": \($0)" } ?? "")
        }
        let left = effect.limit - after
        let rest = left < .zero ? "\((after - effect.limit).text) over budget" : "\(left.roundedDown.text) left"
        let lasting = effect.lasting.map { ", but \(fullPeriod(effect.window)) costs \($0.text)" } ?? ""
        return "\(before.text) → \(after.text) of \(limit), \(rest)\(lasting)\(running(effect, left: left))"
    }

    /// What it means that a budget charges what runs.
    private static func running(_ effect: BudgetEffect, left: Money) -> String {
        if let until = effect.closedUntil { return "; autoscaled pools are closed until \(until)" }
        guard let hourly = effect.unreservedHourly, hourly > .zero, left >= .zero else { return "" }
        let minutes = Int128(left.millionths) * 60 / Int128(hourly.millionths)
        let time = minutes < 120 ? "\(minutes) min" : "\((minutes / 60).groupedText) hours"
        return
            "; only running nodes are charged: the remainder covers \(time) of all autoscaled pools at full size before they are closed"
    }
}
