import InterlockAPI
import InterlockTestKit
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("Escalations: which messages are sent, and when")
struct EscalationMachineTests {
    private static let destination = EscalationDestination(source: .url("https://example.com/a"), format: .interlock)
    private static let other = EscalationDestination(source: .file("slack"), format: .slack)
    private let start = Timestamp(seconds: 1_795_000_000)

    private func occasion(
        _ reason: EscalationReason = .waitingForApproval, topic: String = "sha256:1", at time: Timestamp? = nil,
        due: Duration = .zero, to destinations: [EscalationDestination] = [Self.destination]
    ) -> EscalationOccasion {
        let object = ObjectReference(
            apiVersion: "interlock.dev/v1alpha1", kind: "AgentTask", namespace: "prod", name: "task", uid: "u1")
        var occasion = EscalationOccasion(
            escalation: EscalationMessage(reason, of: object, at: time ?? start, message: "waits"), topic: topic)
        for destination in destinations {
            occasion.receivers[destination] = .init(policy: "guard", due: start + due)
        }
        return occasion
    }

    private func answer(
        _ machine: inout EscalationMachine, _ answer: EscalationAnswer, at time: Timestamp
    ) throws -> EscalationMachine.Conclusion {
        let dispatch = try #require(machine.dispatch(at: time).first)
        return machine.finish(dispatch.key, answer, at: time, chance: 0.5)
    }

