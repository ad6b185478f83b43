import InterlockAPI

/// The prices of pools that can have several kinds of machines.
extension PriceTable {
    /// Each node type that the pool can have, as a pool of one node: every instance type with every capacity type.
    ///
    /// Fails if the GPUs that the pool declares differ from the PriceBooks, because bounds rely on the declared values.
    public func machines(of spec: GPUNodePoolSpec) -> Result<[GPUNodePoolSpec], PriceProblem> {
        func node(_ type: String?, _ gpuClass: String, _ gpus: Int) -> [GPUNodePoolSpec] {
            spec.allCapacityTypes.map {
                spec.with(nodes: 1, of: type, gpuClass: gpuClass, gpusPerNode: gpus, capacityType: $0)
            }
        }
        guard spec.isMixed else { return .success(node(spec.instanceType, spec.gpuClass, spec.gpusPerNode)) }
        guard !spec.allInstanceTypes.isEmpty else {
            return .failure(
                PriceProblem(
                    message:
                        "spec.instanceTypes is missing; set it so that Interlock can determine the pool's instance types"
                ))
        }
        var machines: [GPUNodePoolSpec] = []
        for type in spec.allInstanceTypes {
            let listed: InstanceTypeFacts
            switch facts(of: type) {
            case .failure(let problem): return .failure(problem)
            case .success(let facts): listed = facts
            }
            guard let gpuClass = spec.allGPUClasses.first(where: { GPUClassNames.areSame($0, listed.gpuClass) }) else {
                return .failure(
                    PriceProblem(
                        message: """
                            instance type \(type) has \(listed.gpuClass) in the PriceBooks, but the pool does not list that \
                            class; add it to spec.gpuClasses
                            """))
            }
            machines += node(type, gpuClass, min(max(1, listed.gpus), DearestMix.mostGPUsPerNode))
        }
        if let problem = wrongNodeSize(of: spec, machines) ?? soldAfterAll(in: spec) { return .failure(problem) }
        return .success(machines)
    }

    /// The machines with which the pool costs most, each as a pool of that many nodes. The largest share comes first.
    public func dearestMix(of spec: GPUNodePoolSpec) -> Result<[GPUNodePoolSpec], PriceProblem> {
        shares(of: spec).map { shares in
            shares.map { share in
                var spec = share.machine
                spec.replicas = share.nodes
                return spec
            }
        }
    }

    func hourly(ofDearestMixIn spec: GPUNodePoolSpec) -> Result<Money, PriceProblem> {
        shares(of: spec).flatMap { shares in
            let sum = shares.reduce(Int128(0)) { $0 + Int128($1.nodes) * Int128($1.price) }
            return sum < Int128(Int64.max) ? .success(Money(clamping: sum)) : .failure(.tooLarge(spec))
        }
    }

    private func shares(
        of spec: GPUNodePoolSpec
    ) -> Result<[(machine: GPUNodePoolSpec, nodes: Int, price: Int64)], PriceProblem> {
        machines(of: spec).flatMap { machines in
            var offers: [DearestMix.Offer] = []
            for machine in machines {
                guard let price = nodePrice(of: machine) else { return .failure(.missing(for: machine, in: books)) }
                offers.append(
                    DearestMix.Offer(size: spec.countsGPUs ? machine.gpusPerNode : 1, price: price.millionths))
            }
            let nodes = DearestMix.nodes(of: offers, within: spec.desiredReplicas)
            let chosen = nodes.keys.sorted {
                (nodes[$1, default: 0] * offers[$1].size, $0) < (nodes[$0, default: 0] * offers[$0].size, $1)
            }
            return .success(chosen.map { (machines[$0], nodes[$0, default: 0], offers[$0].price) })
        }
    }

    /// For a pool that is sized in nodes, the GPU limit is correct only if `gpusPerNode` is that of the largest
    /// instance type.
    private func wrongNodeSize(of spec: GPUNodePoolSpec, _ machines: [GPUNodePoolSpec]) -> PriceProblem? {
        guard !spec.countsGPUs, let largest = machines.max(by: { $0.gpusPerNode < $1.gpusPerNode }) else { return nil }
        if largest.gpusPerNode != spec.gpusPerNode {
            return PriceProblem(
                message: """
                    the pool has \(spec.gpusPerNode) GPUs in its largest node, but instance type \(largest.instanceType ?? "") \
                    has \(largest.gpusPerNode) in the PriceBooks; correct spec.gpusPerNode
                    """)
        }
        // Karpenter limits GPUs, not nodes, so it could start several small nodes in place of one large node.
        guard spec.provider.nodePool != nil, machines.contains(where: { $0.gpusPerNode != largest.gpusPerNode }) else {
            return nil
        }
        return PriceProblem(
            message: "the instance types have different numbers of GPUs, so create the pool with sizeIn: GPUs")
    }

    /// Rejects a `notSold` entry that has a price. Otherwise a pool's author could exclude an expensive instance type
    /// from the worst case.
    func soldAfterAll(in spec: GPUNodePoolSpec) -> PriceProblem? {
        let sold = spec.provider.nodePool?.notSold.first { type in
            prices[.instanceType(type)]?.contains { $0.region == nil || $0.region == spec.region } == true
        }
        return sold.map {
            PriceProblem(
                message: """
                    instance type \($0) has a price in \(spec.region); move it from spec.provider.nodePool.notSold to \
                    spec.instanceTypes
                    """)
        }
    }
}
