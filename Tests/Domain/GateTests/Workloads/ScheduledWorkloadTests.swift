import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Workloads with a schedule")
struct ScheduledWorkloadTests {
    private static let cronJob: TargetKind = TargetKind(group: "batch", name: "CronJob")
    private static let day: Int64 = 86_400

    /// Each run has two GPUs, at 1 each.
    private static func spec(_ schedule: String, deadline: Int? = 3_600, policy: String = "Forbid") -> JSONValue {
        var job = WorkloadWorld.spec(1)
        job["replicas"] = nil
        job["activeDeadlineSeconds"] = deadline?.json
        return ["schedule": .string(schedule), "concurrencyPolicy": .string(policy), "jobTemplate": ["spec": job]]
    }

    private static func change(from old: JSONValue? = nil, to new: JSONValue) -> TargetChange {
        TargetChange(
            name: "c", kind: cronJob, target: "train", targetUID: old.map { _ in "u" }, before: old, after: new)
    }

    private func shape(_ spec: JSONValue) throws -> WorkloadShape {
        try #require(WorkloadKinds.builtIn.shapes(of: Self.change(to: spec)).after)
    }

    @Test(
        "a run of an hour counts for the hours that its schedule allows in a day and in a month",
        arguments: [
            ("0 2 * * *", 1, 31), ("@daily", 1, 31), ("0 2,14 * * *", 2, 62), ("0 2 * * 1-5", 1, 23),
            ("0 2 * * 0,7", 1, 5), ("0 2 1 * *", 1, 1), ("0 2 1 * mon", 1, 6),
        ] as [(String, Int64, Int64)])
    func hours(schedule: String, perDay: Int64, perMonth: Int64) throws {
        let shape = try shape(Self.spec(schedule))
        let duty = try #require(shape.duty)
        #expect(shape.isScheduled && shape.deadline == nil)
        #expect(duty.seconds(within: Self.day) == perDay * 3_600)
        #expect(duty.seconds(within: Self.day + 3_600) == perDay * 3_600)
        #expect(duty.seconds(within: 31 * Self.day) == perMonth * 3_600)
    }

    @Test("without a deadline or a readable schedule, or with runs back to back, it may run all the time")
    func constant() throws {
        for spec in [Self.spec("0 2 * * *", deadline: nil), Self.spec("@every 24h"), Self.spec("*/5 * * * *")] {
            let shape = try shape(spec)
            #expect(shape.isScheduled && shape.duty == nil && shape.deadline == nil)
            #expect(shape.podSets.map(\.count) == [1] && shape.podSets[0].unlimited == nil)
        }
    }

    @Test("a deadline limits the runs that overlap")
    func overlapping() throws {
        func pods(_ spec: JSONValue) throws -> Int? {
            try shape(spec).podSets.first.flatMap { $0.unlimited == nil ? $0.count : nil }
        }
        #expect(try pods(Self.spec("0 2 * * *", policy: "Allow")) == 1)
        #expect(try pods(Self.spec("*/15 * * * *", policy: "Allow")) == 4)
        #expect(try pods(Self.spec("0 2 * * 0", deadline: 3 * 86_400, policy: "Allow")) == 1)
        #expect(try pods(Self.spec("0 2 * * *", deadline: nil, policy: "Allow")) == nil)
        #expect(try pods(Self.spec("@every 1m", policy: "Allow")) == nil)
        let queued: JSONValue = ["jobTemplate": ["metadata": ["labels": ["kueue.x-k8s.io/queue-name": "team"]]]]
        #expect(try pods(Self.spec("0 2 * * *", policy: "Allow").merging(patch: queued)) == nil)
    }

    @Test(
        "a replaced run counts for its grace period beyond its deadline, and beside the next run only if they can meet",
        arguments: [("0 2 * * *", 1, 2_100), ("*/30 * * * *", 2, 50_400)] as [(String, Int, Int64)])
    func replaced(schedule: String, runs: Int, secondsPerDay: Int64) throws {
        let pod: JSONValue = ["template": ["spec": ["terminationGracePeriodSeconds": 600]]]
        let shape = try shape(
            Self.spec(schedule, deadline: 1_500, policy: "Replace").merging(patch: ["jobTemplate": ["spec": pod]]))
        #expect(shape.podSets.map(\.count) == [runs])
        #expect(shape.duty?.seconds(within: Self.day) == secondsPerDay)
    }