    @Test("a message about a waiting change is sent once, after the configured time")
    func onceWhenDue() throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion(due: .seconds(900))], now: start)
        #expect(machine.dispatch(at: start + .seconds(899)).isEmpty)
        #expect(machine.next(after: start) == start + .seconds(900))
        let time = start + .seconds(900)
        #expect(try answer(&machine, .status(204, retryAfter: nil), at: time) == .delivered)
        machine.update(subject: "u1", with: [occasion(due: .seconds(900))], now: time)
        #expect(machine.dispatch(at: time + .seconds(9)).isEmpty)
        #expect(machine.next(after: time) == nil)
    }

    @Test("a message is dropped if its reason ends before; a denial is sent even if the object is deleted")
    func dropping() throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion(due: .seconds(900)), occasion(.denied)], now: start)
        machine.update(subject: "u1", with: [], now: start)
        let dispatches = machine.dispatch(at: start + .seconds(900))
        #expect(dispatches.map(\.escalation.reason) == [.denied])
    }

    @Test("another plan, reason or receiver is another message")
    func distinct() {
        var machine = EscalationMachine(limits: .init(gap: .zero))
        machine.update(
            subject: "u1",
            with: [
                occasion(to: [Self.destination, Self.other]), occasion(topic: "sha256:2"), occasion(.deadlineNear),
            ], now: start)
        var sent: [EscalationMachine.Key] = []
        while true {
            let dispatches = machine.dispatch(at: start)
            if dispatches.isEmpty { break }
            for dispatch in dispatches {
                sent.append(dispatch.key)
                _ = machine.finish(dispatch.key, .status(200, retryAfter: nil), at: start, chance: 0)
            }
        }
        #expect(sent.count == 4)
        #expect(Set(sent).count == 4)
        #expect(Set(sent.map(\.id)).count == 3)
    }

    @Test("a restarted process knows which messages were sent, and uses the same ids")
    func restart() throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion(), occasion(topic: "sha256:2", to: [Self.other])], now: start)
        let dispatches = machine.dispatch(at: start)
        let sent = try #require(dispatches.first { $0.key.destination == Self.destination })
        _ = machine.finish(sent.key, .status(200, retryAfter: nil), at: start, chance: 0)
        var next = EscalationMachine(memory: EscalationMemory(data: machine.memory.data))
        next.update(subject: "u1", with: [occasion(), occasion(topic: "sha256:2", to: [Self.other])], now: start)
        let again = next.dispatch(at: start + .seconds(1))
        #expect(again.map(\.key) == dispatches.filter { $0.key != sent.key }.map(\.key))
    }

    @Test("an old event is not sent, unless it was already waiting")
    func freshness() {
        let later = start + .seconds(7_200)
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion(.denied)], now: later)
        #expect(machine.dispatch(at: later).isEmpty)
        machine.update(subject: "u1", with: [occasion(.denied, topic: "x", at: later)], now: later)
        var next = EscalationMachine(memory: EscalationMemory(data: machine.memory.data))
        let muchLater = later + .seconds(7_200)
        next.update(subject: "u1", with: [occasion(.denied, topic: "x", at: later)], now: muchLater)
        #expect(next.dispatch(at: muchLater).count == 1)
    }

    @Test("a reason that begins again is sent again, but only once while it lasts")
    func recurring() throws {
        var machine = EscalationMachine(limits: .init(gap: .zero))
        machine.update(subject: "p", with: [occasion(.halted, topic: "halt")], now: start)
        let first = try #require(machine.dispatch(at: start).first)
        _ = machine.finish(first.key, .status(200, retryAfter: nil), at: start, chance: 0)
        machine.update(subject: "p", with: [occasion(.halted, topic: "halt")], now: start + .seconds(60))
        #expect(machine.dispatch(at: start + .seconds(60)).isEmpty)
        machine.update(subject: "p", with: [], now: start + .seconds(120))
        machine.update(subject: "p", with: [occasion(.halted, topic: "halt")], now: start + .seconds(180))
        let second = try #require(machine.dispatch(at: start + .seconds(180)).first)
        #expect(second.key.id != first.key.id)
    }

    @Test(
        "temporary failures are retried, and others are not",
        arguments: [
            (EscalationAnswer.status(500, retryAfter: nil), true), (.status(503, retryAfter: nil), true),
            (.status(429, retryAfter: nil), true), (.status(408, retryAfter: nil), true),
            (.unanswered("timeout_total"), true), (.unusable("no secret"), true),
            (.status(400, retryAfter: nil), false),
            (.status(401, retryAfter: nil), false), (.status(404, retryAfter: nil), false),
            (.status(410, retryAfter: nil), false), (.status(302, retryAfter: nil), false),
        ])
    func retries(reply: EscalationAnswer, isRetried: Bool) throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion()], now: start)
        let conclusion = try answer(&machine, reply, at: start)
        #expect(conclusion == (isRetried ? .again(at: start + .seconds(5)) : .rejected))
        #expect((machine.next(after: start) != nil) == isRetried)
    }

    @Test("the delay doubles up to 15 minutes, and after a day the message is given up")
    func backoff() throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion()], now: start)
        var time = start
        var waits: [Duration] = []
        while let next = machine.next(after: time) {
            time = next
            guard case .again(let due) = try answer(&machine, .unanswered("refused"), at: time) else { break }
            waits.append(due - time)
        }
        #expect(waits.prefix(4) == [.seconds(5), .seconds(10), .seconds(20), .seconds(40)])
        #expect(waits.max() == .seconds(900))
        #expect(time - start >= .seconds(86_400))
        #expect(time - start < .seconds(88_200))
        machine.update(subject: "u1", with: [occasion()], now: time)
        #expect(machine.next(after: time) == nil, "a message that was given up is not started again")
    }

    @Test(
        "the random part of the delay is a fifth at most", arguments: [(0.0, 4.0), (1.0, 6.0), (7.0, 6.0), (-1.0, 4.0)])
    func jitter(chance: Double, seconds: Double) throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion()], now: start)
        let dispatch = try #require(machine.dispatch(at: start).first)
        let conclusion = machine.finish(dispatch.key, .unanswered("refused"), at: start, chance: chance)
        #expect(conclusion == .again(at: start + .seconds(seconds)))
    }

    @Test("Retry-After delays all messages to the receiver, by an hour at most")
    func retryAfter() throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion(), occasion(topic: "sha256:2")], now: start)
        #expect(
            try answer(&machine, .status(429, retryAfter: .seconds(60)), at: start) == .again(at: start + .seconds(60)))
        #expect(machine.dispatch(at: start + .seconds(59)).isEmpty)
        let due = start + .seconds(60)
        #expect(
            try answer(&machine, .status(503, retryAfter: .seconds(90_000)), at: due)
                == .again(at: due + .seconds(3_600)))
    }

    @Test("a receiver gets one message per second, and others do not wait for it")
    func pace() throws {
        var machine = EscalationMachine()
        let messages = (1...3).map { occasion(topic: "\($0)") } + [occasion(topic: "4", to: [Self.other])]
        machine.update(subject: "u1", with: messages, now: start)
        let first = machine.dispatch(at: start)
        #expect(Set(first.map(\.key.destination)) == [Self.destination, Self.other])
        #expect(first.count == 2)
        #expect(machine.dispatch(at: start).isEmpty)
        for dispatch in first { _ = machine.finish(dispatch.key, .status(200, retryAfter: nil), at: start, chance: 0) }
        #expect(machine.dispatch(at: start).isEmpty)
        #expect(machine.next(after: start) == start + .seconds(1))
        #expect(machine.dispatch(at: start + .seconds(1)).count == 1)
    }

    @Test("messages that did not fit are sent when there is room again")
    func capacity() throws {
        var machine = EscalationMachine(limits: .init(capacity: 2, gap: .zero))
        let messages = (1...3).map { occasion(topic: "\($0)") }
        machine.update(subject: "u1", with: messages, now: start)
        #expect(machine.waiting == 2)
        let isRoomBefore = machine.takeOverflow()
        #expect(!isRoomBefore)
        _ = try answer(&machine, .status(200, retryAfter: nil), at: start)
        let isRoomAfter = machine.takeOverflow()
        #expect(isRoomAfter)
        machine.update(subject: "u1", with: messages, now: start)
        #expect(machine.waiting == 2)
    }

    @Test("a message in flight is not retried if its reason has ended")
    func droppedInFlight() throws {
        var machine = EscalationMachine()
        machine.update(subject: "u1", with: [occasion()], now: start)
        let dispatch = try #require(machine.dispatch(at: start).first)
        machine.update(subject: "u1", with: [], now: start)
        #expect(machine.finish(dispatch.key, .unanswered("refused"), at: start, chance: 0) == .dropped)
        #expect(machine.waiting == 0)
    }

    @Test("invalid lines in the stored memory are ignored")
    func memory() {
        let memory = EscalationMemory(data: [
            "told": "x\n\u{0}\n" + String(repeating: "a", count: 32) + " not-a-time", "marks": "",
        ])
        #expect(memory == EscalationMemory())
        #expect(EscalationMemory(data: [:]) == EscalationMemory())
    }
}
