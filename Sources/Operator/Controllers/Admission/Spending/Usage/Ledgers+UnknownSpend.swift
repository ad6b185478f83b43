import Gate
import InterlockAPI

extension Ledgers {
    /// Why a verdict is not final yet: the request raises the cost of a budget whose spending is unknown. Requests an
    /// update of that ledger. Nil if the spending is known, or if another rule denies the request anyway.
    func unknownSpendReason(for assessment: Assessment) -> String? {
        let uncounted = assessment.uncounted
        guard let first = uncounted.first,
            assessment.verdict.rules.allSatisfy({ $0.decision != .deny || uncounted.contains($0) })
        else { return nil }
        for policy in Set(uncounted.map(\.policy)) { requests.requestUpdate(of: policy) }
        return "\(first.message); the plan is evaluated once the spend is known"
    }
}
