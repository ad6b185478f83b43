import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle

extension Escalations {
    /// Only the service's task uses this.
    struct Work {
        var machine = EscalationMachine()
        /// The `Inbox.term` that the machine belongs to; nil before the memory is read.
        var term: Int?
        /// When the running timer ends.
        var timerEnd: Timestamp?
        /// The content of the ConfigMap; nil if it is unknown.
        var saved: EscalationMemory?
        var isSaving = false
    }

    /// Sends messages until the service group shuts down or the task is cancelled. Messages in flight are given up
    /// then, and the next leader sends them again with the same id.
    func run() async {
        await withGracefulShutdownHandler {
            await withDiscardingTaskGroup { group in
                var work = Work()
                for await _ in wakeUps { await step(&work) { body in group.addTask { await body() } } }
                group.cancelAll()
            }
            await sender.shutdown()
        } onGracefulShutdown: {
            self.finishWaking()
        }
    }

    /// Processes the inbox, checks changed objects, and starts to send due messages. Does not wait for receivers.
    private func step(_ work: inout Work, start: (@escaping @Sendable () async -> Void) -> Void) async {
        let (received, client) = withInbox { inbox in
            defer {
                inbox.changed = [:]
                inbox.checksAll = false
                inbox.answers = []
                inbox.isSaved = nil
                inbox.unsent = nil
            }
            return (inbox, inbox.client)
        }
        if let isSaved = received.isSaved {
            work.isSaving = false
            if !isSaved { work.saved = nil }
        }
        guard received.isLeading, let client else {
            work = Work()
            return
        }
        if work.term != received.term {
            guard let memory = await readMemory(through: client) else { return retryLater(received, start) }
            work = Work(machine: EscalationMachine(limits: limits, memory: memory), term: received.term, saved: memory)
        }
        for (dispatch, answer, host) in received.answers {
            let conclusion = work.machine.finish(dispatch.key, answer, at: now(), chance: .random(in: 0...1))
            report(dispatch, conclusion: conclusion, answer: answer, host: host)
        }
        check(received, &work.machine)
        withInbox { [unsent = work.machine.waitingSubjects] in $0.unsent = unsent }
        for dispatch in work.machine.dispatch(at: now()) { start { await self.send(dispatch) } }
        save(&work, through: client, start)
        startTimer(&work, start)
    }

    private func check(_ received: Inbox, _ machine: inout EscalationMachine) {
        var changed = received.changed
        if received.checksAll || machine.takeOverflow() {
            for subject in source.subjects() { changed[subject, default: []].formUnion([]) }
        }
        for (subject, uids) in changed {
            let time = now()
            let uid = source.uid(subject)
            for deleted in uids where deleted != uid { machine.update(subject: deleted, with: [], now: time) }
            if let uid { machine.update(subject: uid, with: source.occasions(subject, time), now: time) }
        }
    }

    private func send(_ dispatch: EscalationMachine.Dispatch) async {
        let (answer, host) = await sender.send(dispatch.escalation, to: dispatch.key.destination, at: now())
        withInbox { $0.answers.append((dispatch, answer, host)) }
        wake()
    }

    /// Wakes the service for the next message, unless a timer already does so before.
    private func startTimer(_ work: inout Work, _ start: (@escaping @Sendable () async -> Void) -> Void) {
        let time = now()
        guard let next = work.machine.next(after: time) else { return }
        if let end = work.timerEnd, end > time, end <= next { return }
        work.timerEnd = next
        wake(after: max(next - time, .milliseconds(10)), start)
    }

    private func wake(after delay: Duration, _ start: (@escaping @Sendable () async -> Void) -> Void) {
        start { [clock] in
            do { try await clock.sleep(for: delay) } catch { return }
            self.wake()
        }
    }

    /// The memory cannot be read, so nothing is sent. Everything is checked again later.
    private func retryLater(_ received: Inbox, _ start: (@escaping @Sendable () async -> Void) -> Void) {
        withInbox { inbox in
            guard inbox.term == received.term else { return }
            inbox.checksAll = true
        }
        wake(after: .seconds(5), start)
    }
}
