import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries
import Testing

@Suite("Money in the summary of a plan")
struct MoneyTests {
    @Test("a permanent change has a month, and its worst case a period")
    func permanent() throws {
        let cost = try #require(try Planned([Planned.pool(to: "{replicas: 6}")]).summary.cost)
        #expect(cost.text == "+320.00 USD per hour, +233,600.00 per month")
        #expect(cost.notes == ["up to 1,280.00 USD if unnoticed for 4h"])
        #expect(cost.total == nil)
    }

    @Test("a lease has a total and no month, and undoes itself")
    func lease() throws {
        let summary = try Planned([Planned.pool(to: "{replicas: 3}")], task: "{lease: 6h}").summary
        #expect(summary.cost?.text == "+80.00 USD per hour, at most 480.00 in total")
        #expect(summary.cost?.monthlyDelta == nil)
        #expect(summary.term == .lease(.hours(6)) && summary.undo.kind == .automatic)
    }

    @Test("a lease that adds nothing does not claim that what already runs is free")
    func leaseWithoutGrowth() throws {
        let summary = try Planned([Planned.pool(to: "{labels: {team: ml}}")], task: "{lease: 6h}").summary
        #expect(summary.term == .lease(.hours(6)))
        #expect(summary.cost?.text.contains("in total") == false)
    }

    @Test("a lease or a rollback that the spec got after the plan is not shown")
    func newerSpec() throws {
        var planned = try Planned([Planned.pool(to: "{replicas: 3}")], task: "{}")
        planned.source.task = AgentTaskSpec()
        planned.source.task?.lease = .hours(1)
        planned.source.task?.onFailure = .rollback
        #expect(planned.summary.term == .permanent)
        #expect(planned.summary.undo.text == "reversible; no automatic rollback")
    }

    @Test("the month leaves out what ends with a Job")
    func jobs() throws {
        let cost = try Planned([Planned.pool(to: "{replicas: 3}"), Planned.job(gpus: 4)]).summary.cost
        #expect(cost?.hourlyDelta == Money(120) && cost?.monthlyDelta == Money(58_400))
    }

    @Test("a Job on a pool has a total, and adds nothing per hour")
    func jobOnPool() throws {
        var job = try Planned.job(gpus: 4)
        job.pool = "h100"
        let cost = try Planned([job]).summary.cost
        #expect(cost?.total == Money(80) && cost?.hourlyDelta == .zero)
    }

    @Test("a change without a price has no cost, and its budget is unknown")
    func unknown() throws {
        let summary = try Planned(
            [Planned.pool(to: "{gpuClass: b200}")], policy: "{budget: {currency: USD, maxHourly: '1000'}}"
        ).summary
        #expect(summary.cost == nil && summary.json["cost"] == nil)
        #expect(summary.budgets.map(\.after) == [nil])
        #expect(
            summary.budgets.first?.text.hasPrefix("guard, per hour: usage of the 1,000.00 USD budget is unknown")
                == true)
    }

    @Test("deleting a pool without a price saves an unknown amount, not nothing")
    func unknownSaving() throws {
        #expect(try Planned([Planned.pool(from: "{gpuClass: b200}", to: nil)]).summary.cost == nil)
        #expect(try Planned([Planned.pool(to: nil)]).summary.cost?.hourlyDelta == Money(-160))
    }

    @Test("each limit of a budget is shown before and after, with its time")
    func budgets() throws {
        let policy = "{budget: {currency: USD, maxHourly: '1000', maxPerTask: '300'}}"
        let summary = try Planned([Planned.pool(to: "{replicas: 6}")], policy: policy).summary
        #expect(
            summary.budgets.map(\.text) == [
                "guard, per hour for one change: 0.00 → 320.00 of 300.00 USD, 20.00 over budget",
                "guard, per hour: 160.00 → 480.00 of 1,000.00 USD, 520.00 left",
            ])
        #expect(summary.budgets.allSatisfy { $0.at == Planned.now })
        #expect(try Planned([Planned.agent(to: "{model: acme-2}")], policy: policy).summary.budgets.isEmpty)
    }

    @Test("JSON has exact amounts")
    func json() throws {
        var planned = try Planned([Planned.pool(to: "{replicas: 3}")])
        planned.source.plan.cost?.hourlyDelta = Money(millionths: 804_800)
        let cost = planned.summary.json["cost"]
        #expect(cost?["hourlyDelta"] == "0.8048" && cost?["monthlyDelta"] == "587.504")
        #expect(cost?["text"] == "+0.81 USD per hour, +587.51 per month")
    }
}
