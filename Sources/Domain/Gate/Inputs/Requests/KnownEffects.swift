import InterlockAPI
import JSON

/// The result of an earlier search for the effects of a change.
struct KnownEffects: Sendable, Hashable {
    var found: [FoundEffect]
    var isCleanup: Bool
    /// Whether other policies would have read more objects, and may have found more.
    var isPartial: Bool
    var repair: Repair?
}

/// The changes that the action `Repair` covers.
enum Repair: String, Sendable {
    /// Selects other nodes for a workload that has no ready pod.
    case move
    /// Creates a Job from the unchanged template of its CronJob.
    case run
    /// Returns from a template that has no ready pod to the last one that had.
    case revision
}

struct FoundEffect: Sendable, Hashable {
    let effect: PlannedEffect
    /// Whether it only ends the target's own work, which its creator may do. Other effects reach beyond the target.
    var isOwnWork: Bool = false
    /// For an effect on another workload: the beginning of its text, which names that workload.
    var cause: String = ""
    /// The workloads that use a ConfigMap, or the Service of a workload, such as `Deployment web`.
    var users: [String] = []
    /// Whether it stops workloads that are no part of the target, which not even a grant allows.
    var reachesOthers: Bool = false
    /// The other objects that suffer, if their creator could also delete them: the Jobs that were started by hand and go with
    /// their CronJob, or a Service that loses its last pods.
    var neighborUIDs: [String] = []

    /// Whether whoever has added replicas may cause it by taking them back. That assumes that the earlier replicas still work,
    /// but a StatefulSet removes its highest ordinals even if they are its only ready pods.
    func isLossOfAdded(by change: TargetChange) -> Bool {
        isOwnWork && (effect.isOutage != true || change.after?["replicas"].podCount ?? 0 == 0)
    }
}
