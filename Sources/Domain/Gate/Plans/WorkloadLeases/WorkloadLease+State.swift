import InterlockAPI
import JSON
import KubeCore

/// The state of a lease. Commands, the console, alerts and notifications all read it here.
extension WorkloadLease {
    /// As long as the notice of a drain.
    static let fullNotice: Duration = .seconds(900)
    /// A notice that is a little late, because the reconcile is, does not move the end.
    private static let tolerance: Duration = .seconds(10)

    /// Whether Interlock still reads the workload: to end it, to keep it stopped, or to return it to its queue.
    package var isFollowed: Bool { endedAt == nil || stoppedAt != nil || isResumed == true }

    package var isStopping: Bool { dueAt != nil && endedAt == nil }

    /// Whether its Workload in Kueue has yet to be activated or held.
    package var isChangingQueue: Bool { isResumed == true || (isHeld == true && message == nil && endedAt == nil) }

    /// 0.4.0 waited without an alert, so people may have come to rely on the workload.
    var isBlockedSinceUpgrade: Bool { dueAt == nil && message?.hasPrefix("Interlock cannot end it now") == true }

    /// Nil until the workload has shown the change.
    ///
    /// - Parameter outer: that of its grant or its deleted task; nil if only its own time ends it.
    package func term(within outer: LeaseStep.Term?) -> LeaseStep.Term? {
        // An end that has begun is completed, unless a new admission withdraws it.
        if let dueAt, stoppedAt != nil || isRevoked == true {
            return LeaseStep.Term(until: dueAt, noticeAt: dueAt, shortestNotice: .zero, cause: cause ?? "")
        }
        guard var term = outer ?? ownTerm else { return nil }
        if grant != nil, duration != nil, let own = ownTerm, own.until + Self.tolerance < term.until { term = own }
        term.until = max(term.until, postponedUntil ?? term.until)
        return term
    }

    private var ownTerm: LeaseStep.Term? {
        guard let until else { return nil }
        let length: Duration = duration?.duration ?? until - (from ?? until)
        let warning: Timestamp = LeaseTerm(from: until + (.zero - length), until: until).warning
        let noticeAt: Timestamp = policy == nil ? warning : from ?? until
        return LeaseStep.Term(
            until: until, noticeAt: noticeAt, shortestNotice: max(.zero, (until - noticeAt) - Self.tolerance),
            cause: policy.map { "the budget of policy \($0) is spent, so its time ends" } ?? "its lease ends")
    }

    /// The time of the end, which a late notice has moved.
    package var endsAt: Timestamp? {
        guard let term = term(within: nil) else { return nil }
        return grant == nil ? term.end(announcedAt: noticeAt ?? term.noticeAt) : term.until
    }

    /// Makes the lease active again, because its end has moved.
    package mutating func withdrawEnd() {
        (noticeAt, postponedUntil, dueAt, cause, isRevoked) = (nil, nil, nil, nil, nil)
        (stoppedAt, stops, overdueAt, message) = (nil, nil, nil, nil)
    }

    /// The same lease on the workload of its autoscaler; nil unless it is the running lease of one.
    package func lease(scaledBy autoscaler: JSONValue?) -> WorkloadLease? {
        let reference: [String: String] = autoscaler?[path: "spec", "scaleTargetRef"].texts ?? [:]
        guard kind == .horizontalPodAutoscaler, endedAt == nil, let version = reference["apiVersion"],
            let kindName = reference["kind"], let name = reference["name"]
        else { return nil }
        var scaled: WorkloadLease = self
        (scaled.apiVersion, scaled.name) = (version, name)
        scaled.kind = ChangeTarget(apiVersion: version, kind: kindName, name: name).kind
        return scaled
    }

    /// Whether a person or a sync tool seems to have taken the workload over, although the lease does not say so yet.
    package func isTakenOver(_ live: JSONValue) -> Bool { ending.takeover(of: live) != nil }

    /// What happens to the workload, or has happened.
    package var summary: String {
        guard let message else {
            return "Interlock \(ending.words()) "
                + (endsAt.map { "at \($0.withoutFraction)" } ?? "after \(duration?.description ?? "its lease")")
        }
        return overdueAt != nil || isForeign == true ? "\(message) (\(costText))" : message
    }

    /// `27.52 USD per hour`.
    package var costText: String {
        guard let hourly else { return "cost unknown" }
        return hourly == .zero ? "no running GPUs" : "\(hourly.text) \(currency.map { "\($0) " } ?? "")per hour"
    }

    /// For events and messages about the workload.
    package var resourceKind: ResourceKind {
        ResourceKind(
            group: kind.group, version: String(apiVersion.split(separator: "/").last ?? ""), kind: kind.name,
            plural: kind.usualPlural)
    }
}

extension WorkloadLease {
    /// Whether a task has yet to write the workload, or an autoscaler that can be the workload's.
    package func awaits(_ task: AgentTask) -> Bool {
        let steps: [StepStatus] = task.status.observedGeneration == task.metadata.generation ? task.status.steps : []
        return task.spec.changes.contains { (change: TaskChange) -> Bool in
            let phase: StepPhase = steps.first { $0.name == change.name }?.phase ?? .pending
            guard phase == .pending || phase == .applying, change.operation == .apply else { return false }
            let scaled: WorkloadID = JSONValue.object(change.content ?? [:]).scaleTarget ?? id
            return WorkloadID(change.target.kind, change.target.name) == id
                || (change.target.kind == .horizontalPodAutoscaler && scaled == id)
        }
    }
}
