import DevCluster
import Gate
import InterlockAPI
import InterlockCheck
import JSON
import KubeCore
import Text

/// The pool that governs a group as it is: it removes no node, and allows what the group allows today.
package struct GroupPool: Sendable {
    /// Why no pool can govern a group, and what to do.
    package struct Obstacle: Error, Sendable, Hashable {
        package var message: String

        init(_ message: String) { self.message = message }
    }

    /// Its size is `initialReplicas`, so that tasks can own `replicas`.
    package var spec: GPUNodePoolSpec = GPUNodePoolSpec()
    /// That of the group's object; nil for a NodePool, whose pool can be anywhere.
    package var namespace: String?
    var offers: [MachineCatalog.Offer] = []
    /// Whether nodes come and go with pods, so that the size is only a limit.
    var isAutoscaled: Bool = false
    /// Where the size comes from: `the NodePool's limit for nvidia.com/gpu`.
    var sizeOrigin: String = ""
    /// What applying the pool changes, and what it needs. A sentence each, without a full stop.
    var warnings: [String] = []
    /// Of less weight.
    var notes: [String] = []

    static let largestSize: Int = 100_000

    /// - Parameter size: in the place of the one that the group has, in the pool's unit.
    package init(_ group: ScannedGroup, catalog: MachineCatalog, size: Int? = nil) throws(Obstacle) {
        switch (group.maker, group.object) {
        case (.nodePool, let object?): try govern(nodePool: object, of: group, catalog: catalog, size: size)
        case (.nodeGroup, let object?): try govern(nodeGroup: object, of: group, catalog: catalog)
        case (.machineDeployment, let object?): try govern(.machineDeployment, object, of: group, catalog: catalog)
        case (.machinePool, let object?): try govern(.machinePool, object, of: group, catalog: catalog)
        case (let maker, _): throw Obstacle(maker.wayForward)
        }
        if size != nil, spec.provider.nodePool == nil {
            throw Obstacle(
                "--size applies only to NodePools; change the size of this group with a task once its pool is Ready")
        }
        try checkAsTheClusterWill(catalog)
    }

    /// Whether the other pool names the same object.
    func hasTarget(of other: GPUNodePool) -> Bool {
        guard let namespace else { return other.spec.provider.nodePool?.name == spec.provider.nodePool?.name }
        return other.metadata.namespace == namespace && other.spec.provider == spec.provider
    }

    /// Lists the types, or names the only one.
    mutating func setMachines(_ offers: [MachineCatalog.Offer]) {
        self.offers = offers
        let types = offers.map(\.facts.name)
        var classes: [String] = []
        for name in offers.map(\.facts.gpuClass).sorted()
        where !classes.contains(where: { GPUClassNames.areSame($0, name) }) {
            classes.append(name)
        }
        if types.count == 1 { spec.instanceType = types[0] } else { spec.instanceTypes = types }
        if classes.count == 1 { spec.gpuClass = classes[0] } else { spec.gpuClasses = classes }
        if !spec.countsGPUs { spec.gpusPerNode = offers.map(\.facts.gpus).max() ?? 1 }
    }

    /// For groups that name each of their types, which then all need a price.
    mutating func setMachines(named types: [String], of group: ScannedGroup, catalog: MachineCatalog) throws(Obstacle) {
        var offers: [MachineCatalog.Offer] = []
        for type in Set(types).sorted() {
            guard let facts = catalog.facts(of: type, seen: group.allowed + group.machines) else {
                throw .unknownTypes([type])
            }
            guard let offer = catalog.offer(facts, in: spec.region, as: spec.allCapacityTypes) else {
                throw .missingPrices([type], in: spec.region, currency: catalog.currency)
            }
            offers.append(offer)
        }
        setMachines(offers)
    }

    /// One pool that the API server refuses would fail the whole `kubectl apply`.
    private func checkAsTheClusterWill(_ catalog: MachineCatalog) throws(Obstacle) {
        let pool = GPUNodePool(metadata: ObjectMeta(name: "pool"), spec: spec)
        if let fault = ManifestSet.schemas.readExplaining(pool.manifest)?.faults.first {
            throw Obstacle("its pool would be invalid, so restrict the group: \(fault.field): \(fault.message)")
        }
        var filled = spec
        filled.replicas = max(1, spec.desiredReplicas)
        if case .failure(let problem) = catalog.table(for: [self]).hourly(of: filled) {
            throw Obstacle(problem.message)
        }
    }
}

extension GroupPool.Obstacle {
    static let unknownRegion: Self = Self("its region is unknown; specify it with --region")

    static func unknownTypes(_ types: [String]) -> Self {
        Self(
            """
            the accelerators of \(ScanText.list(types)) are unknown; add {name: \(types.first ?? ""), gpuClass: \
            CLASS, gpus: COUNT} to spec.instanceTypes of a PriceBook, and apply it or pass it with --book
            """)
    }

    static func missingPrices(_ types: [String], in region: String, currency: String) -> Self {
        Self(
            """
            no price in \(currency) is known for \(ScanText.list(types)) in \(region); add {instanceType: \
            \(types.first ?? ""), region: \(region), hourly: PRICE} to spec.prices of a PriceBook (interlock prices \
            import generates one), and apply it or pass it with --book
            """)
    }
}

extension GroupMaker {
    /// For a group whose object is not there.
    fileprivate var wayForward: String {
        switch self {
        case .nodePool:
            "its NodePool does not exist, or you cannot read it; request permission to list nodepools.karpenter.sh"
        case .nodeGroup(let kind):
            """
            only the cloud provider knows its size, and no \(kind.rawValue) was found for it; import it with \
            \(kind.operatorName) (docs/guides/nodes/node-groups.md)
            """
        case .machineDeployment, .machinePool:
            "its Cluster API object was not found in this cluster; run Interlock in the management cluster"
        case .computeClass:
            "GKE creates and deletes its node pools, so there is no size to govern; limit the GPUs of workloads instead (docs/guides/nodes/workloads.md)"
        case .none:
            """
            no NodePool, node group or MachineDeployment manages these nodes, so there is no size to govern; \
            move them into one, or limit the GPUs of workloads (docs/guides/nodes/workloads.md)
            """
        }
    }
}

extension NodeGroupKind {
    fileprivate var operatorName: String {
        switch self {
        case .eks: "AWS Controllers for Kubernetes"
        case .gke: "Config Connector"
        case .aks: "Azure Service Operator"
        }
    }
}
