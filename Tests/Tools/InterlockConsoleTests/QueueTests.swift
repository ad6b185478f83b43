import HTML
import InterlockAPI
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockConsole

@Suite("The console's queue")
struct QueueTests {
    private func text(_ queue: Queue, _ query: [String: String] = [:]) -> String {
        WaitingPlan.text(
            of: ApprovalsPage(
                queue: queue, address: PageAddress("/", query: query), scope: "in shop", now: WaitingPlan.now
            ).page)
    }

    @Test("a deletion comes first, and plans for one pool stand together")
    func order() {
        let queue = WaitingPlan.queue([
            WaitingPlan.task("small", pool: "a", impact: .low, hourly: 1),
            WaitingPlan.task("middle", pool: "b", hourly: 50),
            WaitingPlan.task("large", pool: "a", hourly: 90),
            WaitingPlan.task("gone", pool: "c", impact: .destructive, hourly: -26),
        ])
        #expect(queue.sorted(by: .danger).map(\.listed.key.name) == ["gone", "large", "small", "middle"])
        #expect(queue.sorted(by: .cost).map(\.listed.key.name) == ["large", "middle", "small", "gone"])
        let text = text(queue)
        #expect(text.contains("1 is destructive") && text.contains("1 other plan for the same object"))
    }

    @Test("a stalled task waits, too")
    func stalled() {
        var task = WaitingPlan.task("stuck", pool: "a")
        task.status.phase = .stalled
        let text = text(WaitingPlan.queue([task]))
        #expect(text.contains("1 item is pending in shop") && text.contains("/agenttask/shop/stuck"))
    }

    @Test("impact and state have different shapes and different columns")
    func badges() {
        var task = WaitingPlan.task("stuck", pool: "a")
        task.status.phase = .stalled
        let text = text(WaitingPlan.queue([task]))
        #expect(text.contains(#"<div class="impact"><span class="impact-label tone-danger"><span class="meter""#))
        #expect(text.contains(#"<div class="lines answers"><div><span class="badge tone-danger">Stalled"#))
        #expect(Impact.allCases.allSatisfy { !ConsoleParts.impact($0).markup.contains("badge") })
    }

    @Test("what waits for others is shown, and not taken for nothing")
    func forOthers() {
        let text = text(WaitingPlan.queue([WaitingPlan.task("one", pool: "a")], eligibility: .no("you asked for it")))
        #expect(
            text.contains("0 for you") && text.contains("you asked for it") && !text.contains("Nothing is pending")
                && !text.contains("No pending"))
    }

    @Test("with 10,000 tasks that have long texts, the first page is under 100 KB, and the last can be reached")
    func many() {
        let tasks = (0..<10_000).map { number in
            var task = WaitingPlan.task("task-\(number)", pool: "pool-\(number % 100)")
            task.spec.objective = String(repeating: "<", count: 1_000)
            return task
        }
        let queue = WaitingPlan.queue(tasks)
        let first = text(queue)
        #expect(first.utf8.count < 100_000 && first.contains("1 to 50 of 10,000") && first.contains("from=50"))
        #expect(text(queue, ["from": "\(Int.max)"]).contains("9,951 to 10,000 of 10,000"))
    }

    @Test("filters of tasks combine, and the counts of phases follow them")
    func tasks() {
        var denied = WaitingPlan.task("refused", pool: "h100")
        (denied.status.phase, denied.status.message) = (.denied, "over the budget")
        let all = [denied, WaitingPlan.task("open", pool: "h100"), WaitingPlan.task("other", pool: "l4")]
        func text(_ query: [String: String]) -> String {
            let entries = all.compactMap {
                TaskEntry(WaitingPlan.listed($0), searchedFor: query["q"].map(SearchWords.init))
            }
            return WaitingPlan.text(
                of: TasksPage(
                    tasks: entries, address: PageAddress("/tasks", query: query), scope: "", now: WaitingPlan.now
                )
                .page)
        }
        let found = text(["q": "H100", "phase": "Denied"])
        #expect(
            found.contains("over the budget") && !found.contains("shop/open") && found.contains("All <span>2</span>"))
        #expect(text(["agent": "nobody"]).contains("No matching tasks"))
    }
}
