import InterlockAPI
import KubeCore

/// The beginning and the end of a lease.
public struct LeaseTerm: Sendable, Hashable {
    public var from: Timestamp
    public var until: Timestamp

    public init(from: Timestamp, until: Timestamp) {
        self.from = from
        self.until = until
    }

    public init(from: Timestamp, lasting length: DurationString) {
        self.init(from: from, until: from + length.duration)
    }

    /// When to warn of its end: a tenth of its length before, and at most 15 minutes.
    public var warning: Timestamp {
        let tenth = max(.zero, until - from) / 10
        return until + (.zero - min(tenth, .seconds(900)))
    }

    public func hasEnded(at now: Timestamp) -> Bool { until <= now }

    /// Whether the warning is due and the lease has not ended.
    public func isEnding(at now: Timestamp) -> Bool { warning <= now && !hasEnded(at: now) }

    /// The next time at which its state changes: the warning, then the end.
    public func nextEvent(after now: Timestamp) -> Timestamp? {
        if hasEnded(at: now) { return nil }
        return warning > now ? warning : until
    }
}

extension ActiveLease {
    /// Nil for a lease without an end. Such a lease is never active.
    public var term: LeaseTerm? {
        guard let from, let until else { return nil }
        return LeaseTerm(from: from, until: until)
    }

    /// Whether it is active.
    public func isRunning(at now: Timestamp) -> Bool { term.map { !$0.hasEnded(at: now) } ?? false }
}

extension LeaseStatus {
    public init(_ term: LeaseTerm) {
        self.init()
        from = term.from
        until = term.until
    }

    public var term: LeaseTerm? {
        guard let from, let until else { return nil }
        return LeaseTerm(from: from, until: until)
    }
}
