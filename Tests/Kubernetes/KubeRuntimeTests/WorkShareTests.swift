import Seeds
import Testing

@testable import KubeRuntime

/// A queue whose keys are `group/member/number`.
private final class Queue {
    var machine: WorkQueueMachine<String>
    private(set) var working: [WorkItem<String>] = []

    init(_ limits: WorkShareLimits = WorkShareLimits()) { machine = WorkQueueMachine(limits: limits) }

    func add(_ owner: String, _ numbers: ClosedRange<Int> = 1...1, _ urgency: WorkShare.Urgency = .ordinary) {
        let names = owner.split(separator: "/").map(String.init)
        let share = WorkShare(group: names[0], member: names[1], urgency: urgency)
        for number in numbers { machine.add("\(owner)/\(number)", of: share, now: 0) }
    }

    /// Takes keys without finishing them, until none may start.
    func start(atMost count: Int = .max, now: Int64 = 0) -> [String] {
        var keys: [String] = []
        while keys.count < count, case .item(let item) = machine.next(now: now) {
            working.append(item)
            keys.append(item.key)
        }
        return keys
    }

    func finish(_ end: WorkEnd = .settled(again: nil), at index: Int = 0) {
        machine.finish(working.remove(at: index), end, now: 0)
    }

    /// What one worker does next.
    func work(_ count: Int, now: Int64 = 0) -> [String] {
        (0..<count).flatMap { _ in
            let keys = start(atMost: 1, now: now)
            if !keys.isEmpty { finish() }
            return keys
        }
    }
}

@Suite("A queue takes turns between shares")
struct WorkShareTests {
    @Test("a key of another group waits for one key of a flood, however many members the flood has")
    func groups() {
        let queue = Queue()
        for member in 1...100 { queue.add("a/\(member)", 1...100) }
        queue.add("b/x")
        #expect(queue.work(3) == ["a/1/1", "b/x/1", "a/2/1"])
    }

    @Test("members of one group take turns, each in the order of its keys")
    func members() {
        let queue = Queue()
        queue.add("a/x", 1...10_000)
        queue.add("a/y", 1...2)
        #expect(queue.work(6) == ["a/x/1", "a/y/1", "a/x/2", "a/y/2", "a/x/3", "a/x/4"])
    }

    @Test("urgent keys go first and background keys last, and nothing starves")
    func urgencies() {
        let queue = Queue()
        queue.add("a/background", 1...100, .background)
        queue.add("a/ordinary", 1...100)
        queue.add("a/urgent", 1...100, .urgent)
        let members = queue.work(32).map { $0.split(separator: "/")[1] }
        #expect(members.prefix(4) == ["urgent", "urgent", "urgent", "ordinary"])
        #expect(members.firstIndex(of: "background") == 15)
        #expect(["urgent", "ordinary", "background"].map { name in members.count { $0 == name } } == [23, 7, 2])
    }

    @Test("a waiting key that becomes urgent overtakes the others")
    func promotion() {
        let queue = Queue()
        queue.add("a/x", 1...1000, .background)
        queue.add("a/x", 1000...1000, .urgent)
        #expect(queue.machine.depth == 1000)
        #expect(queue.work(2) == ["a/x/1000", "a/x/1"])
    }

    @Test("a busy share leaves the spare workers to those that have nothing in work")
    func spareWorkers() {
        let queue = Queue(WorkShareLimits(busyKeys: 4))
        queue.add("a/x", 1...100)
        #expect(queue.start().count == 4)
        queue.add("a/y", 1...5)
        queue.add("a/x", 50...50, .urgent)
        #expect(queue.start() == ["a/x/50", "a/y/1"])
    }

    @Test("a flood, and work in the background, get one worker")
    func floods() {
        let queue = Queue(WorkShareLimits(floodDepth: 10))
        queue.add("a/flood", 1...12)
        queue.add("a/honest", 1...3)
        queue.add("a/later", 1...3, .background)
        #expect(queue.start().sorted() == ["a/flood/1", "a/honest/1", "a/honest/2", "a/honest/3", "a/later/1"])
        queue.finish()
        #expect(queue.start().count == 11)
    }

    @Test("a delayed key returns in its share")
    func delays() {
        let queue = Queue()
        queue.add("b/x", 1...1, .urgent)
        _ = queue.start()
        queue.finish(.settled(again: 5))
        queue.add("a/x", 1...100)
        #expect(queue.work(1, now: 5) == ["b/x/1"])
    }

    @Test("whatever happens, no key is lost or given out twice, and shares without keys are forgotten")
    func property() {
        let seed = UInt64.random(in: .min ... .max)
        var random = SeededGenerator(seed: seed)
        for _ in 0..<100 {
            let queue = Queue(WorkShareLimits(busyKeys: 3, floodDepth: 2))
            var owed: Set<String> = []
            for _ in 0..<200 {
                switch Int.random(in: 0..<4, using: &random) {
                case 0, 1:
                    let owner = ["a/x", "a/y", "b/x"][.random(in: 0..<3, using: &random)]
                    let number = Int.random(in: 1...5, using: &random)
                    let urgencies: [WorkShare.Urgency] = [.urgent, .ordinary, .background]
                    queue.add(owner, number...number, urgencies[.random(in: 0..<3, using: &random)])
                    owed.insert("\(owner)/\(number)")
                case 2:
                    owed.subtract(queue.start(atMost: 2))
                    #expect(Set(queue.working.map(\.key)).count == queue.working.count, "seed \(seed)")
                default:
                    if !queue.working.isEmpty { queue.finish(at: .random(in: queue.working.indices, using: &random)) }
                }
            }
            while !queue.working.isEmpty { queue.finish() }
            #expect(Set(queue.work(16)) == owed, "seed \(seed)")
            #expect(queue.machine.rememberedCount == 0 && queue.machine.shareCount == 0, "seed \(seed)")
        }
    }
}
