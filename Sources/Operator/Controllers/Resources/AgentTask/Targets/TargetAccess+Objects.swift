import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Providers

extension TargetAccess {
    /// Finds out what a change of another kind than Interlock's own would do.
    ///
    /// - Parameter request: who asks, without the change.
    /// - Returns: the change, and then those of the objects that it acts on.
    func planObject(_ change: TaskChange, for request: ChangeRequest) async throws -> [PlannedTarget] {
        let policies = context.cluster.policySetNow
        if let refused = refusal(of: change.target, for: request, by: policies) { return [refused] }
        do {
            let planned =
                change.operation == .run ? try await planJob(change, of: request.uid) : try await planChange(change)
            guard case .planned(let direct, let admitted, let denials) = planned else { return [planned] }
            for acted in ActedTarget.all(of: direct) {
                if let denial = acted.protection(from: direct) { return [.denied(denial)] }
                let context = "\(change.target.title) acts on \(acted.target.title), and "
                if let refused = refusal(of: acted.target, for: request, by: policies, after: context) {
                    return [refused]
                }
            }
            return [.planned(try await described(direct), admitted, denials: denials)]
                + (try await indirectChanges(of: direct)).map(PlannedTarget.indirect)
        } catch let problem as UnavailableTarget {
            return [.denied("\(change.target.title): \(problem.message)")]
        } catch let status as Status where status.hasCode(.forbidden) {
            return [.denied(Self.missingRight(to: change.target, status))]
        }
    }

    /// Nil if a policy allows tasks to change the kind. A denial is final, so the task waits while a deleted policy is
    /// settling.
    private func refusal(
        of target: ChangeTarget, for request: ChangeRequest, by policies: PolicySet, after beginning: String = ""
    ) -> PlannedTarget? {
        guard let denial = policies.denial(of: target, for: request) else { return nil }
        if let settling = context.cluster.deletedPolicies.settling(beside: policies, at: context.now()),
            !settling.isContentKnown || settling.policies.denial(of: target, for: request) == nil
        {
            return .waiting(settling.message())
        }
        return .denied(beginning + denial)
    }

    var workloads: WorkloadReader { WorkloadReader(context, in: task.namespace) }

    /// The change with all that the gate needs to know besides its content.
    ///
    /// - Parameter isForApproval: false if nobody will approve the digest of the plan.
    func described(_ change: TargetChange, isForApproval: Bool = true) async throws -> TargetChange {
        var change = try await workloads.described(change, isForApproval: isForApproval)
        if context.cluster.policySetNow.mayBeUndo(change) { change.state.isUndo = try await workloads.isUndo(change) }
        return change
    }

    /// The changes of the objects on which the target of a change acts.
    func indirectChanges(of change: TargetChange) async throws -> [TargetChange] {
        var changes: [TargetChange] = []
        // Skip protected targets: the gate denies them, and the controller may not even be allowed to read them.
        for acted in ActedTarget.all(of: change) where acted.protection(from: change) == nil {
            guard ObjectName.isPossible(acted.target.name) else {
                throw UnavailableTarget(message: ObjectName.problem(with: acted.target.name))
            }
            let live = try await context.client.get(try await reference(to: acted.target))
            var indirect = acted.change(by: change, live: live)
            // It may be created later, with any labels.
            if live == nil { indirect.unprovenLabels.others = "\(acted.target.title) does not exist" }
            changes.append(try await workloads.described(indirect))
        }
        return changes
    }

    private func planChange(_ change: TaskChange) async throws -> PlannedTarget {
        let title = change.target.title
        let live = try await live(change.target, fields: change.content)
        if let live, live.metadata.isBeingDeleted { return .waiting("\(title) is being deleted") }
        let protection = ProtectedKinds.reason(
            change.target.kind, labels: live?.metadata.labels ?? [:], namespace: task.namespace,
            controllerNamespace: context.cluster.signerFilesNow.namespace)
        if let protection { return .denied("\(title): \(protection)") }
        if change.operation == .delete {
            return live == nil ? .denied(missing(change.target)) : .planned(change, live: live, after: nil)
        }
        if change.content?["replicas"] != nil, let scaler = try await autoscaler(of: change.target) {
            return .denied(
                """
                HorizontalPodAutoscaler \(scaler) sets the replicas of \(title); change its minReplicas and maxReplicas \
                instead
                """)
        }
        switch try await dryRun(change, on: live, plan: nil) {
        case .applied(let after, _):
            let owners = TakenFields.of(
                fieldsOf: TaskFieldManager.name(of: task), before: live?.managedFields, after: after.managedFields)
            return .planned(
                change, live: live, after: live == nil ? after.withoutInventedValues(change.target.kind) : after,
                owners: owners)
        case .rejected(let message):
            // The usual cause is a misspelled name.
            return .denied(
                live == nil && change.operation == .apply
                    ? "\(title) does not exist, and cannot be created: \(message)" : message)
        case .outdated: return .waiting("\(title) changed while it was read")
        case .conflict(let conflict): return .waiting(conflict.message(target: title))
        }
    }

    /// The autoscaler that would overwrite the replicas of a target; nil if there is none.
    private func autoscaler(of target: ChangeTarget) async throws -> String? {
        let scalers: [JSONValue]
        do {
            scalers = try await context.client.list(.horizontalPodAutoscaler, in: task.namespace, labelled: nil)
        } catch let status as Status where status.hasCode(.notFound) {
            return nil
        }
        return scalers.first { scaler in
            let scaled = scaler[path: "spec", "scaleTargetRef"]
            let group = ChangeTarget(apiVersion: scaled?["apiVersion"]?.stringValue ?? "v1", kind: "", name: "").kind
                .group
            return scaled?["kind"]?.stringValue == target.kind.name && group == target.kind.group
                && scaled?["name"]?.stringValue == target.name
        }?[path: "metadata", "name"]?.stringValue
    }
}
