import Gate
import InterlockAPI
import KubeCore
import Planning

/// The fields of a status about the admitted spec and the plan that waits.
protocol GuardedStatus: AdmittedStatus, EmergencyStatus {
    var observedGeneration: Int { get set }
    /// The effective spec.
    var admitted: Admitted? { get set }
    var admittedBy: AdmittedBy? { get set }
    var message: String? { get set }
    var needs: String? { get set }
    var plan: PlanStatus? { get set }
    var verdict: VerdictStatus? { get set }
    /// Admits a spec, for the user in `admittedBy`.
    ///
    /// - Parameter uid: the task that wrote it; nil for a direct edit.
    mutating func admit(_ spec: Admitted, broughtBy uid: String?, at now: Timestamp)
}

extension GuardedStatus {
    mutating func admit(_ spec: Admitted, broughtBy uid: String?, at now: Timestamp) { admitted = spec }
}

extension GPUNodePoolStatus: GuardedStatus {}

extension GuardedStatus {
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
