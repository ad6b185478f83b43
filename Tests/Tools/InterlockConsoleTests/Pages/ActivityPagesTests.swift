import Evidence
import InterlockAPI
import InterlockClient
import KubeCore
import Testing

@testable import InterlockConsole

@Suite("Activity and schedules in the console")
struct ActivityPagesTests {
    /// One act a minute until now; every second one is an approval by bob.
    private func page(acts: Int, _ query: [String: String] = [:], hasJournal: Bool = true) throws -> ConsolePage {
        let address = PageAddress("/activity", query: query)
        var log = ActivityLog(at: address, now: PageText.now)
        for age in (0..<acts).reversed() {
            let (name, by) = age.isMultiple(of: 2) ? ("Approved", "bob") : ("Requested", "bot")
            log.add(
                try #require(ObjectAct(name, at: PageText.now + .seconds(-60 * age), by: by)),
                of: JournalObject(kind: "AgentTask", namespace: "shop", name: "t\(age)", uid: "u"))
        }
        return ActivityPage(log: log, hasJournal: hasJournal, address: address, scope: "in shop", now: PageText.now)
            .page
    }

    @Test("the latest acts come first, and a long journal says how much is left out")
    func latest() throws {
        let words = try page(acts: 4_500).words
        #expect(words.contains("UTC Task t0 in shop approved by bob") && !words.contains("Task t50 "))
        #expect(words.contains("the latest 2,000 of 4,500 changes") && !words.contains("no journal"))
    }

    @Test("filters narrow by act, person, kind and time")
    func filters() throws {
        for query in [["act": "Requested"], ["q": "BOT"]] {
            let words = try page(acts: 2, query).words
            #expect(words.contains("Task t1") && !words.contains("Task t0"))
        }
        #expect(try page(acts: 2, ["kind": "GPUNodePool"]).words.contains("No matching changes"))
        #expect(try page(acts: 1_500, ["days": "1"]).words.contains("of 1,441"))
    }

    @Test("filters are collapsed, and say how many are active")
    func collapsed() throws {
        let markup = try page(acts: 1, ["q": "bob", "from": "0"]).markup
        #expect(markup.contains(#"<details class="filter-panel"><summary class="button">Filters (1 active)"#))
    }

    @Test("without a journal, the page says what is missing")
    func withoutJournal() throws {
        #expect(try page(acts: 1, hasJournal: false).words.contains("deleted objects and earlier plans are missing"))
    }

    @Test("a schedule has its next run and its last task, and a suspended one has no next run")
    func schedules() throws {
        var schedule: ScheduledTask = try PageText.object(
            "nightly",
            """
            spec: {schedule: "0 22 * * *", taskTemplate: {spec: {agent: helper, objective: Shrink, justification: night}}}
            status: {nextScheduleTime: "2026-11-03T22:00:00Z"}
            """)
        var task = WaitingPlan.task("nightly-1", pool: "h100")
        task.metadata.ownerReferences = [
            OwnerReference(apiVersion: "v1", kind: "ScheduledTask", name: "nightly", uid: "uid-nightly")
        ]
        func words() -> String {
            SchedulesPage(
                schedules: [schedule], tasks: [GuardedObject(task)], address: PageAddress("/schedules"),
                scope: "in shop",
                now: PageText.now
            ).page.words
        }
        #expect(words().contains("in 10 h Awaiting approval"))
        schedule.spec.suspend = true
        #expect(words().contains("none Awaiting approval Suspended"))
    }
}
