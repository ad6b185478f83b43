import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Reads the workloads of one namespace for one pass over its leases, which share the lists.
///
/// It asks the API server, because the cache has neither the UIDs of owners nor pods without GPUs.
actor LeaseReader {
    /// After this many lists by labels, one of the whole namespace costs less.
    private static let mostNarrowLists: Int = 6
    private static let listableKinds: Set<String> = ["Deployment.apps", "StatefulSet.apps", "Job.batch"]
    private static let job: (String, String) = ("Job", "batch/v1")
    /// The kinds between a workload and its pods.
    private static let owners: [String: [(kind: String, apiVersion: String)]] = [
        "Deployment": [("ReplicaSet", "apps/v1")], "Rollout": [("ReplicaSet", "apps/v1")], "CronJob": [job],
        "JobSet": [job],
        "MPIJob": [job], "TrainJob": [("JobSet", "jobset.x-k8s.io/v1alpha2"), job],
        "RayJob": [("RayCluster", "ray.io/v1"), job],
        "LeaderWorkerSet": [("StatefulSet", "apps/v1")],
    ]

    /// Those whose changes Interlock writes, as they were before any workload was read.
    nonisolated let openTasks: [AgentTask]
    private let context: ControllerContext
    private let namespace: String
    private let listed: Set<String>
    private var kinds: [[String]: Task<ResourceKind?, any Error>] = [:]
    private var queuedKind: Task<ResourceKind?, any Error>?
    private var allClaims: Task<[JSONValue], any Error>?
    private var lists: [ResourceKind: [String?: Task<[JSONValue], any Error>]] = [:]

    /// - Parameter routine: leases that are read only to notice a takeover. Many of one kind share a list.
    init(_ context: ControllerContext, in namespace: String, routine: [WorkloadLease] = []) {
        (self.context, self.namespace) = (context, namespace)
        openTasks = context.cluster.tasks.store.objects(in: namespace).filter { !$0.hasEnded }.compactMap(\.value)
            .filter { !$0.spec.changes.isEmpty }
        let groups = Dictionary(grouping: routine.filter { Self.listableKinds.contains($0.kind.rawValue) }, by: \.kind)
        listed = Set(groups.values.filter { $0.count > Self.mostNarrowLists }.joined().map(\.orderKey))
    }

    /// Nil if its kind is gone.
    func reference(to lease: WorkloadLease) async throws -> ResourceReference? {
        try await kind(lease.kind.name, in: lease.apiVersion).map {
            ResourceReference(kind: $0, key: ObjectKey(namespace: namespace, name: lease.name))
        }
    }

    /// Nil unless the lease is that of an autoscaler. People keep the workload, also if only its autoscaler has a lease.
    nonisolated func workload(scaledBy scaler: JSONValue, _ lease: WorkloadLease) async throws -> JSONValue? {
        guard let scaled = lease.lease(scaledBy: scaler) else { return nil }
        do {
            return try await workload(of: scaled)
        } catch let status as Status where status.hasCode(.forbidden, .badRequest) {
            // The end must not depend on a kind that no role opens. Its notice is on the autoscaler, which can be kept too.
            return nil
        }
    }

    /// Nil if it is gone.
    nonisolated func workload(of lease: WorkloadLease) async throws -> JSONValue? {
        guard let reference = try await reference(to: lease) else { return nil }
        // If the list fails or lacks it, the request below gives the answer.
        if listed.contains(lease.orderKey), let all = try? await list(reference.kind),
            let found = all.first(where: { $0[path: "metadata", "name"]?.stringValue == lease.name })
        {
            return found.merging(patch: ["apiVersion": lease.apiVersion.json, "kind": lease.kind.name.json])
        }
        return try await context.account(.ending).ifNeeded { try await context.client.get(reference) }
    }

    func queuedWorkloadKind() async throws -> ResourceKind? {
        queuedKind = queuedKind ?? Task { [context] in try await context.queuedWorkloadKind() }
        return try await queuedKind?.value
    }

    func surroundings(of live: JSONValue, _ lease: WorkloadLease) async throws -> LeaseReading.Surroundings {
        var found = LeaseReading.Surroundings()
        if lease.kind == .pod { found.claims = try await claims() }
        guard ![.pod, .horizontalPodAutoscaler].contains(lease.kind) else { return found }
        // The selector of a job need not cover all pods that it owns.
        let selector: String? = (lease.ending.suspends ? nil : live[path: "spec", "selector", "matchLabels"])?
            .objectValue?.map {
                "\($0.key)=\($0.value.stringValue ?? "")"
            }.joined(separator: ",")
        if lease.ending.isCreated != true { found.disruptionBudgets = try await list(.podDisruptionBudget) }
        // A disruption budget also counts the pods of other workloads.
        found.pods = try await list(.pod, labelled: found.disruptionBudgets.isEmpty ? selector : nil)
        for owner in Self.owners[lease.kind.name] ?? [] {
            if let kind = try await kind(owner.kind, in: owner.apiVersion) {
                found.owners += try await list(kind, labelled: selector)
            }
        }
        if !lease.ending.suspends {
            found.autoscalers = try await list(.horizontalPodAutoscaler)
        } else if let kind = try await queuedWorkloadKind() {
            found.queued = try await list(kind)
        }
        return found
    }

    /// All pods, and all objects of the kind that such a workload owns directly.
    func possibleOrphans(of lease: WorkloadLease) async throws -> LeaseReading.Surroundings {
        var found = LeaseReading.Surroundings()
        guard ![.pod, .horizontalPodAutoscaler].contains(lease.kind) else { return found }
        let owner = Self.owners[lease.kind.name]?.first
        if let owner, let kind = try await kind(owner.kind, in: owner.apiVersion) {
            found.owners = try await list(kind)
        }
        found.pods = try await list(.pod)
        return found
    }

    /// A pod can own claims that it does not mount, as the driver of Spark does.
    private func claims() async throws -> [JSONValue] {
        allClaims =
            allClaims
            ?? Task { [context, namespace] in
                try await context.account(.ending).ifNeeded {
                    try await context.client.list(.volumeClaim, in: namespace, labelled: nil)
                }
            }
        return try await allClaims?.value ?? []
    }

    private func kind(_ name: String, in apiVersion: String) async throws -> ResourceKind? {
        let task =
            kinds[[name, apiVersion]]
            ?? Task { [context] in try await context.client.resourceKind(name, apiVersion: apiVersion) }
        kinds[[name, apiVersion]] = task
        return try await task.value
    }

    private func list(_ kind: ResourceKind, labelled labels: String? = nil) async throws -> [JSONValue] {
        let labels: String? = lists[kind]?[nil] == nil && lists[kind]?.count ?? 0 < Self.mostNarrowLists ? labels : nil
        let task =
            lists[kind]?[labels]
            ?? Task { [context, namespace] in try await context.client.list(kind, in: namespace, labelled: labels) }
        lists[kind, default: [:]][labels] = task
        do { return try await task.value } catch let status as Status where status.hasCode(.notFound) { return [] }
    }
}
