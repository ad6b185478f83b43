import InterlockAPI
import KubeCore

extension CountedWorkload {
    init(_ change: TargetChange, in namespace: String) {
        self.init()
        self.namespace = namespace
        kind = change.kind
        apiVersion = change.apiVersion ?? ""
        name = change.target
        labels = change.labels
    }

    var id: WorkloadID { WorkloadID(kind, name) }

    /// The pool that the task of a Job names.
    var namedPool: ObjectKey? {
        guard kind == .job, let name = pool?.split(separator: "/").last else { return nil }
        return ObjectKey(namespace: namespace, name: String(name))
    }

    /// The Job of a task has another name than its change's target.
    public func isTarget(of other: TargetChange, in request: ChangeRequest) -> Bool {
        guard namespace == request.namespace, kind == other.kind, endedAt == nil else { return false }
        return other.operation == .run ? taskUID == request.uid && change == other.name : name == other.target
    }

    mutating func set(_ size: WorkloadSize) {
        gpus = size.gpusOutside
        hourly = size.hourly
        pool = size.pool?.description
        gpusOnPool = size.pool == nil ? nil : size.gpusOnPool
        unknownGPUs = size.unknownOutside
        unknownPrice = size.unknownPrice
    }

    var amount: WorkloadAmount { WorkloadAmount(gpus: gpus, hourly: hourly) }

    /// The size that the workload shows. One that is about to leave its queue shows none yet.
    func shown(by seen: NamespaceSums.Workload?) -> WorkloadAmount? {
        seen?.isWaiting == true && isWaiting != true ? nil : seen?.estimate ?? (gpus == 0 ? seen?.pods : nil)
    }

    /// The part of the admitted size that the workload does not show yet.
    func reservation(beyond seen: NamespaceSums.Workload?) -> WorkloadShare {
        let traits = WorkloadShare.Traits(
            kinds: [kind], labels: labels, agent: agent, task: task, time: until.map(WorkloadTime.until) ?? .lasting,
            queue: labels[Queues.label], isWaiting: isWaiting == true)
        return WorkloadShare(
            traits: traits, whole: amount.beyond(shown(by: seen)?.atMost(seen?.whole) ?? .zero),
            unknown: UnknownAmount(gpus: unknownGPUs, price: unknownPrice).about(title))
    }

    /// `Deployment shop/web`.
    public var title: String { "\(kind.name) \(namespace)/\(name)" }
}
