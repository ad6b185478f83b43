import Gate
import JSON
import KubeCore

/// Decides which notifications are sent, when, and how often they are retried, without side effects.
///
/// Notifications are derived from the current objects (`update`), so a restarted process finds them again.
/// `EscalationMemory` records what was sent. Each is sent at least once, always with the same ID.
struct EscalationMachine: Sendable {
    struct Limits: Sendable, Hashable {
        /// The most waiting messages. Objects whose messages do not fit are checked again later.
        var capacity = 2_000
        /// Messages that are sent at the same time, to different receivers.
        var inFlight = 8
        /// The time between two messages to one receiver. Chat services accept one per second.
        var gap = Duration.seconds(1)
        var firstDelay = Duration.seconds(5)
        var longestDelay = Duration.seconds(900)
        /// After the first attempt.
        var giveUpAfter = Duration.seconds(86_400)
        /// Older events are not sent, unless they were already waiting. Otherwise a new receiver would get the whole
        /// history.
        var freshness = Duration.seconds(3_600)
    }

    /// One message to one receiver.
    struct Key: Sendable, Hashable {
        var id: String
        var destination: EscalationDestination
    }

    struct Dispatch: Sendable, Hashable {
        var key: Key
        var policy: String
        var escalation: EscalationMessage
        /// Counted from one.
        var attempt: Int
    }

    enum Conclusion: Sendable, Hashable {
        case delivered
        case again(at: Timestamp)
        case rejected
        case gaveUp
        /// The reason ended before the message was sent.
        case dropped

        /// For metrics.
        var label: String {
            switch self {
            case .delivered: "delivered"
            case .again: "retried"
            case .rejected: "refused"
            case .gaveUp: "given_up"
            case .dropped: "passed"
            }
        }
    }

    private struct Delivery: Sendable {
        var subject: String
        var policy: String
        var escalation: EscalationMessage
        var due: Timestamp
        var attempts = 0
        var firstAttempt: Timestamp?
        var isInFlight = false
        var isWanted = true
    }

    let limits: Limits
    private(set) var memory: EscalationMemory
    /// Set if a message did not fit.
    private(set) var hasOverflowed = false
    private var deliveries: [Key: Delivery] = [:]
    private var subjects: [String: Set<Key>] = [:]
    /// The time before which a receiver gets nothing.
    private var pauses: [EscalationDestination: Timestamp] = [:]

    init(limits: Limits = Limits(), memory: EscalationMemory = EscalationMemory()) {
        self.limits = limits
        self.memory = memory
    }

    var waiting: Int { deliveries.count }
    /// The UIDs of the objects whose messages wait; nil if some did not fit.
    var waitingSubjects: Set<String>? { hasOverflowed ? nil : Set(subjects.keys) }

    /// Replaces what an object asks for.
    ///
    /// - Parameter subject: the object's UID.
    mutating func update(subject: String, with occasions: [EscalationOccasion], now: Timestamp) {
        var wanted: Set<Key> = []
        var recurring: Set<EscalationReason> = []
        for occasion in occasions {
            var escalation = occasion.escalation
            let reason = escalation.reason
            var start = ""
            if reason.recurs {
                recurring.insert(reason)
                escalation.time = memory.start(of: reason, subject, now: now)
                start = escalation.time.description
            }
            escalation.id = EscalationMessage.id(reason, of: subject, topic: occasion.topic, start: start)
            for (destination, receiver) in occasion.receivers {
                let key = Key(id: escalation.id, destination: destination)
                wanted.insert(key)
                add(escalation, receiver: receiver, key: key, of: subject, now: now)
            }
        }
        for reason in EscalationReason.allCases where reason.recurs && !recurring.contains(reason) {
            memory.forget(reason, of: subject)
        }
        for key in subjects[subject] ?? [] where !wanted.contains(key) { drop(key) }
    }

    private mutating func add(
        _ escalation: EscalationMessage, receiver: EscalationOccasion.Receiver, key: Key, of subject: String,
        now: Timestamp
    ) {
        guard !memory.wasSent(key) else { return }
        if deliveries[key] != nil {
            // The newest content is sent.
            deliveries[key]?.escalation = escalation
            deliveries[key]?.isWanted = true
            return
        }
        if !escalation.reason.isDroppedWhenOver, now - escalation.time > limits.freshness, !memory.isUnsent(key) {
            return
        }
        guard deliveries.count < limits.capacity else {
            hasOverflowed = true
            return
        }
        deliveries[key] = Delivery(
            subject: subject, policy: receiver.policy, escalation: escalation, due: max(receiver.due, now))
        subjects[subject, default: []].insert(key)
        if !escalation.reason.isDroppedWhenOver { memory.addUnsent(key, at: now) }
    }

