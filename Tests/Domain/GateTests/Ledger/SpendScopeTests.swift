import InterlockAPI
import Testing

@testable import Gate

@Suite("Scopes and their accounts")
struct SpendScopeTests {
    @Test(
        "a scope counts its own accounts and the merged ones that it belongs to", arguments: BudgetDivision.allCases)
    func accounts(per: BudgetDivision) {
        let names = [nil, "a", "b", SpendScope.several, SpendScope.several(like: "a"), SpendScope.several(like: "b")]
        let all = ["shop", "lab"].flatMap { place in
            names.flatMap { agent in names.map { (place: place, agent: agent, task: $0) } }
        }
        var counted = 0
        for scope in Set(all.map { SpendScope(per, Teams(), namespace: $0.place, agent: $0.agent, task: $0.task) })
        where scope.hasOwner {
            for account in all {
                let counts = scope.counts(namespace: account.place, agent: account.agent, task: account.task)
                let own = SpendScope(per, Teams(), namespace: account.place, agent: account.agent, task: account.task)
                #expect(scope.accounts.contains(own) == counts, "\(scope) and \(account)")
                counted += counts ? 1 : 0
            }
        }
        #expect(counted > 0)
    }
}
