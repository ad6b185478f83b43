import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore

/// Changes and direct writes of other kinds than Interlock's own.
///
/// In a cluster, a target that policies close to agents is refused before its values enter a plan. For files, the gate
/// reports the same finding.
extension TargetPlanner {
    func planObject(_ change: TaskChange, for request: ChangeRequest) throws -> [PlannedTarget] {
        if let refused = source.cluster?.refusal(of: change.target, through: nil, for: request) { return [refused] }
        return try explainingErrors(about: change.target) {
            let planned = change.operation == .run ? try planJob(change, of: request.uid) : try planChange(change)
            guard case .planned(let direct, let admitted, let denials) = planned else { return [planned] }
            if let cluster = source.cluster {
                for acted in ActedTarget.all(of: direct, source.policies.workloadKinds) {
                    if let cause = acted.protection(from: direct) { return [.refused(.targetProtected(cause: cause))] }
                    if let refused = cluster.refusal(of: acted.target, through: change.target.title, for: request) {
                        return [refused]
                    }
                }
            }
            return [.planned(try source.described(direct, isForApproval: true), admitted, denials: denials)]
                + (try indirectChanges(of: direct)).map(PlannedTarget.indirect)
        }
    }

    /// Plans a write of a task on the object as it is now.
    package func plan(_ requested: RequestedWrite) throws -> [PlannedTarget] {
        let target = requested.target
        if target.kind.isOwn { return [.denied("\(target.title): agents change pools and agents with spec.changes")] }
        if target.kind != .node, !source.policies.opens(protected: target.kind),
            let reason = ProtectedKinds.reason(target.kind)
        {
            return [.refused(.targetProtected(cause: "\(target.title): \(reason)"))]
        }
        return try explainingErrors(about: target) {
            let holder = ChangeTarget(apiVersion: "v1", kind: "ConfigMap", name: RequestedWrite.keyHolderOfCreations)
            let write = try ObjectWrite(
                requested, on: try source.cluster?.object(of: requested),
                keyHolder: requested.verb == .create && requested.sealed != nil ? try source.object(holder) : nil)
            let changes = try changes(of: write, named: requested.name, isForApproval: true)
            return [.planned(changes[0], write.admitted(as: requested), denials: [])]
                + changes.dropFirst().map(PlannedTarget.indirect)
        }
    }

    /// The change of a direct write, and then those of the objects that it acts on.
    package func changes(
        of write: ObjectWrite, named name: String, isForApproval: Bool, neighbors: Neighbors = Neighbors()
    )
        throws -> [TargetChange]
    {
        var change = write.change(named: name)
        change.state.neighbors = neighbors
        // The gate denies a protected kind, so do not read anything that it refers to. An opened Secret can restart pods.
        let isOpenedSecret: Bool = change.kind == .secret && source.policies.opens(protected: .secret)
        guard ProtectedKinds.reason(change.kind) == nil || isOpenedSecret else { return [change] }
        if source.policies.mayReplaceWork(change), ObjectName.isPossible(write.target.name),
            let earlier = try source.object(write.target), earlier.isHelmHook, !PodView(earlier).isBeingDeleted
        {
            let deletion: TargetChange = ObjectWrite(deleting: earlier).change(named: name + "/earlier")
            change = source.policies.hook(change, after: try source.described(deletion, isForApproval: isForApproval))
        }
        return [try source.described(change, isForApproval: isForApproval)] + (try indirectChanges(of: change))
    }

    /// The changes of the objects on which the target of a change acts.
    package func indirectChanges(of change: TargetChange) throws -> [TargetChange] {
        let all = ActedTarget.all(of: change, source.policies.workloadKinds)
        // Skip protected targets: the gate denies them, and the controller may not even be allowed to read them.
        return try all.filter { $0.protection(from: change) == nil }.compactMap { acted in
            guard ObjectName.isPossible(acted.target.name) else {
                throw UnavailableTarget(message: ObjectName.problem(with: acted.target.name))
            }
            // A reference to a misspelled kind must not prevent its own repair.
            let live: JSONValue?
            do { live = try source.object(acted.target) } catch is UnavailableTarget where acted.isReleased {
                return nil
            }
            var indirect = acted.change(by: change, live: live)
            // It may be created later, with any labels.
            if live == nil { indirect.unprovenLabels.others = "\(acted.target.title) does not exist" }
            return try source.described(indirect, isForApproval: true)
        }
    }

