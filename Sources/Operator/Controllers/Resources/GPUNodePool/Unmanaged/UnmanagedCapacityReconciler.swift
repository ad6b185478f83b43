import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import Synchronization

/// Reports provider objects that provision GPU nodes without a GPUNodePool. Interlock did not admit these nodes, and no
/// budget includes them.
///
/// There is no pool status to report this in, so it becomes a metric and an event on the object: once when it is found,
/// and once when its first node runs.
struct UnmanagedCapacityReconciler: Reconciler {
    static let kinds = MachineProviders.targetKinds
    /// A user may create an object and its pool together, in any order.
    static let patience = Duration.seconds(300)

    let context: ControllerContext
    let cache: ProviderCache?
    let kind: ResourceKind
    let reported: ReportedCapacity

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        guard context.role.contains(.carryingOut) else { return .waitForChange }
        let target = ResourceReference(kind: kind, key: key)
        guard let capacity = cache, let object = capacity.cached(target),
            object[path: "metadata", "deletionTimestamp"] == nil, context.cluster.pools(at: target).isEmpty
        else {
            reported.forget(key)
            return .waitForChange
        }
        guard let name = ProviderKind(targetKind: kind), let provider = name.machineProvider,
            case .known(let machines, let nodes) = capacity.contents(of: target)
        else { return .after(.seconds(5)) }
        let prices = context.cluster.prices(at: context.now())
        let supply = provider.gpuSupply(of: object, machines: provider.machineKind == nil ? nodes : machines) {
            Self.hasGPUs($0, at: prices)
        }
        if !provider.createsTargets, let rest = patience(with: object), supply.isOffered || supply.machines > 0 {
            return .after(rest)
        }
        let uid = object[path: "metadata", "uid"]?.stringValue ?? ""
        guard reported.isNew(supply, of: key, uid: uid) else { return .waitForChange }
        report(
            supply, costing: Self.cost(of: machines, count: supply.machines, at: prices),
            of: ObjectReference(
                apiVersion: capacity.capabilities.served(kind).apiVersion, kind: kind.kind, namespace: key.namespace,
                name: key.name, uid: uid),
            advice: """
                create a GPUNodePool that names it in \
                spec.provider.\((name == .karpenter ? .nodePool : name).rawValue), which does not restart any nodes; \
                interlock init generates one
                """)
        return .waitForChange
    }

    /// How long to wait for a pool that names the object; nil if the time is over.
    private func patience(with object: JSONValue) -> Duration? {
        guard let created = object[path: "metadata", "creationTimestamp"]?.stringValue,
            let time = Timestamp(parsing: created)
        else { return nil }
        let rest = Self.patience - (context.now() - time)
        return rest > .zero ? min(rest, Self.patience) : nil
    }

    /// Whether a PriceBook lists the instance type with GPUs.
    static func hasGPUs(_ type: String, at prices: PriceTable) -> Bool {
        if case .success(let facts) = prices.facts(of: type) { facts.gpus > 0 } else { false }
    }

    /// The cost per hour of each running GPU machine that has a price.
    static func hourlyCosts(of machines: [JSONValue], at prices: PriceTable) -> [Money] {
        machines.compactMap { machine -> Money? in
            let labels = machine[path: "metadata", "labels"]
            guard let type = labels?[KarpenterKey.instanceType]?.stringValue,
                machine[path: "status", "providerID"] != nil, case .success(let facts) = prices.facts(of: type),
                facts.gpus > 0
            else { return nil }
            let bought = labels?[KarpenterKey.capacityType]?.stringValue.flatMap(CapacityType.init(karpenterValue:))
            var node = GPUNodePoolSpec().with(
                nodes: 1, of: type, gpuClass: facts.gpuClass, gpusPerNode: facts.gpus, capacityType: bought ?? .onDemand
            )
            node.region = labels?[KarpenterKey.region]?.stringValue ?? ""
            if case .success(let cost) = prices.hourly(of: node) { return cost } else { return nil }
        }
    }

    /// For display: what the running machines cost per hour. Nil unless all of them have a price.
    private static func cost(of machines: [JSONValue], count: Int, at prices: PriceTable) -> String? {
        let costs = hourlyCosts(of: machines, at: prices)
        guard count > 0, costs.count == count, let currency = prices.currency else { return nil }
        return "\(costs.reduce(Money.zero, +).text) \(currency) per hour"
    }

    private func report(_ supply: GPUSupply, costing cost: String?, of object: ObjectReference, advice: String) {
        let running = supply.machines.counted(one: "runs", many: "run")
        let note = """
            \(kind.kind) \(object.name) provisions GPU nodes (\(running)), but no GPUNodePool manages it, so no budget \
            includes \(cost.map { "their \($0)" } ?? "them"); \(advice)
            """
        context.events.record(
            ObservedEvent(.warning, reason: EventReason.drift, action: "Provide", note: note, regarding: object))
        context.logger.warning(
            "GPU nodes without a GPUNodePool",
            metadata: [
                "kind": "\(kind.kind)", "object": "\(ObjectKey(namespace: object.namespace, name: object.name))",
            ])
        context.metrics.count(drift: "Unheld")
    }
}

/// The unmanaged objects of one kind that were reported. After a restart, they are reported again.
final class ReportedCapacity: Sendable {
    private struct Entry {
        var uid: String
        var isRunning: Bool
    }

    // A mutex: reconciles of several objects run at the same time.
    private let entries = Mutex<[ObjectKey: Entry]>([:])

    /// Whether the object has not been reported yet in this state. Records it.
    func isNew(_ supply: GPUSupply, of key: ObjectKey, uid: String) -> Bool {
        let isRunning = supply.machines > 0
        guard supply.isOffered || isRunning else { return false }
        return entries.withLock { entries in
            if let known = entries[key], known.uid == uid, known.isRunning || !isRunning { return false }
            entries[key] = Entry(uid: uid, isRunning: isRunning)
            return true
        }
    }

    func forget(_ key: ObjectKey) { entries.withLock { $0[key] = nil } }
}
