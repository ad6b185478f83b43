import InterlockAPI
import JSON
import KubeCore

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

/// A Service whose last ready pods stop.
struct EmptiedService: Sendable, Hashable {
    /// What happens to the workload of those pods.
    enum Extent: Sendable {
        /// All its pods stop, and nothing replaces them.
        case stop
        /// All its pods stop before new ones are ready.
        case restart
        /// It keeps ready pods, which the Service does not select.
        case part
    }

    let name: String
    let uid: String
    let spec: JSONValue?
    let extent: Extent
    var isCertain: Bool = true
    /// Whether it also selects another workload, which has no ready pod, or may have selected one that is gone.
    var isShared: Bool
    /// The last time that its selector can have changed; nil if that is unknown.
    let pointedAt: Timestamp?
    let routes: [ServiceRoute]
    /// When it and the workload that stops were created; nil if that is unknown.
    let createdAt: Timestamp?
    let workloadCreatedAt: Timestamp?

    func isRouted(since start: Timestamp?) -> Bool { routes.contains { $0.mayHaveChanged(since: start) } }

    /// Whether it can have had other pods at that time, so that a return to the state of then would be a new outage.
    func hasComeToDepend(since start: Timestamp?) -> Bool {
        guard !isShared, let start, let pointedAt else { return true }
        // The label that it selects can have moved from one pod of the workload to another.
        return start < pointedAt || (extent == .part && workloadCreatedAt.map { start <= $0 } != true)
    }
}

/// A workload, an autoscaler or a route beside the target. One that an operator or a CronJob has made stands for its owner.
struct RelatedObject: Sendable, Hashable {
    let id: WorkloadID
    let uid: String
    /// Nil for an owner, which is not read.
    let object: JSONValue?

    init(_ object: JSONValue, of kind: TargetKind) {
        let owner: WorkloadID? = WorkloadState(of: object).controller
        id = owner ?? WorkloadID(kind, PodView(object).name)
        uid = (owner == nil ? PodView(object).uid : PodView(object).controller?.uid) ?? ""
        self.object = owner == nil ? object : nil
    }
}

/// A workload with ready pods behind a Service, or a route in front of it.
struct ServicePeer: Sendable, Hashable {
    let related: RelatedObject
    /// Whether it has been connected since the Service was created. Otherwise, somebody may have added it because the Service exists.
    var isOriginal: Bool

    var isRoute: Bool { ServiceRoute.kinds.contains(related.id.kind) }
}

struct FoundEffect: Sendable, Hashable {
    let effect: PlannedEffect
    /// Whether it only ends the target's own work, which its creator may do. Other effects reach beyond the target.
    var isOwnWork: Bool = false
    /// For an effect on another workload: the beginning of its text, which names that workload.
    var cause: String = ""
    /// For a ConfigMap: the workloads that use it, such as `Deployment web`.
    var users: [String] = []
    /// Whether it stops workloads that are no part of the target, which not even a grant allows.
    var reachesOthers: Bool = false
    /// For a CronJob: the Jobs that were started by hand and go with it, if their creator could also delete them one by one.
    var jobUIDs: [String] = []
    var service: EmptiedService?
    /// For a ConfigMap: those of `users` whose templates name it, or the workload that a reloader restarts.
    var readers: [RelatedObject] = []
    /// For a Service: those that lose its traffic. Its creator may take that away only if nobody else needs it.
    var peers: [ServicePeer] = []

    /// Whether whoever has added replicas may cause it by taking them back. That assumes that the earlier replicas still work,
    /// but a StatefulSet removes its highest ordinals even if they are its only ready pods.
    func isLossOfAdded(by change: TargetChange) -> Bool {
        isOwnWork && (effect.isOutage != true || change.after?["replicas"].podCount ?? 0 == 0)
    }
}
