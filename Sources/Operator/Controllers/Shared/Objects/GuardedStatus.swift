import Gate
import InterlockAPI
import KubeCore

/// The fields of a status about the admitted spec and the plan that waits.
protocol GuardedStatus: SchemaObject, EmergencyStatus {
    associatedtype Admitted: SchemaObject
    var observedGeneration: Int { get set }
    /// The effective spec.
    var admitted: Admitted? { get set }
    var admittedBy: AdmittedBy? { get set }
    var message: String? { get set }
    var needs: String? { get set }
    var plan: PlanStatus? { get set }
    var verdict: VerdictStatus? { get set }
    /// The admitted spec without leases and scale-downs.
    var admittedBase: Admitted? { get }
    /// The admitted spec with scale-downs and without leases; plans begin with it.
    var withoutLeases: Admitted? { get }
    /// Whether Interlock scaled the object down. The next admission ends that.
    var isScaledDown: Bool { get }
    /// What takes effect at once if `spec` is admitted, as plans show it.
    func plannedSpec(of spec: Admitted) -> Admitted
    /// Admits a spec, for the user in `admittedBy`.
    ///
    /// - Parameter uid: the task that wrote it; nil for a direct edit.
    mutating func admit(_ spec: Admitted, broughtBy uid: String?, at now: Timestamp)
    /// Recently admitted numbers of nodes; empty for objects without nodes.
    var scaling: [ScaleRecord] { get }
    /// Sizes before recent changes that nobody approved; empty for objects without nodes.
    var unapproved: [UnapprovedStep] { get }
    /// How many nodes exist; nil if unknown or for objects without nodes.
    var nodes: Int? { get }
    /// The same nodes by their type and place.
    var machines: [MachineGroup] { get }
    /// Whether nodes that are being removed still exist.
    var isRemovingNodes: Bool { get }
}

extension GuardedStatus {
    var scaling: [ScaleRecord] { [] }
    var unapproved: [UnapprovedStep] { [] }
    var nodes: Int? { nil }
    var machines: [MachineGroup] { [] }
    var isRemovingNodes: Bool { false }
    var admittedBase: Admitted? { admitted }
    var withoutLeases: Admitted? { admitted }
    var isScaledDown: Bool { false }
    func plannedSpec(of spec: Admitted) -> Admitted { spec }
    mutating func admit(_ spec: Admitted, broughtBy uid: String?, at now: Timestamp) { admitted = spec }
}

extension GPUNodePoolStatus: GuardedStatus {
    var isScaledDown: Bool { !lastingScaleDowns.isEmpty }
}

extension GuardedStatus {
    var admittedDigest: String? { admitted.map(SpecDigest.of) }
    var baseDigest: String? { admittedBase.map(SpecDigest.of) }

    /// Removes the plan. The approvals already seen are kept, so that none of them is extended or counts twice.
    mutating func withdrawPlan() {
        plan = nil
        verdict = nil
        needs = nil
        approvals?.needed = []
        if let seen = approvals, seen.given.isEmpty, seen.used.isEmpty, seen.proof == nil { approvals = nil }
    }

    mutating func set(_ state: ReadyState, generation: Int, at now: Timestamp) {
        message = state.message
        state.set(in: &conditions, generation: generation, at: now)
    }
}
