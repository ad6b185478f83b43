import Gate
import InterlockAPI
import Summaries

extension CheckedChange {
    /// Nil if there is no plan, as for invalid input. It has only the review digest, because the other one depends on the
    /// object's UID. It is plainer, and has no budgets, without `CheckSettings.explains`.
    package var summary: PlanSummary? {
        guard let plan else { return nil }
        var summary = PlanSummary(
            PlanSummary.Source(
                namespace: kind == Self.terraformPlan ? "" : namespace, plan: plan, verdict: verdict, approvals: asked))
        summary.digest = ""
        summary.reviewDigest = reviewDigest
        return summary
    }

    /// Who will ask is not known before a merge, but that keeps nobody from approving then.
    private var asked: ApprovalStatus {
        var asked = approvals
        for index in asked.needed.indices where !hasRequester { asked.needed[index].obstacle = nil }
        return asked
    }

    static let terraformPlan = "TerraformPlan"
}

extension PlanExplanation {
    /// Files do not say what has been spent, and unknown is not zero.
    mutating func forgetSpending() {
        let periods = [BudgetOutlook.Window.day, .month].map(\.rawValue)
        for index in budgets.indices where periods.contains(budgets[index].window) {
            (budgets[index].before, budgets[index].after) = (nil, nil)
            budgets[index].problem = budgets[index].problem ?? "spend to date is known only in the cluster"
        }
    }
}
