import InterlockAPI
import JSON
import KubeCore

/// What to do next about the lease of one workload. See `docs/decisions/0046`.
package struct LeaseStep: Sendable, Hashable {
    package enum Action: Sendable, Hashable {
        case none
        case announce(String)
        /// Writes this merge patch, or deletes the pod if it is nil.
        case end(patch: JSONValue?)
        case reportTakeover(String)
    }

    /// When a lease ends, and with how much notice.
    package struct Term: Sendable, Hashable {
        package var until: Timestamp
        package var noticeAt: Timestamp
        /// The least time between the notice and the end, even if the notice is late.
        package var shortestNotice: Duration
        /// `its lease ends`.
        package var cause: String

        package init(until: Timestamp, noticeAt: Timestamp, shortestNotice: Duration, cause: String) {
            (self.until, self.noticeAt, self.shortestNotice, self.cause) = (until, noticeAt, shortestNotice, cause)
        }
    }

    package private(set) var lease: WorkloadLease
    package private(set) var action: Action = .none

    /// - Parameters:
    ///   - live: the workload; nil if it does not exist.
    ///   - size: what it requests now.
    ///   - term: nil unless something other than its own time ends the lease.
    package init(_ earlier: WorkloadLease, live: JSONValue?, size: LeasedSize?, term: Term?, at now: Timestamp) {
        lease = earlier
        let isPending: Bool = lease.pendingUntil.map { now < $0 } ?? false
        let uid: String? = live?[path: "metadata", "uid"]?.stringValue
        guard let live, lease.uid == nil || lease.uid == uid else {
            guard lease.from != nil || !isPending else { return }
            lease.endedAt = now
            // Another object has the name, so the creation has failed.
            if lease.from == nil, live != nil { lease.isForeign = true }
            return
        }
        let hasFinished: Bool =
            live[path: "metadata", "deletionTimestamp"] != nil || live["status"].hasCondition("Complete")
            || (lease.kind == .job && live["status"].hasCondition("Failed"))
            || (lease.kind == .pod && PodState(live["status"]).isFinished)
        let rest: JSONValue? = lease.ending.remainder(for: live["spec"])
        // The Jobs of a suspended CronJob keep running.
        let hasWork: Bool =
            rest != nil || lease.kind == .pod || live[path: "status", "active"]?.arrayValue?.isEmpty == false
        // Once the version has moved on, the last write is stored or will be judged again.
        let isSettled: Bool =
            !isPending || (lease.version.map { live[path: "metadata", "resourceVersion"] != .string($0) } ?? hasWork)
        guard lease.from != nil || hasWork || lease.ending.isCreated == true else {
            if isSettled { lease.endedAt = now }
            return
        }
        lease.uid = uid
        lease.from = lease.from ?? now
        lease.until = lease.until ?? lease.duration.map { now + $0.duration }
        if isSettled {
            (lease.pendingUntil, lease.version) = (nil, nil)
            if lease.grant != nil { lease.size = size ?? lease.size }
            lease.ending.forgetMarks(besides: live["spec"])
        }
        let due: Term? = term ?? lease.ownTerm
        let isOver: Bool = due.map { $0.until <= now } ?? false
        if hasFinished || (isSettled && !hasWork && (isOver || lease.ending.isCreated != true)) {
            lease.endedAt = now
        } else if isSettled, let reason = lease.ending.takeover(of: live) {
            let message: String = "Interlock leaves it running, because \(reason)"
            (lease.endedAt, lease.message, action) = (now, message, .reportTakeover(message))
            lease.isForeign = true
        } else if let due, due.noticeAt <= now, hasWork {
            follow(due, rest: rest, of: live, at: now)
        } else {
            // The end has moved, so it gets a new notice.
            (lease.noticeAt, lease.message) = (nil, nil)
        }
    }

    private mutating func follow(_ term: Term, rest: JSONValue?, of live: JSONValue, at now: Timestamp) {
        let noticeAt: Timestamp = lease.noticeAt ?? now
        let end: Timestamp = max(term.until, noticeAt + term.shortestNotice)
        if end > now {
            if lease.noticeAt == nil {
                action = .announce("\(term.cause) at \(end.withoutFraction); Interlock then \(lease.ending.words())")
            }
            lease.noticeAt = noticeAt
            return
        }
        // A budget may have been raised while no controller ran, so it must be measured again after the notice.
        guard lease.policy == nil || lease.confirmedAt.map({ $0 >= end }) == true else { return }
        var metadata: JSONValue = ["resourceVersion": live[path: "metadata", "resourceVersion"] ?? .null]
        // Otherwise the agent's next increase would get the same lease without asking for it.
        if live[path: "metadata", "annotations", InterlockKey.lease] != nil {
            metadata["annotations"] = .object([InterlockKey.lease: .null])
        }
        action = .end(patch: lease.kind == .pod ? nil : ["metadata": metadata, "spec": rest ?? [:]])
    }
}

extension WorkloadLease {
    /// A notice that is a little late, because the reconcile is, does not move the end.
    private static let tolerance: Duration = .seconds(10)

    /// Nil until the workload has shown the change.
    package var ownTerm: LeaseStep.Term? {
        guard let until else { return nil }
        let length: Duration = duration?.duration ?? until - (from ?? until)
        let warning: Timestamp = LeaseTerm(from: until + (.zero - length), until: until).warning
        let noticeAt: Timestamp = policy == nil ? warning : from ?? until
        return LeaseStep.Term(
            until: until, noticeAt: noticeAt, shortestNotice: max(.zero, (until - noticeAt) - Self.tolerance),
            cause: policy.map { "the budget of policy \($0) is spent, so its time ends" } ?? "its lease ends")
    }
}

extension Gate {
    /// Why ending a workload would harm more than its own work, such as a volume or a disruption budget; nil if not.
    package static func harm(ofEnding change: TargetChange, under policies: PolicySet) -> String? {
        let harms: [String] = EffectSearch(DecodedChange(change), under: policies).found.filter { !$0.isOwnWork }.map(
            \.effect.text)
        return harms.isEmpty ? nil : "ending it \(harms.inWords)"
    }
}

extension WorkloadLease {
    /// Whether a person has changed the workload since the agent did, although the lease does not say so yet.
    package func isTakenOver(_ live: JSONValue) -> Bool { ending.takeover(of: live) != nil }

    /// `scales it back to 2 replicas at 2026-12-30T14:00:00Z`, for a sentence that begins with `Interlock`.
    package var plan: String {
        "\(ending.words()) " + (until.map { "at \($0)" } ?? "after \(duration?.description ?? "its lease")")
    }
}
