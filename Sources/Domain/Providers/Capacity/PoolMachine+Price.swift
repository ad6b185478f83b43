import Gate
import InterlockAPI

extension PoolMachine {
    /// A pool with one such machine, for its price. Values that the machine does not have come from `pool`.
    ///
    /// An instance type without facts has no GPU class, so that the pool's claim does not decide the price of an
    /// unknown machine. An unconfirmed machine costs as much as one of the pool's, whatever its labels say: otherwise a
    /// label on any Node could make the cost of the pool unknown.
    ///
    /// - Parameter facts: the GPUs of an instance type; nil if the PriceBooks do not contain it, or disagree.
    public func priced(
        as pool: GPUNodePoolSpec, knowing facts: (String) -> InstanceTypeFacts?
    ) -> GPUNodePoolSpec {
        var spec = admittedNode(of: pool, knowing: facts)
        guard isConfirmed else { return spec }
        if let region { spec.region = region }
        if let type = capacityType.flatMap({ CapacityType(rawValue: $0) }) { spec.capacityType = type }
        guard let instanceType, instanceType != spec.instanceType else { return spec }
        spec.instanceType = instanceType
        if let facts = facts(instanceType) {
            spec.gpuClass = facts.gpuClass
            spec.gpusPerNode = facts.gpus
        } else {
            spec.gpuClass = ""
        }
        return spec
    }

    /// One node as the pool admits it. Of several types, that is the machine's own, or else the largest.
    private func admittedNode(
        of pool: GPUNodePoolSpec, knowing facts: (String) -> InstanceTypeFacts?
    ) -> GPUNodePoolSpec {
        let types = pool.isMixed ? pool.allInstanceTypes : []
        let own = instanceType.flatMap { types.contains($0) ? facts($0) : nil }
        let listed = own ?? types.compactMap(facts).max { $0.gpus < $1.gpus }
        let bought = pool.allCapacityTypes
        return pool.with(
            nodes: 1, of: listed?.name ?? pool.instanceType, gpuClass: listed?.gpuClass ?? pool.gpuClass,
            gpusPerNode: listed?.gpus ?? pool.gpusPerNode,
            capacityType: bought.contains(.onDemand) ? .onDemand : bought.first ?? .onDemand)
    }

    /// The values of the machine that were not admitted. A value that the machine does not have is no deviation.
    public func deviations(from pool: GPUNodePoolSpec) -> [MachineDeviation] {
        var list: [MachineDeviation] = []
        func compare(_ field: String, _ found: String?, _ admitted: [String]) {
            guard let found, !admitted.isEmpty, !admitted.contains(found) else { return }
            let text = admitted.count > 6 ? "one of \(admitted.count) others" : admitted.joined(separator: " or ")
            list.append(MachineDeviation(node: name, field: field, found: found, admitted: text))
        }
        compare("instanceType", instanceType, pool.allInstanceTypes)
        compare("region", region, [pool.region])
        compare("zones", zone, pool.zones)
        compare("capacityType", capacityType, pool.allCapacityTypes.map(\.rawValue))
        return list
    }
}

/// A value of a machine that was not admitted.
public struct MachineDeviation: Sendable, Hashable {
    public var node: String
    /// The pool's field: `instanceType`, `region`, `zones` or `capacityType`.
    public var field: String
    public var found: String
    public var admitted: String

    public var message: String { "node \(node) has \(field) \(found), but \(admitted) is admitted" }
}

extension PoolMachine {
    /// `priced(as:knowing:)` with the instance types of these PriceBooks.
    package func priced(as pool: GPUNodePoolSpec, at prices: PriceTable) -> GPUNodePoolSpec {
        priced(as: pool) { type in
            if case .success(let facts) = prices.facts(of: type) { facts } else { nil }
        }
    }

    /// Nil if the PriceBooks have no price for it.
    package func hourlyCost(as pool: GPUNodePoolSpec, at prices: PriceTable) -> Money? {
        if case .success(let cost) = prices.hourly(of: priced(as: pool, at: prices)) { cost } else { nil }
    }
}
