import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Budgets and worst cases in rules and plans")
struct BudgetRuleTests {
    /// Ten days into November 2026: 480 hours of it are left.
    static let now = Timestamp(parsing: "2026-11-11T00:00:00Z") ?? Timestamp(seconds: 0)

    private func budget(
        daily: Int64? = nil, monthly: Int64? = nil, hourly: Int64? = nil, per: BudgetDivision = .policy,
        rule: String? = nil, when: String = "false"
    ) -> CompiledPolicy {
        Fixture.policy { spec in
            var budget = Budget()
            budget.currency = "USD"
            budget.maxDaily = daily.map { Money($0) }
            budget.maxMonthly = monthly.map { Money($0) }
            budget.maxHourly = hourly.map { Money($0) }
            budget.division = per
            spec.budget = budget
            spec.approvals = [Fixture.rule("people") { $0.when = when }]
            guard let rule else { return }
            var validation = RuleValidation()
            (validation.name, validation.expression) = ("rule", rule)
            spec.rules = PolicyRules()
            spec.rules?.validations = [validation]
        }
    }

    private func ledger(_ accounts: [(namespace: String, amount: Int64)], through: Timestamp = now) -> SpendLedger {
        var spec = SpendLedgerSpec()
        (spec.policy, spec.currency) = ("guard", "USD")
        spec.start = Timestamp(parsing: "2026-11-01T00:00:00Z")
        spec.end = Timestamp(parsing: "2026-12-01T00:00:00Z")
        var status = SpendLedgerStatus()
        status.through = through
        status.accounts = accounts.map { entry in
            var account = SpendAccount()
            (account.namespace, account.pool) = (entry.namespace, "h100")
            account.month.amount = Money(entry.amount)
            account.month.since = spec.start
            var day = SpentAmount()
            (day.amount, day.since) = (.zero, Self.now)
            account.day = day
            return account
        }
        return SpendLedger(metadata: ObjectMeta(name: "guard-2026-11"), spec: spec, status: status)
    }

    /// Two nodes at 80 an hour run already.
    private func context(_ policy: CompiledPolicy, _ ledgers: [SpendLedger]) -> GateContext {
        GateContext(
            policies: PolicySet([policy]), prices: PriceTable(books: [Fixture.book()], at: Self.now),
            commitments: Commitments(pools: [Fixture.committed("h100", Fixture.pool(replicas: 2))]),
            spend: SpendBook(ledgers), now: Self.now)
    }

    @Test(
        "a rule sees what is spent, committed and left of a day and a month",
        arguments: [
            "budget.month.limit == 200000.0", "budget.month.spent == 1000.0",
            "budget.month.committed == 76800.0", "budget.month.left == 122200.0", "budget.day.limit == 50000.0",
            "budget.day.committed == 3840.0", "budget.day.left == 46160.0", "budget.hourlyBefore == 160.0",
            "budget.hourlyAfter == 240.0", "cost.worstCase <= budget.month.left", "cost.worstCase == 320.0",
        ])
    func known(rule: String) {
        let policy = budget(daily: 50_000, monthly: 200_000, rule: rule)
        let assessment = Gate.assess(Fixture.request(), in: context(policy, [ledger([("shop", 1_000)])]))
        #expect(assessment.verdict.decision == .allow, "\(assessment.verdict)")
    }

