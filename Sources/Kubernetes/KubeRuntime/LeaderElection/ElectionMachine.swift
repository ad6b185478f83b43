import KubeCore

/// One candidate of a leader election on a Lease, by the rules of client-go: decides the next request, and whether this
/// process leads.
///
/// Instants are of a local clock that continues while the machine sleeps or the process is stopped. They are never
/// compared with times that other processes wrote: a holder's term is measured from the last observed change of its
/// record.
struct ElectionMachine: Sendable {
    /// A request to the API server.
    enum Request: Sendable, Hashable {
        case read
        case create(Lease)
        /// Conditional on the lease's resource version.
        case replace(Lease)
    }

    enum Answer: Sendable, Hashable {
        /// As read, or as stored.
        case lease(Lease)
        case absent
        /// Another process wrote or created the lease meanwhile.
        case conflict
        /// No answer, or an error: the server may have executed the request.
        case failed
    }

    enum Step: Sendable, Hashable {
        case send(Request)
        /// Call `next` again then.
        case wait(until: Duration)
        /// The leadership ended; call `next` again at once.
        case lost(Loss)
        /// The election is over for this process.
        case finished
    }

    /// What an answer changed.
    enum Effect: Sendable, Hashable {
        case acquired
        case renewed
        case lost(Loss)
        case released
        /// The server has another record than this leader knew.
        case slowPath
        /// Another process holds the lease; reported once per holder.
        case held(by: String)
        /// This process created the missing lease. It takes it when the term of a possible earlier leader is over.
        case created
    }

    /// Why a leadership ended.
    enum Loss: Sendable, Hashable {
        /// No renewal succeeded in time.
        case expired
        case taken(by: String)
        /// The lease has no holder any more.
        case vacated
        case deleted
    }

    let identity: String
    let times: ElectionTimes
    /// A lease with only name and namespace, to create a missing one.
    let blank: Lease
    /// Written with each acquisition and renewal.
    var annotations: [String: String?] = [:]

    private enum Role: Sendable, Hashable {
        case candidate, leading, resigning, finished
    }

    private enum Plan: Sendable, Hashable {
        case read, write, create
    }

    private var role = Role.candidate
    private var plan = Plan.read
    private var due = Duration.zero
    private var pending: (request: Request, record: LeaseRecord?, started: Duration)?
    /// The last seen lease, and since when its record is unchanged.
    private(set) var observed: (lease: Lease, since: Duration)?
    /// Set when the lease was older than in an earlier answer.
    private(set) var signOfRestore: String?
    private var lastHolder: String?
    /// Since when the lease is free, when to check it again, and the jitter of the time that it is left to others.
    private var free: (since: Duration, recheck: Duration, unit: Double)?
    /// The last record that this candidate wrote to lead. A write without an answer may have been executed.
    private var own: LeaseRecord?
    private var leadsUntil = Duration.zero
    private var isLeaving = false

    init(identity: String, times: ElectionTimes, lease: ObjectKey) {
        self.identity = identity
        self.times = times
        blank = Lease(named: lease.name, in: lease.namespace)
    }

    var isLeading: Bool { role == .leading || role == .resigning }

    /// Until when this process may write; nil if it does not lead. The caller compares it with the clock at each write.
    var validUntil: Duration? { isLeading ? leadsUntil : nil }

    /// The last seen holder; nil if the lease has none.
    var holder: String? { observed.flatMap { $0.lease.record.holder.isEmpty ? nil : $0.lease.record.holder } }

    /// Whether the term of the last seen holder is still running.
    func isHeld(now: Duration) -> Bool {
        guard let observed, !observed.lease.record.holder.isEmpty else { return false }
        return now < expiry(of: observed.lease.record, since: observed.since)
    }

    // MARK: Next step

    /// - Parameters:
    ///   - time: the time of day, written for people.
    ///   - unit: in 0..<1, for jitter.
    ///   - others: how many other shared leases this process holds. The more, the longer it leaves a free lease to
    ///     others.
    mutating func next(now: Duration, time: Timestamp, unit: Double, others: Int = 0) -> Step {
        if isLeading, now >= leadsUntil { return .lost(lose(.expired, now: now)) }
        if role == .finished { return .finished }
        guard now >= due else { return .wait(until: isLeading ? min(due, leadsUntil) : due) }
        switch plan {
        case .read: return send(.read, nil, now)
        case .create:
            let record = acquiring(after: nil, time)
            return send(.create(blank.with(record, annotations: annotations)), record, now)
        case .write:
            guard let lease = observed?.lease else { return send(.read, nil, now) }
            if role == .candidate, others > 0, let free {
                let earliest = free.since + times.reluctance(others: others, unit: free.unit)
                if now < earliest {
                    return now < free.recheck ? .wait(until: min(earliest, free.recheck)) : send(.read, nil, now)
                }
            }
            let record = role == .candidate ? acquiring(after: lease.record, time) : holding(time)
            return send(.replace(lease.with(record, annotations: annotations)), record, now)
        }
    }

    private mutating func send(_ request: Request, _ record: LeaseRecord?, _ now: Duration) -> Step {
        pending = (request, record, now)
        if let record, case .replace = request, role == .candidate { own = record }
        return .send(request)
    }

    /// The record that makes this candidate the holder.
    private func acquiring(after record: LeaseRecord?, _ time: Timestamp) -> LeaseRecord {
        var next = LeaseRecord()
        next.holder = identity
        next.duration = times.leaseDuration
        next.renewed = time.microTime
        if let record, isOwn(record) {
            next.acquired = record.acquired
            next.transitions = record.transitions
        } else {
            next.acquired = time.microTime
            next.transitions = record.map { $0.transitions == .max ? 0 : $0.transitions + 1 } ?? 0
        }
        return next
    }

