import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate
@testable import InterlockAgentTools

@Suite("What is left of a budget that namespaces share, for an agent that sees one")
struct BudgetListTests {
    /// The monthly limit of 1000, of which the agent's own pools leave 900.
    private func month(ledgerLeaves left: Money) -> JSONValue? {
        var budget = Budget()
        (budget.currency, budget.maxMonthly) = ("USD", Money(1_000))
        var spec = GuardPolicySpec()
        spec.budget = budget
        var outlook = BudgetOutlook(policy: "gpus", .month, budget, limit: Money(1_000))
        outlook.left = Money(900)
        var ledger = SpendLedger(metadata: ObjectMeta(name: "gpus-2026-10"), spec: SpendLedgerSpec())
        (ledger.spec.policy, ledger.spec.currency) = ("gpus", "USD")
        (ledger.status.budget, ledger.status.left) = (Money(1_000), left)
        let policy = PolicySet.compile(GuardPolicy(metadata: ObjectMeta(name: "gpus"), spec: spec))
        let answer = BudgetList.shape.json(
            BudgetList([outlook], policies: [policy], ledgers: [ledger], onlyNamespace: "shop"))
        #expect(answer.faults(under: .object(BudgetList.shape.schema)) == [])
        return answer["budgets"]?[0]?["limits"]?[0]
    }

    @Test("the ledger adds what other namespaces use")
    func counted() {
        let limit = month(ledgerLeaves: Money(300))
        #expect(limit?["left"] == "300" && limit?["caveat"] == nil)
    }

    @Test("a ledger that lags behind promises no money that is gone")
    func lagging() {
        let limit = month(ledgerLeaves: Money(1_000))
        #expect(limit?["left"] == "900" && limit?["caveat"] != nil)
    }
}
