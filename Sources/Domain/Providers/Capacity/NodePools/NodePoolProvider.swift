import InterlockAPI
import JSON
import KubeCore

/// An existing NodePool of Karpenter. Its author keeps its template, and Interlock owns its limits.
public struct NodePoolProvider: MachineProvider {
    public static let targetKinds: [ResourceKind] = [.nodePool]
    public static let machineKind: ResourceKind? = .nodeClaim
    public static let joinsThisCluster: Bool = true
    public static let createsTargets: Bool = false

    let settings: NodePoolReference

    public init?(_ settings: PoolProvider) {
        guard let nodePool = settings.nodePool else { return nil }
        self.settings = nodePool
    }

    public init(leaving target: ResourceReference) {
        settings = NodePoolReference(name: target.key.name)
    }

    public func errors(in spec: GPUNodePoolSpec) -> [String] { [] }

    public var makesNodesForPods: Bool { true }
    public var missingDrainLimit: String? { nil }

    var title: String { "NodePool \(settings.name)" }
    private var reference: ResourceReference { ResourceReference(kind: .nodePool, key: ObjectKey(name: settings.name)) }

    public func target(of pool: AdmittedPool) -> ResourceReference? { reference }

    // MARK: Writing

    public func desired(for pool: AdmittedPool, observed: CapacityObservation) -> DesiredCapacity {
        if let error = error(for: pool, observed) { return .blocked(error) }
        guard let target = observed.target else { return .nothing }
        let machines = AcceleratorMachines(of: pool, observed)
        let capped = cappedSize(of: pool, target, machines)
        let limits = NodePoolLimits(of: target, for: pool, size: capped ?? pool.spec.desiredReplicas, machines)
        let annotations: JSONObject = [
            PoolKey.governedBy: .string("\(pool.key)"), PoolKey.limitsBefore: .string(limits.before.text),
        ]
        var object = object(target, limits: limits.values, annotations: annotations, ownership: .restored)
        object.sizeFields =
            limits.established.map { ["spec", "limits", $0] } + [["metadata", "annotations", PoolKey.governedBy]]
        object.heldSize = capped
        return .object(object)
    }

    /// Gives the NodePool its earlier limits back. Karpenter removes no node for a limit, so all of them stay.
    public func removal(of pool: AdmittedPool, observed: CapacityObservation) -> CapacityRemoval {
        guard let target = observed.target, KarpenterProvider.isStaying(target), Self.isMarked(target, by: pool) else {
            return .done
        }
        return .apply(object(target, limits: EarlierLimits(of: target).restored, annotations: [:], ownership: .forced))
    }

    /// A template that allows more than was admitted has no known price. The limit then stays, or closes where a policy
    /// has drift corrected. Nil if nothing caps it.
    private func cappedSize(of pool: AdmittedPool, _ target: JSONValue, _ machines: AcceleratorMachines) -> Int? {
        guard widening(of: target, beyond: pool) != nil else { return nil }
        let size = min(pool.spec.desiredReplicas, pool.writtenSize ?? 0)
        return pool.correctsDrift ? min(size, machines.stayingSize) : size
    }

    private func object(
        _ target: JSONValue, limits: JSONObject, annotations: JSONObject, ownership: ProvidedObject.Ownership
    ) -> ProvidedObject {
        var metadata: JSONObject = ["name": .string(settings.name)]
        // With the UID, the API server never creates an object from this incomplete manifest.
        metadata["uid"] = target[path: "metadata", "uid"]
        if !annotations.isEmpty { metadata["annotations"] = .object(annotations) }
        var manifest: JSONObject = [
            "apiVersion": .string(ResourceKind.nodePool.apiVersion), "kind": .string(ResourceKind.nodePool.kind),
            "metadata": .object(metadata),
        ]
        if !limits.isEmpty { manifest["spec"] = ["limits": .object(limits)] }
        return ProvidedObject(reference: reference, manifest: .object(manifest), ownership: ownership)
    }

    // MARK: Taking over

    func error(for pool: AdmittedPool, _ observed: CapacityObservation) -> ProvisioningError? {
        if let missing = observed.capabilities.error(using: .nodePool) { return missing }
        guard let target = observed.target else {
            return ProvisioningError(
                .targetMissing, "\(title) does not exist; create it, or correct spec.provider.nodePool")
        }
        guard KarpenterProvider.isStaying(target) else {
            return ProvisioningError(.beingDeleted, "\(title) is being deleted, so Interlock does not change it")
        }
        if target[path: "metadata", "annotations", PoolKey.uid] != nil {
            return ProvisioningError(
                .conflict,
                "Interlock created \(title) for another GPUNodePool; change that pool, or name another NodePool")
        }
        // A NodePool that is created again under the same name is governed at once.
        guard !hasTakenOver(pool) else { return nil }
        if let widening = widening(of: target, beyond: pool) { return ProvisioningError(.unconfirmedType, widening) }
        let running = AcceleratorMachines(of: pool, observed).stayingSize
        guard running > pool.spec.desiredReplicas else { return nil }
        return ProvisioningError(
            .conflict,
            """
            \(title) has \(pool.spec.sizeText(running)), but the pool has \(pool.spec.desiredReplicas); a takeover \
            never removes nodes, so increase spec.replicas to \(running) first
            """)
    }

    /// Whether Interlock has written the limits of a NodePool with this name for the pool.
    func hasTakenOver(_ pool: AdmittedPool) -> Bool { pool.recordedTarget == reference && pool.recordedUID != nil }

    /// Whether Interlock's annotation names the pool. Others can write it, too, so it lets no node be removed.
    static func isMarked(_ target: JSONValue, by pool: AdmittedPool) -> Bool {
        target[path: "metadata", "annotations", PoolKey.governedBy]?.stringValue == "\(pool.key)"
    }

    // MARK: Its machines are Karpenter's

    public static func target(ofMachine object: JSONValue) -> ResourceReference? {
        KarpenterProvider.target(ofMachine: object)
    }

    public static func gpuSupply(of target: JSONValue, machines: [JSONValue], hasGPUs: (String) -> Bool) -> GPUSupply {
        KarpenterProvider.gpuSupply(of: target, machines: machines, hasGPUs: hasGPUs)
    }

    public func ownPart(of observed: CapacityObservation, for pool: AdmittedPool) -> CapacityObservation {
        AcceleratorMachines(of: pool, observed).observed
    }

    public static func metricNodes(
        machines: [JSONValue], nodes: [JSONValue]
    ) throws(UnknownCapacity) -> [PoolMachine] {
        try KarpenterProvider.metricNodes(machines: machines, nodes: nodes)
    }
}