    private mutating func drop(_ key: Key) {
        guard let delivery = deliveries[key], delivery.escalation.reason.isDroppedWhenOver else { return }
        if delivery.isInFlight { deliveries[key]?.isWanted = false } else { remove(key) }
    }

    private mutating func remove(_ key: Key) {
        guard let delivery = deliveries.removeValue(forKey: key) else { return }
        subjects[delivery.subject]?.remove(key)
        if subjects[delivery.subject]?.isEmpty == true { subjects[delivery.subject] = nil }
    }
}

extension EscalationMachine {
    /// The messages to send now, the oldest first. They are in flight until `finish`.
    mutating func dispatch(at now: Timestamp) -> [Dispatch] {
        var free = limits.inFlight - deliveries.values.count { $0.isInFlight }
        var busy = Set(deliveries.filter(\.value.isInFlight).map(\.key.destination))
        let due = deliveries.filter { !$0.value.isInFlight && $0.value.due <= now }.sorted {
            ($0.value.due, $0.key.id) < ($1.value.due, $1.key.id)
        }
        var dispatches: [Dispatch] = []
        for (key, delivery) in due where free > 0 && !busy.contains(key.destination) {
            if let pause = pauses[key.destination], pause > now { continue }
            free -= 1
            busy.insert(key.destination)
            deliveries[key]?.isInFlight = true
            deliveries[key]?.attempts += 1
            if delivery.firstAttempt == nil { deliveries[key]?.firstAttempt = now }
            dispatches.append(
                Dispatch(
                    key: key, policy: delivery.policy, escalation: delivery.escalation,
                    attempt: delivery.attempts + 1))
        }
        return dispatches
    }

    /// The time of the next message; nil if there is none until an object changes.
    func next(after now: Timestamp) -> Timestamp? {
        let busy = Set(deliveries.filter(\.value.isInFlight).map(\.key.destination))
        return deliveries.lazy.filter { !$0.value.isInFlight && !busy.contains($0.key.destination) }.map {
            max($0.value.due, self.pauses[$0.key.destination] ?? $0.value.due)
        }.min()
    }

    /// Processes a receiver's answer.
    ///
    /// - Parameter chance: a random number from 0 to 1, so that many processes do not retry at the same time.
    mutating func finish(_ key: Key, _ answer: EscalationAnswer, at now: Timestamp, chance: Double) -> Conclusion {
        pauses = pauses.filter { $0.value > now }
        pauses[key.destination] = now + limits.gap
        guard let delivery = deliveries[key] else { return .dropped }
        deliveries[key]?.isInFlight = false
        switch answer.meaning {
        case .delivered:
            memory.markSent(key, at: now)
            remove(key)
            return .delivered
        case .rejected:
            memory.markSent(key, at: now)
            remove(key)
            return .rejected
        case .again(let wait):
            guard delivery.isWanted else {
                remove(key)
                return .dropped
            }
            if now - (delivery.firstAttempt ?? now) >= limits.giveUpAfter {
                memory.markSent(key, at: now)
                remove(key)
                return .gaveUp
            }
            let due = now + max(delay(after: delivery.attempts, chance: chance), min(wait ?? .zero, .seconds(3_600)))
            deliveries[key]?.due = due
            // `Retry-After` applies to all messages to this receiver.
            if wait != nil { pauses[key.destination] = due }
            return .again(at: due)
        }
    }

    /// Doubles each time, plus or minus a fifth.
    private func delay(after attempts: Int, chance: Double) -> Duration {
        var delay = limits.firstDelay
        for _ in 1..<max(attempts, 1) where delay < limits.longestDelay { delay = delay * 2 }
        return min(delay, limits.longestDelay) * (0.8 + 0.4 * min(max(chance, 0), 1))
    }

    /// Whether all objects must be checked again, because there is room for messages that did not fit.
    mutating func takeOverflow() -> Bool {
        guard hasOverflowed, deliveries.count <= limits.capacity / 2 else { return false }
        hasOverflowed = false
        return true
    }
}
