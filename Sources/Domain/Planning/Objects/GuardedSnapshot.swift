import Gate
import InterlockAPI
import JSON
import KubeCore

/// What tasks need to know about a pool or an AgentConfig.
package struct GuardedSnapshot: Sendable, Hashable {
    package var metadata: ObjectMeta
    package var spec: JSONValue
    package var specDigest: String
    package var admittedDigest: String?
    package var baseDigest: String?
    /// See `AdmittedStatus`.
    package var withoutLeases: JSONValue?
    package var plannedSpec: JSONValue
    package var isScaledDown: Bool
    package var observedGeneration: Int
    package var ready: Condition?
    package var scaling: [ScaleRecord]
    package var unapproved: [UnapprovedStep] = []
    package var nodes: Int?
    package var machines: [MachineGroup] = []
    /// Whether a pool is not Ready only because nodes that it is removing still exist.
    package var isDraining = false
    /// Whether the removal of such a node is blocked.
    var hasBlockedNodes = false
    /// Messages about parts of the spec that this version does not support.
    package var unavailable: [String]
    /// For other kinds than Interlock's own.
    package var managedFields: JSONValue?
    package var state: WorkloadState = WorkloadState()

    package init<Resource: PlannedResource>(_ resource: Resource) {
        metadata = resource.metadata
        spec = resource.spec.json
        specDigest = SpecDigest.of(resource.spec)
        admittedDigest = resource.status.admittedDigest
        baseDigest = resource.status.baseDigest
        withoutLeases = resource.status.withoutLeases?.json
        plannedSpec = resource.status.plannedSpec(of: resource.spec).json
        isScaledDown = resource.status.isScaledDown
        observedGeneration = resource.status.observedGeneration
        ready = resource.status.conditions[ConditionType.ready]
        scaling = resource.status.scaling
        unapproved = resource.status.unapproved
        nodes = resource.status.nodes
        machines = resource.status.machines
        isDraining = ready?.reason == ConditionReason.draining && resource.status.isRemovingNodes
        hasBlockedNodes = resource.status.conditions[ConditionType.nodesHeld] != nil
        unavailable = resource.unavailableParts
    }

    package init(_ kind: TargetKind, json: JSONValue) throws(DecodingFailure) {
        switch kind {
        case .gpuNodePool: self.init(try GPUNodePool(json: json))
        case .agentConfig: self.init(try AgentConfig(json: json))
        default:
            throw DecodingFailure(
                field: "kind", message: "\(kind.rawValue) is not a resource of Interlock in the cluster")
        }
        state.managers = ObjectManagers(of: json)
    }

    /// Whether the object's annotations name this plan of this task.
    package func isMarked(by task: ObjectKey, plan: String) -> Bool {
        metadata.annotations[InterlockKey.task] == task.description && metadata.annotations[InterlockKey.plan] == plan
    }

    /// Whether the object was ever reconciled.
    package var isObserved: Bool { observedGeneration > 0 }

    /// Whether the spec contains a change that is not admitted and that this task did not write.
    func hasPendingEdit(besidesTask task: ObjectKey) -> Bool {
        baseDigest != specDigest && metadata.annotations[InterlockKey.task] != task.description
    }

    /// Whether the whole spec is admitted and in effect. A blocked node removal counts as settled: if the task failed
    /// because of it, the rollback could admit the node again. The same applies to a pool that a budget has closed.
    package var isSettled: Bool {
        let isClosedByBudget = ready?.reason == ConditionReason.closedByBudget
        return isInEffect && (ready?.status == .yes || isClosedByBudget || isDraining && hasBlockedNodes)
    }

    /// Whether nodes are being drained or replaced. The duration depends on the pool's notice, grace period and size.
    package var movesNodes: Bool { isInEffect && (isDraining || ready?.reason == ConditionReason.replacing) }

    /// Whether a change asks for more than the size for which the pool is draining nodes. It must not wait for the task of
    /// that drain, which ends only when the nodes are gone.
    package func isDrainUndone(by change: TaskChange) -> Bool {
        guard isDraining, isInEffect, let size = scaling.first?.to else { return false }
        return change.requestedSize ?? 0 > size
    }

    /// Whether the pool admitted the smaller size of a change, and a larger one has been requested since.
    package func hasOvertaken(_ change: TaskChange, since start: Timestamp?) -> Bool {
        guard let size = change.requestedSize, let start, spec["replicas"]?.integerValue ?? 0 > size else {
            return false
        }
        return scaling.contains { $0.to == size && $0.from > size && $0.at.map { $0 >= start } == true }
    }

    /// Whether only some of an agent's sessions, or none yet, have the newest revision.
    package var isRollingOut: Bool {
        isInEffect && ready.map { AgentRolloutStatus.openReasons.contains($0.reason) } ?? false
    }

    /// Whether the agent's sessions went back to an earlier revision.
    package var isRolledBack: Bool { isInEffect && ready?.reason == ConditionReason.rolledBack }

    private var isInEffect: Bool {
        observedGeneration == metadata.generation && baseDigest == specDigest && !isScaledDown
    }
}

extension TaskChange {
    fileprivate var requestedSize: Int? {
        target.kind == .gpuNodePool ? spec?["replicas"]?.integerValue.map { Int(clamping: $0) } : nil
    }
}
