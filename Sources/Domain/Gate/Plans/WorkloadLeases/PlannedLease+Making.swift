import InterlockAPI
import JSON
import KubeCore
import Text

extension PlannedLease {
    /// Nil if the change has no end.
    fileprivate static func of(_ change: TargetChange, in request: ChangeRequest, _ context: GateContext)
        throws(WorkloadEnding.Refusal) -> PlannedLease?
    {
        let kinds: WorkloadKinds = context.policies.workloadKinds
        let running: WorkloadLease? = context.commitments.leases.first {
            $0.isRunning(on: change, in: request.namespace)
        }
        let annotation: String? = change.state.annotations[InterlockKey.lease]
        let isNewlyAnnotated: Bool =
            change.state.annotationsBefore.map { $0[InterlockKey.lease] != annotation } ?? false
        // A mistyped annotation that is already stored stops only what it would have limited.
        let annotated: DurationString?
        do { annotated = try length(in: annotation) } catch {
            if isNewlyAnnotated || change.before == nil || kinds.mayGrow(by: [change])
                || change.after?["replicas"].podCount ?? 0 > change.before?["replicas"].podCount ?? 0
            {
                throw error
            }
            annotated = nil
        }
        // The Jobs of a task that leases nodes end by their deadlines, and the nodes go with the task.
        let ofTask: DurationString? = request.changes.contains(where: \.kind.isOwn) ? nil : request.lease
        let asked: DurationString? = ofTask ?? annotated
        if let grant = request.grant, change.state.isGranted {
            // An autoscaler starts nothing once its workload is scaled to zero.
            if change.kind == .horizontalPodAutoscaler { return nil }
            let left: DurationString = .seconds(max(1, grant.status.until.second - context.now.second))
            let shorter: DurationString? = running == nil || ofTask != nil || isNewlyAnnotated ? asked : nil
            return PlannedLease(
                length: min(left, shorter ?? left), ending: try .stopping(change), mostTotal: grant.status.terms.budget,
                isShortened: shorter != nil, grantLength: shorter ?? grant.status.terms.duration)
        }
        let byDefault: DurationString? =
            annotation == "none"
            ? nil : change.state.plannedLease ?? context.policies.defaultLease(for: change, of: request)
        guard asked != nil || byDefault != nil || running != nil else { return nil }
        let isAskedAnew: Bool = asked != nil && (ofTask != nil || isNewlyAnnotated)
        if let running, running.dueAt != nil, !isAskedAnew, running.ending.isRaised(by: change) {
            throw WorkloadEnding.Refusal(
                message: "Interlock is ending its last one; wait until its pods are gone, or ask for a new lease")
        }
        if running?.grant != nil, isAskedAnew {
            throw WorkloadEnding.Refusal(message: "it ends with its grant; extend the grant instead")
        }
        // Otherwise the agent could give the workload volumes that hold its end.
        if running?.ending.isCreated == true, change.isStoppable { _ = try WorkloadEnding.stopping(change) }
        do throws(WorkloadEnding.Refusal) {
            if let kept = request.changes.first(where: {
                $0.stepName == change.name && $0.state.annotations[InterlockKey.keep] != nil
            }) {
                // The annotation of an earlier lease must not deny a change that adds nothing.
                guard isAskedAnew || request.addsGPUs(with: change, kinds) else { return nil }
                let cause: String = kept.through == nil ? "a person keeps it with" : "its workload has"
                let advice: String = isAskedAnew ? "" : "; remove the annotation \(InterlockKey.lease)"
                throw WorkloadEnding.Refusal(message: "\(cause) the annotation \(InterlockKey.keep)\(advice)")
            }
            // A running lease that stops the whole workload takes back any change of it.
            let added: WorkloadEnding? = running?.ending.isCreated == true ? running?.ending : try .of(change, kinds)
            var lease: PlannedLease
            if let running {
                guard isAskedAnew || added != nil else { return nil }
                lease = PlannedLease(
                    length: (isAskedAnew ? asked : running.duration) ?? context.commitments.runningGrants[
                        ObjectKey(namespace: running.namespace, name: running.task ?? "")]?.terms.duration
                        ?? Grant.longest,
                    ending: added?.following(running.ending) ?? running.ending,
                    start: isAskedAnew ? .renewed : .continued, since: running.from)
                // A lease has no end until its workload has been read.
                let left: Duration? = running.until.map { $0 - context.now } ?? running.duration?.duration
                lease.isShortened = isAskedAnew && lease.length.duration < left ?? .zero
            } else if let added, let length = asked ?? byDefault {
                // A workload that stopped with its last lease is still the agent's own.
                let isOwn: Bool =
                    added.isCreated != true
                    && context.commitments.leases.contains {
                        $0.ending.isCreated == true && $0.isForeign != true
                            && $0.hasTarget(of: change, in: request.namespace)
                            && $0.ending.remainder(for: change.before) == nil
                    }
                lease = PlannedLease(length: length, ending: isOwn ? try .stopping(change) : added)
            } else if let asked, isNewlyAnnotated, let recent = try recentEnding(of: change, in: request, context) {
                // The increase was admitted without an end, so an end for it adds nothing.
                lease = PlannedLease(length: asked, ending: recent)
            } else {
                if isAskedAnew, kinds.mayGrow(by: [change]) { throw WorkloadEnding.keepsGPUs }
                return nil
            }
            try lease.confirmEnd(of: change, kinds)
            return lease
        } catch {
            // Without a lease, the change is judged as a permanent one.
            if asked == nil { return nil }
            throw error
        }
    }