    @Test("a rule that reads unknown spending denies, and such a condition of an approval rule requires approval")
    func unknown() {
        let rule = budget(monthly: 200_000, rule: "budget.month.left > 0.0 || true == false")
        let denied = Gate.assess(Fixture.request(), in: context(rule, []))
        #expect(
            denied.messages(of: "guard/rule").first?.contains("could not be evaluated") == true, "\(denied.verdict)")
        let saving = Fixture.request([Fixture.change(to: Fixture.pool(replicas: 1))])
        let asking = budget(monthly: 200_000, when: "budget.month.spent > 100.0")
        #expect(Gate.assess(saving, in: context(asking, [])).verdict.decision == .requireApproval)
        // What does not need it is not held up by it.
        let limit = budget(monthly: 200_000, rule: "budget.month.limit > 100.0")
        #expect(Gate.assess(saving, in: context(limit, [])).ruleNames.isEmpty)
    }

    @Test("a day or month without an amount does not exist in expressions")
    func absent() {
        let policy = budget(monthly: 200_000, rule: "!has(budget.day) && has(budget.month) && budget.month.limit > 0.0")
        #expect(Gate.assess(Fixture.request(), in: context(policy, [ledger([])])).verdict.decision == .allow)
    }

    @Test("the worst case of a lease covers its length, also for the task's own maxTotal")
    func lease() {
        let policy = budget(hourly: 1_000, rule: "cost.worstCase == 480.0")
        let request = Fixture.request { request in
            request.lease = .hours(6)
            request.bounds = TaskBounds()
            request.bounds?.maxTotal = Money(479)
        }
        let assessment = Gate.assess(request, in: context(policy, []))
        #expect(assessment.ruleNames == ["task/maxTotal"])
        #expect(assessment.plan.cost?.worstCase == Money(480))
    }

    @Test("the outlook has what is left of each amount after the change")
    func outlook() {
        let policy = budget(daily: 50_000, monthly: 200_000, hourly: 250)
        let context = context(policy, [ledger([("shop", 1_000)])])
        let outlooks = Gate.budgets(of: Fixture.request(), in: context)
        #expect(outlooks.map(\.field) == ["maxHourly", "maxDaily", "maxMonthly"])
        // 80 an hour more: for 24 hours, and for 480.
        #expect(outlooks.map(\.left) == [Money(10), Money(46_160 - 1_920), Money(122_200 - 38_400)])
        #expect(outlooks.map(\.spent) == [nil, .zero, Money(1_000)])
        #expect(outlooks.map(\.committed) == [Money(160), Money(3_840), Money(76_800)])
    }

    @Test("the outlook has the reason for unknown amounts, and negative ones where the change exceeds the amount")
    func outlookUnknown() {
        let unknown = Gate.budgets(of: Fixture.request(), in: context(budget(monthly: 10), []))
        #expect(unknown.map(\.left) == [nil])
        #expect(unknown.first?.problem?.contains("there is no SpendLedger for policy guard") == true)
        let beyond = Gate.budgets(of: Fixture.request(), in: context(budget(hourly: 200), []))
        #expect(beyond.map(\.left) == [Money(-40)])
        let unpriced = Fixture.request([
            Fixture.change(to: Fixture.pool { ($0.gpuClass, $0.replicas) = ("nvidia-b200", 3) })
        ])
        #expect(Gate.budgets(of: unpriced, in: context(budget(hourly: 200), [])).map(\.left) == [nil])
    }

    @Test("the outlook of a budget in another currency than the prices is unknown")
    func outlookCurrency() {
        let policy = Fixture.policy { spec in
            var budget = Budget()
            (budget.currency, budget.maxHourly, budget.maxDaily) = ("EUR", Money(1_000), Money(9_000))
            spec.budget = budget
        }
        let outlooks = Gate.budgets(of: Fixture.request(), in: context(policy, [ledger([])]))
        #expect(outlooks.map(\.field) == ["maxHourly", "maxDaily"])
        #expect(outlooks.allSatisfy { $0.left == nil && $0.spent == nil && $0.committed == nil })
        #expect(outlooks.allSatisfy { $0.problem == "the budget is in EUR, but the PriceBook is in USD" })
    }

    @Test("without a change, the outlook has a permanent cost that already exceeds the amount")
    func outlookStanding() {
        let request = Fixture.request([Fixture.change(to: Fixture.pool(replicas: 2))])
        let outlooks = Gate.budgets(of: request, in: context(budget(monthly: 100_000), [ledger([])]))
        // Two nodes at 80: 76800 in the rest of this month, 119040 in the longest one.
        #expect(outlooks.map(\.lasting) == [Money(119_040)])
        #expect(outlooks.map(\.left) == [Money(23_200)])
    }

    @Test("the outlook has the permanent cost where only that exceeds the amount")
    func outlookLasting() {
        let empty = ledger([])
        let outlooks = Gate.budgets(
            of: Fixture.request(), in: context(budget(daily: 5_760, monthly: 150_000), [empty]))
        // Three nodes at 80: 5760 in each day to come, 178560 in the longest month.
        #expect(outlooks.map(\.lasting) == [nil, Money(178_560)])
        #expect(outlooks.map { ($0.left ?? .zero) > .zero } == [false, true])
    }

    @Test("an amount for each namespace is that of the request's namespace")
    func scopes() {
        let policy = budget(monthly: 200_000, per: .namespace, rule: "budget.month.spent == 1000.0")
        let context = context(policy, [ledger([("shop", 1_000), ("lab", 9_000)])])
        #expect(Gate.assess(Fixture.request(), in: context).verdict.decision == .allow)
        #expect(Gate.budgets(of: Fixture.request(), in: context).map(\.of) == ["namespace shop"])
    }

    @Test("a policy that is not enforced has no outlook")
    func silent() {
        let audit = Fixture.policy { spec in
            spec.enforcement = .audit
            spec.budget = Budget()
            spec.budget?.currency = "USD"
            spec.budget?.maxHourly = Money(1)
        }
        #expect(Gate.budgets(of: Fixture.request(), in: context(audit, [])).isEmpty)
    }
}