    /// The record of a holder that renews or resigns.
    private func holding(_ time: Timestamp) -> LeaseRecord {
        var next = own ?? LeaseRecord()
        next.renewed = time.microTime
        if role == .resigning {
            next.holder = ""
            // As client-go does: a candidate that only reads the duration does not wait either.
            next.duration = .seconds(1)
            next.acquired = time.microTime
        }
        return next
    }

    /// Whether this process wrote the record. The identity alone proves nothing: another process may use the same one.
    private func isOwn(_ record: LeaseRecord) -> Bool {
        guard let own else { return false }
        return record.holder == identity && record.acquired == own.acquired && record.transitions == own.transitions
    }
}

extension ElectionMachine {
    // MARK: Answers

    /// - Parameter unit: in 0..<1, for jitter.
    mutating func received(_ answer: Answer, now: Duration, unit: Double) -> Effect? {
        guard let pending else { return nil }
        self.pending = nil
        switch (answer, pending.record) {
        case (.lease(let lease), nil): return read(lease, now: now, unit: unit)
        case (.lease(let lease), .some(let record)):
            observe(lease, now: now)
            let isNew = if case .create = pending.request { true } else { false }
            return wrote(record, isNew: isNew, since: pending.started, now: now)
        case (.absent, _): return foundNothing(now: now, unit: unit)
        case (.conflict, _):
            plan = .read
            free = nil
            due = isLeading ? now : now + times.retry(unit: unit)
            return isLeading ? .slowPath : nil
        case (.failed, _):
            // The next attempt shows whether the write was executed: an outdated version is a conflict.
            if !isLeading { plan = .read }
            due = now + (isLeading ? times.retryPeriod : times.retry(unit: unit))
            return nil
        }
    }

    private mutating func wrote(_ record: LeaseRecord, isNew: Bool, since started: Duration, now: Duration) -> Effect? {
        if record.holder.isEmpty {
            own = nil
            rest(now: now)
            return .released
        }
        if isNew {
            plan = .read
            due = now
            lastHolder = identity
            return .created
        }
        let wasLeading = isLeading
        // Too late: other processes may already rely on the end of the old term.
        if wasLeading, now >= leadsUntil { return .lost(lose(.expired, now: now)) }
        own = record
        free = nil
        let until = started + times.renewDeadline
        guard wasLeading || now < until else {
            // The new term is already over: acquire the lease once more.
            plan = .read
            due = now
            return nil
        }
        leadsUntil = until
        plan = .write
        due = role == .resigning ? now : now + times.retryPeriod
        if wasLeading { return .renewed }
        role = .leading
        lastHolder = nil
        return .acquired
    }

    private mutating func read(_ lease: Lease, now: Duration, unit: Double) -> Effect? {
        observe(lease, now: now)
        let record = lease.record
        if isLeading {
            guard !isOwn(record) else {
                plan = .write
                due = now
                return nil
            }
            return .lost(lose(record.holder.isEmpty ? .vacated : .taken(by: record.holder), now: now))
        }
        let freeAt = isOwn(record) || record.holder.isEmpty ? now : expiry(of: record, since: observed?.since ?? now)
        return decide(freeAt: freeAt, holder: record.holder, now: now, unit: unit)
    }

    /// The lease may have been deleted while its leader can still write. So this candidate creates one in its own name,
    /// and then waits as if another process held it. After the creation no other process can acquire it, and after the
    /// wait the old leader's term is over. Waiting without a lease would not suffice: another process could create and
    /// delete one between two reads.
    private mutating func foundNothing(now: Duration, unit: Double) -> Effect? {
        observed = nil
        free = nil
        if isLeading { return .lost(lose(.deleted, now: now)) }
        plan = .create
        due = now
        return nil
    }

    private mutating func decide(freeAt: Duration, holder: String, now: Duration, unit: Double) -> Effect? {
        guard freeAt <= now else {
            plan = .read
            free = nil
            // If the lease becomes free earlier, read it at that time.
            due = min(now + times.retry(unit: unit), freeAt)
            guard lastHolder != holder else { return nil }
            lastHolder = holder
            return .held(by: holder)
        }
        plan = .write
        due = now
        free = (free?.since ?? now, now + times.retryPeriod, free?.unit ?? unit)
        return nil
    }

    private mutating func observe(_ lease: Lease, now: Duration) {
        if signOfRestore == nil, let earlier = observed?.lease {
            signOfRestore = ResourceVersion.regression(from: earlier.resourceVersion, to: lease.resourceVersion)
        }
        let since = observed.flatMap { $0.lease.record == lease.record ? $0.since : nil }
        observed = (lease, since ?? now)
    }

    private func expiry(of record: LeaseRecord, since: Duration) -> Duration {
        since + (record.duration ?? times.leaseDuration)
    }

    private mutating func lose(_ loss: Loss, now: Duration) -> Loss {
        // The record may still name this process. From now on it counts like another holder's, whose term must end
        // first.
        own = nil
        role = isLeaving ? .finished : .candidate
        plan = .read
        due = now
        return loss
    }

    // MARK: Leaving

    /// Releases the lease and stops. Call it only when no work of the term is running; further calls change nothing.
    mutating func leave(now: Duration) {
        guard !isLeaving else { return }
        isLeaving = true
        guard isLeading else { return rest(now: now) }
        role = .resigning
        plan = .write
        due = now
    }

    /// Stops without releasing the lease: it expires.
    mutating func abandon(now: Duration) {
        guard !isLeaving else { return }
        own = nil
        isLeaving = true
        rest(now: now)
    }

    private mutating func rest(now: Duration) {
        role = isLeaving ? .finished : .candidate
        plan = .read
        due = now
    }
}
