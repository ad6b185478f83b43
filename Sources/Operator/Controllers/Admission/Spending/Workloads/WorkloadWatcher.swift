import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Providers
import ServiceLifecycle

/// Keeps the `WorkloadCache` up to date, with one watch for each kind that a policy limits.
///
/// It does not use an informer, whose store would keep every object in memory. Without permission to list and watch a
/// kind cluster-wide, it periodically lists the namespaces that policies match.
struct WorkloadWatcher: Sendable {
    static let interval: Duration = .seconds(30)

    let context: ControllerContext
    let sources: any InformerFactory
    let clock: any Clock<Duration>

    private var cache: WorkloadCache { context.cluster.workloads }

    /// Follows the policies and their kinds until the task is cancelled.
    func run() async {
        let (changes, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        context.cluster.policies.onChange { if $0.changesSpec { continuation.yield() } }
        await cancelWhenGracefulShutdown {
            // Wait for the namespace cache. Otherwise listing namespace by namespace would miss some.
            guard await context.cluster.namespaces.waitUntilSynced() else { return }
            var running: [CountedKind: Task<Void, Never>] = [:]
            var reminder: Task<Void, any Error>?
            for await _ in changes {
                let wanted = CountedKind.all(of: context.cluster.policySetNow)
                let isSettling = context.cluster.settlingPolicies(at: context.now()) != nil
                for (kind, task) in running where !wanted.contains(kind) {
                    // A deleted policy still counts its workloads until its settling time has passed.
                    if isSettling, !wanted.contains(where: { $0.kind == kind.kind }) {
                        reminder?.cancel()
                        reminder = Task {
                            try await clock.sleep(for: Self.interval)
                            continuation.yield()
                        }
                        continue
                    }
                    task.cancel()
                    await task.value
                    running[kind] = nil
                    cache.replace(kind.kind, by: nil)
                }
                for kind in wanted where running[kind] == nil { running[kind] = Task { await follow(kind) } }
            }
            reminder?.cancel()
            for task in running.values { task.cancel() }
            for task in running.values { await task.value }
        }
    }

    /// For a preview: reads each kind once, and leaves out what its user may not read.
    ///
    /// - Parameter namespace: the only one to try if the user may not read all; nil for each that a policy matches.
    /// - Returns: the kinds that were not read completely.
    func readOnce(within namespace: String?) async throws -> [TargetKind] {
        var incomplete: [TargetKind] = []
        for kind in CountedKind.all(of: context.cluster.policySetNow) {
            let matched = namespaces(of: kind)
            let tried = matched.filter { namespace == nil || $0 == namespace }
            var (listing, _) = try await list(kind, WorkloadReader.Memory(), orIn: tried)
            if !listing.problems.isEmpty || (listing.isOfSingleNamespaces && tried != matched) {
                incomplete.append(kind.kind)
            }
            listing.problems = [:]
            cache.replace(kind.kind, by: listing)
        }
        return incomplete
    }

    private func follow(_ kind: CountedKind) async {
        var backoff = Duration.seconds(1)
        while !Task.isCancelled {
            let start = context.now()
            var (isListed, delay) = (false, Self.interval)
            do {
                let memory = WorkloadReader.Memory()
                let (listing, version) = try await list(kind, memory, orIn: namespaces(of: kind))
                cache.replace(kind.kind, by: listing)
                isListed = true
                if let version { try await watch(kind, since: version, memory) }
            } catch {
                if Task.isCancelled { return }
                if !isListed { report(error, of: kind) }
                // A watch ends like this when the API server restarts, or if the role allows only lists.
                backoff = context.now() - start > Self.interval * 10 ? .seconds(1) : min(backoff * 2, Self.interval)
                delay = backoff
            }
            do { try await clock.sleep(for: delay) } catch { return }
        }
    }

    private func report(_ error: any Error, of kind: CountedKind) {
        context.logger.warning(
            "workloads cannot be listed", metadata: ["kind": "\(kind.kind.rawValue)", "error": "\(error)"])
        var listing = WorkloadCache.Listing()
        listing.problems[""] = "the API server cannot list them at the moment"
        cache.replace(kind.kind, by: listing)
    }

    private func namespaces(of kind: CountedKind) -> [String] {
        let policies = context.cluster.policySetNow.countedKinds[kind.kind] ?? []
        return context.cluster.namespaces.store.objects.filter { namespace in
            policies.contains { $0.covers(namespace: namespace.key.name, labels: namespace.namespaceLabels) }
        }.map(\.key.name).sorted()
    }

    /// - Returns: with the version of the list, if it is one of the whole cluster.
    private func list(
        _ kind: CountedKind, _ memory: WorkloadReader.Memory, orIn namespaces: @autoclosure () -> [String]
    )
        async throws -> (WorkloadCache.Listing, version: (ResourceKind, String)?)
    {
        var listing = WorkloadCache.Listing()
        guard let resource = try await resource(of: kind) else { return (listing, nil) }
        func add(_ namespace: String) async throws -> String {
            let source = try sources.source(of: resource, in: namespace)
            var page: ObjectPage?
            repeat {
                page = try await source.page(after: page?.continueToken)
                for item in page?.items ?? [] {
                    listing.set(try await summary(of: item, kind, memory), for: Self.key(of: item))
                }
            } while page?.continueToken?.isEmpty == false
            return page?.resourceVersion ?? ""
        }
        do {
            let version = try await add("")
            return (listing, (resource, version))
        } catch  where Self.isForbidden(error) {
            listing.isOfSingleNamespaces = true
            for namespace in namespaces() {
                do { _ = try await add(namespace) } catch  where Self.isForbidden(error) {
                    listing.problems[namespace] =
                        "the controller needs permission to list and watch \(resource.qualifiedPlural)"
                }
            }
            return (listing, nil)
        }
    }

    /// Nil if the kind is not installed. An older operator may serve only another version, whose objects must count, too.
    private func resource(of kind: CountedKind) async throws -> ResourceKind? {
        let others = kind.kind.group.contains(".") ? ["v1", "v1beta2", "v1beta1", "v1alpha2", "v1alpha1"] : []
        for version in [kind.apiVersion] + others.map({ "\(kind.kind.group)/\($0)" }).filter({ $0 != kind.apiVersion })
        {
            if let found = try await context.client.resourceKind(kind.kind.name, apiVersion: version) { return found }
        }
        return nil
    }

    /// Ends only with an error.
    private func watch(_ kind: CountedKind, since list: (ResourceKind, String), _ memory: WorkloadReader.Memory)
        async throws
    {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await apply(try sources.source(of: list.0, in: ""), since: list.1, kind, memory) }
            group.addTask { try await completeAtIntervals(kind, list.0, memory) }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func apply(
        _ source: some ObjectSource, since start: String, _ kind: CountedKind, _ memory: WorkloadReader.Memory
    )
        async throws
    {
        var version = start
        while true {
            for try await event in try await source.events(since: version) {
                switch event {
                case .applied(let object):
                    cache.set(try await summary(of: object, kind, memory), for: Self.key(of: object), of: kind.kind)
                    version = object.string(at: "metadata", "resourceVersion") ?? version
                case .deleted(let object):
                    cache.set(nil, for: Self.key(of: object), of: kind.kind)
                    version = object.string(at: "metadata", "resourceVersion") ?? version
                case .bookmark(let seen, _): version = seen
                case .failed(let status): throw status
                }
            }
            // Avoid a busy loop against a server that closes every watch immediately.
            try await clock.sleep(for: .milliseconds(100))
        }
    }

    /// Periodically retries workloads with a missing claim or runtime, because creating those causes no event on the
    /// workload.
    private func completeAtIntervals(_ kind: CountedKind, _ resource: ResourceKind, _ memory: WorkloadReader.Memory)
        async throws
    {
        while true {
            try await clock.sleep(for: Self.interval)
            memory.forget()
            for key in cache.incomplete(of: kind.kind).shuffled().prefix(20) {
                let reader = WorkloadReader(context, in: key.namespace)
                guard let object = try await reader.readable(ResourceReference(kind: resource, key: key)) else {
                    continue
                }
                cache.set(
                    try await summary(of: PackedJSON(object), kind, memory), for: key, of: kind.kind, isNew: false)
            }
        }
    }

    private func summary(of packed: PackedJSON, _ kind: CountedKind, _ memory: WorkloadReader.Memory) async throws
        -> WorkloadCache.Summary?
    {
        if kind.kind == .horizontalPodAutoscaler {
            let scaler = packed.value.merging(patch: [
                "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind.name),
            ])
            return context.cluster.policySetNow.workloadKinds.scaling(by: scaler).map {
                .autoscaler(of: $0.target.kind, name: $0.target.name, replicas: $0.replicas)
            }
        }
        // Most pods are filtered out here, before they are decoded.
        let owner = WorkloadState.owner(in: packed["metadata"]?["ownerReferences"]?.value)
        let countsThroughOwner = kind.countedOwners.allSatisfy { owners in
            owners.contains(owner) { packed.string(at: "metadata", "labels", $0) != nil }
        }
        guard !countsThroughOwner, packed.string(at: "metadata", "deletionTimestamp") == nil
        else {
            return nil
        }
        var object = packed.value
        (object["apiVersion"], object["kind"]) = (.string(kind.apiVersion), .string(kind.kind.name))
        // Drop the node name, so that identical pods on different nodes share one description.
        object["spec"]?["nodeName"] = nil
        let namespace = Self.key(of: packed).namespace
        let reader = WorkloadReader(context, in: namespace, remembering: memory)
        let change = try await reader.withDependencies(TargetChange(unchanged: object))
        guard var group = ExistingWorkloads(change, in: namespace, selectedBy: kind.labels, reader.kinds) else {
            return nil
        }
        group.names = []
        return .workload(group)
    }

    private static func key(of object: PackedJSON) -> ObjectKey {
        ObjectKey(
            namespace: object.string(at: "metadata", "namespace") ?? "",
            name: object.string(at: "metadata", "name") ?? "")
    }

    private static func isForbidden(_ error: any Error) -> Bool {
        (error as? Status ?? (error as? APIError)?.status)?.hasCode(.forbidden) == true
    }
}

/// A kind to follow, with everything that the summaries of its objects depend on.
private struct CountedKind: Sendable, Hashable {
    let kind: TargetKind
    let apiVersion: String
    let definition: WorkloadKind?
    let problem: String?
    let countedOwners: Set<CountedOwners>
    let labels: Set<String>

    static func all(of policies: PolicySet) -> Set<CountedKind> {
        let kinds = policies.workloadKinds
        return Set(
            policies.countedKinds.keys.map { kind in
                CountedKind(
                    kind: kind,
                    apiVersion: kinds[kind]?.listedVersion ?? ResourceKind.horizontalPodAutoscaler.apiVersion,
                    definition: kinds[kind]?.definition, problem: kinds.problem(with: kind),
                    countedOwners: policies.countedOwners(of: kind), labels: policies.selectedLabels)
            })
    }
}