    /// For the workload of an autoscaler: its running lease, if that stops all its pods, and so also those that the autoscaler adds.
    fileprivate init?(stopping scaled: TargetChange, in namespace: String, _ context: GateContext) {
        guard let running = context.commitments.leases.first(where: { $0.isRunning(on: scaled, in: namespace) }),
            running.ending.isCreated == true, running.grant == nil, let length = running.duration,
            scaled.state.annotations[InterlockKey.keep] == nil
        else { return nil }
        self.init(length: length, ending: running.ending, start: .continued, since: running.from)
    }

    private static func length(in annotation: String?) throws(WorkloadEnding.Refusal) -> DurationString? {
        guard let annotation, annotation != "none" else { return nil }
        guard let length = DurationString(parsing: annotation), LeasedChange.problem(length) == nil else {
            throw WorkloadEnding.Refusal(
                message: "its annotation \(InterlockKey.lease) must be a duration such as 90m, 4h or 2d, or none")
        }
        return length
    }

    /// How to take back what the requester has created or scaled up within the last hour.
    private static func recentEnding(of change: TargetChange, in request: ChangeRequest, _ context: GateContext)
        throws(WorkloadEnding.Refusal) -> WorkloadEnding?
    {
        let own = OwnChanges(decoded: DecodedChange(change), request: request, context: context)
        // The history of the hour does not show what a person has added or taken over since.
        let entry: CountedWorkload? = context.commitments.workloads.first { $0.isTarget(of: change, in: request) }
        let lasting: Int? = entry?.sizeBelowLastShare
        let wasTaken: Bool = context.commitments.leases.contains {
            $0.isForeign == true && $0.hasTarget(of: change, in: request.namespace)
        }
        if entry?.isReleased == true || (wasTaken && lasting == nil) { return nil }
        if let last = entry?.shares.last?.agent ?? entry?.agent, last != request.agent?.name ?? last {
            throw WorkloadEnding.Refusal(
                message: "it would end what agent \(last) has added; scale down your own replicas instead")
        }
        if own.isCreation, lasting ?? 0 == 0 { return try .stopping(change) }
        guard let replicas = own.earlierReplicas.map({ max($0, lasting ?? 0) }) else { return nil }
        var earlier = change
        earlier.before?["replicas"] = replicas.json
        return try .of(earlier, context.policies.workloadKinds)
    }

    /// A lease is a promise about money, so nothing that costs may outlast it.
    private func confirmEnd(of change: TargetChange, _ kinds: WorkloadKinds) throws(WorkloadEnding.Refusal) {
        guard ending.isCreated != true else { return }
        var ended = change
        ended.after = change.after?.merging(patch: ending.remainder(for: change.after) ?? [:])
        guard kinds.mayGrow(by: [ended]) else { return }
        throw WorkloadEnding.keepsGPUs
    }

