import InterlockAPI
import KubeCore

/// The messages about the closings of one policy. Only an enforced policy closes pools; any other reports what it would
/// do.
struct ClosingText {
    let policy: CompiledPolicy
    let currency: String

    func closed(_ closing: BudgetClosing) -> String {
        let pools = "\(subject) \(isEnforced ? "has closed" : "would have closed") \(pools(of: closing))"
        return """
            \(pools) until \(closing.until?.description ?? "the end of the period"), unless the budget is increased: \
            the remainder of \(amount(of: closing)) is needed for committed spend and for the cost of scaling down
            """
    }

    func expected(_ closing: BudgetClosing) -> String {
        guard let at = closing.at else {
            return "\(subject) does not expect to close \(pools(of: closing)) for \(amount(of: closing))"
        }
        return """
            \(subject) \(isEnforced ? "will" : "would") close \(pools(of: closing)) at about \(at) if the same nodes \
            keep running, to stay within \(amount(of: closing))
            """
    }

    private var isEnforced: Bool { policy.enforcement == .enforce }

    private var subject: String {
        "policy \(policy.name)" + (isEnforced ? "" : " (enforcement: \(policy.enforcement.rawValue))")
    }

    private func pools(of closing: BudgetClosing) -> String {
        closing.of.map { "the autoscaled pools of \($0)" } ?? "its autoscaled pools"
    }

    private func amount(of closing: BudgetClosing) -> String {
        let field = closing.window == BudgetWindow.Kind.day.rawValue ? "maxDaily" : "maxMonthly"
        return "budget.\(field)" + (closing.amount.map { " of \($0.text) \(currency)" } ?? "")
    }
}