    private func explainingErrors(about target: ChangeTarget, _ plan: () throws -> [PlannedTarget]) throws
        -> [PlannedTarget]
    {
        do {
            return try plan()
        } catch let problem as ObjectWrite.Problem {
            return [problem.isOutdated ? .outdated(problem.message) : .denied(problem.message)]
        } catch let problem as UnavailableTarget {
            return [.denied("\(target.title): \(problem.message)")]
        } catch let status as Status where status.isMissingRight {
            return [.denied(UnavailableTarget.missingRight(to: target, status))]
        } catch let status as Status where status.hasCode(.forbidden) {
            return [.denied("the API server rejected \(target.title): \(status.message)")]
        }
    }

    private func planJob(_ change: TaskChange, of uid: String) throws -> PlannedTarget {
        guard change.target.kind == .job else {
            return .denied("\(change.target.title) is not a Job; operation Run applies only to Jobs")
        }
        switch try source.dryRun(job: change, of: uid) {
        case .success(let spec): return .job(change, spec)
        case .failure(let rejection): return .denied(rejection.message)
        }
    }

    private func planChange(_ change: TaskChange) throws -> PlannedTarget {
        let (title, live) = (change.target.title, try snapshot(of: change))
        if let cluster = source.cluster {
            if live?.metadata.isBeingDeleted == true { return .waiting("\(title) is being deleted") }
            let protection = ProtectedKinds.reason(
                change.target.kind, labels: live?.metadata.labels ?? [:], namespace: source.task.namespace,
                controllerNamespace: cluster.controllerNamespace)
            if let protection { return .refused(.targetProtected(cause: "\(title): \(protection)")) }
        }
        if change.operation == .delete {
            return live == nil ? missing(change.target) : .planned(change, live: live, after: nil)
        }
        if change.content?["replicas"] != nil, let scaler = try autoscaler(of: change.target) {
            return .denied(
                "HorizontalPodAutoscaler \(scaler) sets the replicas of \(title); change its minReplicas and maxReplicas instead"
            )
        }
        switch try source.dryRun(change, on: live, forcedAs: nil) {
        case .applied(let after, _):
            if let path = change.failedRemoval(from: live?.spec, leaving: after.spec) {
                return .denied("\(title): \(path) is null, but \(TaskChange.removalAdvice)")
            }
            let owners = TakenFields.of(
                fieldsOf: TaskFieldManager.name(of: source.task), before: live?.managedFields,
                after: after.managedFields)
            return .planned(
                change, live: live, after: after.withoutInventedValues(for: change, of: live), owners: owners)
        // The settings of a rolling update would have to go with its type.
        case .rejected(let message)
        where live != nil && message.contains(#/rollingUpdate: (Forbidden|Invalid.*only allowed)/#):
            return .denied(
                "\(message); a task cannot remove this field, so use a direct write, or keep the type and set maxSurge: 0 and maxUnavailable: 100% (Deployment) or a partition (StatefulSet)"
            )
        case .rejected(let message):
            // The usual cause is a misspelled name.
            return .denied(live == nil ? "\(title) does not exist, and cannot be created: \(message)" : message)
        case .outdated: return .waiting("\(title) changed while it was read")
        case .conflict(let conflict): return .waiting(conflict.message(target: title))
        }
    }

    /// The autoscaler that would overwrite the replicas of a target; nil if there is none.
    private func autoscaler(of target: ChangeTarget) throws -> String? {
        try source.autoscalers().first { scaler in
            let scaled = source.policies.workloadKinds.scaling(by: scaler)?.target
            return scaled?.kind == target.kind && scaled?.name == target.name
        }?[path: "metadata", "name"]?.stringValue
    }
}