    /// The change as if the workload had nothing of the lease yet.
    func judged(_ change: TargetChange) -> TargetChange {
        guard start == .renewed, change.through == nil else { return change }
        var whole = change
        whole.before =
            ending.isCreated == true ? nil : change.before?.merging(patch: ending.remainder(for: change.before) ?? [:])
        return whole
    }
}

extension ChangeRequest {
    /// The request with the lease of each change, or the reason why it cannot have the one that it asks for.
    func withLeases(in context: GateContext) -> ChangeRequest {
        var request = self
        for (index, change) in changes.enumerated()
        where change.operation != .delete
            && (change.isLeasable(context.policies.workloadKinds) || (change.through != nil && change.state.isGranted))
        {
            do throws(WorkloadEnding.Refusal) {
                guard let lease = try PlannedLease.of(change, in: self, context) else { continue }
                // The pods that an autoscaler adds end with the lease of that autoscaler.
                for other in changes.indices where other == index || changes[other].stepName == change.name {
                    request.changes[other].state.lease = lease
                }
            } catch {
                request.changes[index].state.leaseProblem = error.message
            }
        }
        for (index, change) in request.changes.enumerated() where change.through != nil && change.state.lease == nil {
            request.changes[index].state.lease = PlannedLease(stopping: change, in: namespace, context)
        }
        request.changes = context.withLaterEnds(request.changes, in: namespace)
        return request
    }

    /// Whether a change, or the objects on which it acts, may get more GPUs.
    func addsGPUs(with change: TargetChange, _ kinds: WorkloadKinds) -> Bool {
        changes.contains { $0.stepName == change.name && kinds.mayGrow(by: [$0]) }
    }
}

extension TargetChange {
    /// The lease of its target. The workload of an autoscaler can instead have the lease of that autoscaler, or of a grant.
    var ownLease: PlannedLease? {
        through == nil || (state.lease?.ending.isCreated == true && !state.isGranted) ? state.lease : nil
    }
}

extension PolicySet {
    /// The shortest lease of the allowances for a change that adds GPUs.
    fileprivate func defaultLease(for change: TargetChange, of request: ChangeRequest) -> DurationString? {
        let action: AllowedAction = change.before == nil ? .create : change.isResumption ? .resume : .scale
        let lengths: [DurationString] = allowing.flatMap { policy in
            policy.allowances.entries.compactMap { entry in
                guard let length = entry.allowance.lease, policy.answer(for: change, of: request) == .surely else {
                    return nil
                }
                return entry.applies(action, to: change.kind) || entry.applies(.any, to: change.kind) ? length : nil
            }
        }
        return lengths.min().flatMap { request.addsGPUs(with: change, workloadKinds) ? $0 : nil }
    }
}

extension WorkloadLease {
    var id: WorkloadID { WorkloadID(kind, name) }

    /// Whether the entry is about the target of a change, and has not ended.
    func isAbout(_ change: TargetChange, in place: String) -> Bool {
        endedAt == nil && hasTarget(of: change, in: place)
    }

    /// Whether its end will stop all pods of the target of a change.
    package func stops(_ change: TargetChange, in place: String) -> Bool {
        ending.isCreated == true && isAbout(change, in: place)
    }

    func hasTarget(of change: TargetChange, in place: String) -> Bool {
        namespace == place && kind == change.kind && name == change.target && change.targetUID != nil
            && (uid == nil || uid == change.targetUID)
    }

    /// An exhausted budget promises no end, because it can be raised.
    fileprivate func isRunning(on change: TargetChange, in place: String) -> Bool {
        policy == nil && isUnwritten != true && isAbout(change, in: place)
    }
}

extension GateInput {
    /// Whether the request would be denied if it asked for a lease.
    package var refusesLease: Bool {
        request.changes.contains { change in
            if change.state.annotations[InterlockKey.keep] != nil { return true }
            do throws(WorkloadEnding.Refusal) {
                _ = try WorkloadEnding.of(change, context.policies.workloadKinds)
            } catch {
                return true
            }
            return false
        }
    }
}

extension Gate {
    /// The changes of a request that Interlock would have to end later.
    package static func leasedChanges(of request: ChangeRequest, in context: GateContext) -> [TargetChange] {
        (context.requestsUnderGrants(request).first ?? request).withLeases(in: context).changes.filter {
            $0.state.lease != nil && $0.through == nil
        }
    }
}