    @Test("no calendar month has more runs, or more at a time, than the bounds")
    func bounds() throws {
        let lengths: [Int64] = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
        let newYear: Int64 = 20_454
        for time in ["0 2", "0,10 23", "*/20 0,1,23"] {
            for days in ["* * *", "* * 5-6", "1,31 * *", "1 * *", "*/2 * 1", "28-31 2 *"] {
                let schedule = try CronSchedule("\(time) \(days)", dialect: .cronJob)
                let minutes = schedule.startMinutes
                var first = newYear
                var months: [[Int64]] = []
                for length in lengths {
                    let matching = (first..<first + length).filter { schedule.matches(day: $0) }
                    months.append(matching.flatMap { day in minutes.map { day * Self.day + $0 * 60 } })
                    first += length
                }
                let starts = months.flatMap { $0 }
                for run in [300, 5_400, 2 * Self.day, 30 * Self.day] as [Int64] {
                    let duty = Duty(schedule, deadline: .seconds(run), overlaps: true)
                    var oldest = 0
                    var most = 0
                    for (index, start) in starts.enumerated() {
                        while starts[oldest] + run <= start { oldest += 1 }
                        most = max(most, index - oldest + 1)
                    }
                    #expect(most <= duty.concurrentRuns, "\(time) \(days), \(run)s")
                    let counted = duty.seconds(within: 31 * Self.day)
                    let needed = Int64(months.map(\.count).max() ?? 0) * run
                    #expect(
                        counted == 31 * Self.day || needed <= counted * Int64(duty.concurrentRuns),
                        "\(time) \(days), \(run)s")
                }
            }
        }
    }

    @Test("a denser schedule or a longer run is growth, and another hour of the night is not")
    func growth() {
        func mayGrow(_ new: JSONValue) -> Bool {
            WorkloadKinds.builtIn.mayGrow(by: [Self.change(from: Self.spec("0 2 * * 1-5"), to: new)])
        }
        #expect(mayGrow(Self.spec("0 2 * * *")) && mayGrow(Self.spec("0 2,3 * * 1")))
        #expect(mayGrow(Self.spec("0 2 * * 1-5", deadline: 3_601)) && mayGrow(Self.spec("0 2 * * 1-5", deadline: nil)))
        #expect(!mayGrow(Self.spec("30 4 * * 1-5")) && !mayGrow(Self.spec("0 2 * * 1", deadline: 60)))
    }

    @Test("a cost counts in full as a rate, and over a period only for its duty")
    func cost() throws {
        let nightly = HourlyCost(10_000_000, duty: try #require(try shape(Self.spec("0 2 * * *")).duty))
        var total = HourlyCost(mostOf: [(amount: 1_000_000, until: nil)])
        total.add(nightly)
        let now = Fixture.now
        #expect(total.peak == 11_000_000 && total.lasting == 11_000_000)
        #expect(total.amount(from: now, until: now + .seconds(31 * Self.day), at: now).money == Money(744 + 310))
        total.add(nightly, times: -1)
        #expect(total == HourlyCost(mostOf: [(amount: 1_000_000, until: nil)]))
    }

    @Test("a plan has the peak as its rate, and the runs as its month and as its cost until someone reacts")
    func plan() throws {
        let world = WorkloadWorld { $0.match.kinds = [Self.cronJob] }
        let nightly = Self.spec("0 2 * * *")
        let created = try #require(world.assess(Self.change(to: nightly)).plan.cost)
        #expect(created.hourlyDelta == Money(2) && created.monthly.delta == Money(62) && created.unnoticed == Money(2))
        #expect(created.worstCase == nil, "nothing ends the schedule")
        #expect(created.note?.contains("CronJob train runs for at most 31 hours per month") == true)
        let endless = try #require(
            world.assess(Self.change(from: nightly, to: Self.spec("0 2 * * *", deadline: nil))).plan.cost)
        #expect(endless.hourlyDelta == .zero && endless.monthly.delta == Money(1_460 - 62))
        #expect(endless.worstCase == Money(8))
    }
}
