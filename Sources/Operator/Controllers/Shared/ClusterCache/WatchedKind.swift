import Gate
import InterlockAPI

/// A kind that `WorkloadWatcher` follows, with everything that the records of its objects depend on.
struct WatchedKind: Sendable, Hashable {
    static let nodePool: TargetKind = TargetKind(group: "karpenter.sh", name: "NodePool")
    private static let priorityClass: TargetKind = TargetKind(group: "scheduling.k8s.io", name: "PriorityClass")
    /// Users write owner references, and each kind among them takes a watch.
    private static let mostOwnerKinds: Int = 32
    private static let linkingKinds: Set<String> = [
        "ReplicaSet.apps", "Deployment.apps", "StatefulSet.apps", "Job.batch", "RayCluster.ray.io",
        "JobSet.jobset.x-k8s.io", "LeaderWorkerSet.leaderworkerset.x-k8s.io", "Revision.serving.knative.dev",
        "Configuration.serving.knative.dev", "Service.serving.knative.dev",
    ]

    let kind: TargetKind
    let role: WorkloadRole
    /// The versions to try, in order.
    let apiVersions: [String]
    private var definition: WorkloadKind?
    private var problem: String?
    /// The labels that policies select by.
    private(set) var labels: Set<String> = []

    /// Whether its objects stand between pods and their workloads, which would otherwise count twice. The controller's
    /// role covers these kinds.
    var linksPods: Bool { Self.linkingKinds.contains("\(kind.name).\(kind.group)") }

    /// Whether totals are right even if the controller may not read it. Pods can name any kind as their owner, which then
    /// counts as a top owner. Other autoscalers, such as KEDA's, act through a HorizontalPodAutoscaler.
    var mayBeForbidden: Bool {
        (role == .owners && !linksPods) || (role == .autoscalers && kind != .horizontalPodAutoscaler)
    }

    /// The kinds that the policies need, and those that are needed in every cluster.
    static func all(of policies: PolicySet) -> [TargetKind: WatchedKind] {
        var all: [TargetKind: WatchedKind] = [:]
        for kind in policies.countedKinds.keys { all[kind] = WatchedKind(defined: kind, by: policies) }
        all[.pod] = WatchedKind(kind: .pod, role: .pods, apiVersions: ["v1"], labels: policies.selectedLabels)
        all[.node] = WatchedKind(kind: .node, role: .nodes, apiVersions: ["v1"])
        all[nodePool] = WatchedKind(kind: nodePool, role: .nodePools, apiVersions: ["karpenter.sh/v1"])
        all[priorityClass] = WatchedKind(
            kind: priorityClass, role: .priorityClasses, apiVersions: ["scheduling.k8s.io/v1"])
        return all
    }

    /// Adds the kinds that the objects of the cluster have made necessary.
    ///
    /// - Parameter raised: the kinds of the workloads that admitted changes have scaled up.
    static func add(
        to all: inout [TargetKind: WatchedKind], raised: Set<TargetKind>, of workloads: ClusterWorkloads,
        _ policies: PolicySet
    ) {
        for kind in raised where all[kind] == nil { all[kind] = WatchedKind(defined: kind, by: policies) }
        for kind in workloads.hasQueuedWork ? Queues.kinds : [] {
            all[kind] = WatchedKind(kind: kind, role: .queues, apiVersions: versions(of: kind, first: "v1beta2"))
        }
        // The API server does not validate the group in an owner reference.
        // Well-known kinds come first, so that invented ones cannot displace them.
        let owners = workloads.ownerKinds.filter { all[$0] == nil && $0.group.isPathSegment }.sorted {
            (policies.workloadKinds[$0] == nil ? 1 : 0, $0.rawValue) < (
                policies.workloadKinds[$1] == nil ? 1 : 0, $1.rawValue
            )
        }
        for kind in owners.prefix(mostOwnerKinds) {
            all[kind] = WatchedKind(
                kind: kind, role: .owners, apiVersions: versions(of: kind, first: "v1"), labels: policies.selectedLabels
            )
        }
    }

    /// An older operator may serve only another version, whose objects must count, too.
    fileprivate static func versions(of kind: TargetKind, first: String) -> [String] {
        let others = kind.group.contains(".") ? ["v1", "v1beta2", "v1beta1", "v1alpha2", "v1alpha1"] : []
        return ([first] + others.filter { $0 != first }).map { kind.group.isEmpty ? $0 : "\(kind.group)/\($0)" }
    }
}

extension WatchedKind {
    /// Nil for a kind whose objects are not listed.
    fileprivate init?(defined kind: TargetKind, by policies: PolicySet) {
        let kinds = policies.workloadKinds
        guard let definition = kinds[kind], let listed = definition.listedVersion else { return nil }
        let isAutoscaler = kinds.autoscalerKinds.contains(kind)
        let version = String(listed.split(separator: "/").last ?? "")
        self.init(
            kind: kind, role: isAutoscaler ? .autoscalers : .workloads,
            apiVersions: isAutoscaler ? [listed] : Self.versions(of: kind, first: version),
            definition: definition.definition, problem: kinds.problem(with: kind), labels: policies.selectedLabels)
    }
}
