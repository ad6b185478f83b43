import InterlockAPI
import JSON
import KubeCore

extension KarpenterProvider {
    /// The whole NodePool. It omits fields that the pool does not set, so that Karpenter's default or another manager's
    /// value applies.
    func manifest(for pool: AdmittedPool, isStatic: Bool, _ observed: CapacityObservation) -> JSONValue {
        var spec: JSONObject = [
            "template": [
                "metadata": ["labels": labels(of: pool)], "spec": .object(nodeSpec(of: pool)),
            ]
        ]
        let nodes = max(0, pool.spec.desiredReplicas)
        let staying = observed.machines.filter(Self.isStaying)
        if isStatic {
            let replicas = Self.staticReplicas(admitted: nodes, observed)
            spec["replicas"] = .integer(Int64(replicas))
            // Karpenter needs room for one more node to replace a drifted one. Only an admitted change gets that room.
            let isReplacing =
                nodes > 0 && replicas == nodes && !pool.isHalted
                && staying.contains { isOutdated($0, in: pool, observed.target) }
            spec["limits"] = ["nodes": .string("\(nodes + (isReplacing ? 1 : 0))")]
        } else {
            spec["limits"] = limits(to: nodes, for: pool, observed)
        }
        // Karpenter's own default evicts running jobs without notice. An existing NodePool keeps the default that it had.
        let sparesBusyNodes: Bool =
            !isStatic
            && observed.target.map { $0[path: "metadata", "annotations", InterlockKey.sparesBusyNodes] != nil } ?? true
        var annotations: JSONObject = [PoolKey.uid: .string(pool.uid)]
        if sparesBusyNodes { annotations[InterlockKey.sparesBusyNodes] = "true" }
        if var disruption = karpenter.disruption ?? (sparesBusyNodes ? KarpenterDisruption() : nil) {
            if sparesBusyNodes { disruption.consolidationPolicy = disruption.consolidationPolicy ?? .whenEmpty }
            // Karpenter's schema requires this field with any other field of disruption. The value is Karpenter's
            // default.
            disruption.consolidateAfter = disruption.consolidateAfter ?? "0s"
            spec["disruption"] = disruption.json
        }
        if !isStatic, staying.contains(where: { Self.isOfEarlierType($0, in: pool) }) {
            // Karpenter would fill the share of the limit that a large node frees with many small ones. Interlock lowers
            // the limit before it deletes such a node.
            var disruption = spec["disruption"]?.objectValue ?? [:]
            disruption["budgets"] = [["nodes": "0"]]
            spec["disruption"] = .object(disruption)
        }
        return [
            "apiVersion": .string(ResourceKind.nodePool.apiVersion), "kind": .string(ResourceKind.nodePool.kind),
            "metadata": [
                "name": .string(name(of: pool)), "labels": .object(Self.poolLabels(of: pool.key)),
                "annotations": .object(annotations),
            ],
            "spec": .object(spec),
        ]
    }

    /// The `spec.replicas` of a static NodePool, which follows its NodeClaims down.
    ///
    /// Karpenter would choose the nodes for a lower number itself. The lower limit alone keeps it from replacing those that
    /// Interlock deletes. A NodeClaim counts until it is gone, because only then is it certain that Karpenter knows of the
    /// deletion.
    static func staticReplicas(admitted: Int, _ observed: CapacityObservation) -> Int {
        max(
            admitted, min(ProviderConditions.count(observed.target?[path: "spec", "replicas"]), observed.machines.count)
        )
    }

    private func nodeSpec(of pool: AdmittedPool) -> JSONObject {
        var spec: JSONObject = [
            "nodeClassRef": karpenter.nodeClassRef.json,
            "requirements": .array(requirements(of: pool).map(\.json)),
        ]
        if !pool.spec.taints.isEmpty { spec["taints"] = .array(pool.spec.taints.map(\.json)) }
        if !karpenter.startupTaints.isEmpty { spec["startupTaints"] = .array(karpenter.startupTaints.map(\.json)) }
        spec["expireAfter"] = karpenter.expireAfter.map(JSONValue.string)
        spec["terminationGracePeriod"] = karpenter.terminationGracePeriod.map(JSONValue.string)
        return spec
    }

    /// The pool's own fields first, because they decide the cost. Then the requirements of the author.
    private func requirements(of pool: AdmittedPool) -> [NodeRequirement] {
        let spec = pool.spec
        var list: [NodeRequirement] = []
        if let type = spec.instanceType { list.append(.init(KarpenterKey.instanceType, in: [type])) }
        list.append(.init(KarpenterKey.capacityType, in: [spec.capacityType.karpenterValue]))
        list.append(.init(KarpenterKey.region, in: [spec.region]))
        if !spec.zones.isEmpty { list.append(.init(KarpenterKey.zone, in: spec.zones)) }
        if let gpuName = pool.gpuName, karpenter.nodeClassRef.group == "karpenter.k8s.aws" {
            list.append(.init("karpenter.k8s.aws/instance-gpu-name", in: [gpuName]))
            // A machine with a fraction of a GPU has gpusPerNode 1, but its label has 0.
            if spec.gpusPerNode > 1 {
                list.append(.init("karpenter.k8s.aws/instance-gpu-count", in: ["\(spec.gpusPerNode)"]))
            }
        }
        return list + karpenter.requirements
    }

    private func labels(of pool: AdmittedPool) -> JSONValue {
        var labels = JSONObject(
            pool.spec.labels.sorted { $0.key < $1.key }.map { ($0.key, JSONValue.string($0.value)) })
        for (key, value) in Self.poolLabels(of: pool.key) { labels[key] = value }
        return .object(labels)
    }
}

extension NodeRequirement {
    fileprivate init(_ key: String, in values: [String]) {
        self.init()
        self.key = key
        self.values = values
    }
}

extension CapacityType {
    /// The value of the label `karpenter.sh/capacity-type`.
    public var karpenterValue: String {
        switch self {
        case .onDemand: "on-demand"
        case .spot: "spot"
        case .reserved: "reserved"
        }
    }

    /// Nil for a value that Karpenter does not have.
    public init?(karpenterValue: String) {
        guard let match = Self.allCases.first(where: { $0.karpenterValue == karpenterValue }) else { return nil }
        self = match
    }
}
