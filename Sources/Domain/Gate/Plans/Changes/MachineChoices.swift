import InterlockAPI

/// The node types that a pool can start, so that bounds and rules written for single-type pools also apply to mixed
/// pools.
struct MachineChoices: Sendable {
    struct Machine: Sendable, Hashable {
        var instanceType: String?
        var gpuClass: String?
        /// Nil if it is not known.
        var gpus: Int?
        var capacityType: CapacityType?
    }

    /// Not empty.
    let all: [Machine]
    /// Why the PriceBooks cannot supply the node types. The pool's own list is used instead.
    let problem: String?
    /// The node type with the fewest GPUs; nil if the pool is sized in nodes or the types are unknown.
    let smallest: Machine?
    let isMixed: Bool
    private let countsGPUs: Bool
    /// Whether nodes of the smallest type can take the place of any others. Otherwise a mix can have more GPUs than any one
    /// type.
    private let isDivisible: Bool

    init(of spec: GPUNodePoolSpec, prices: PriceTable) {
        switch prices.machines(of: spec) {
        case .success(let machines):
            problem = nil
            all = machines.map {
                Machine(
                    instanceType: $0.instanceType, gpuClass: $0.gpuClass, gpus: $0.gpusPerNode,
                    capacityType: $0.capacityType)
            }
        case .failure(let failure):
            problem = failure.message
            all = Self.listed(in: spec)
        }
        isMixed = spec.isMixed
        countsGPUs = spec.countsGPUs
        smallest = countsGPUs && problem == nil ? all.min { $0.gpus ?? 1 < $1.gpus ?? 1 } : nil
        let sizes = Set(all.compactMap(\.gpus)).sorted()
        isDivisible = zip(sizes, sizes.dropFirst()).allSatisfy { $1.isMultiple(of: $0) }
    }

    /// Of several classes, only the PriceBooks say which one a type has.
    private static func listed(in spec: GPUNodePoolSpec) -> [Machine] {
        let (types, classes) = (spec.allInstanceTypes, spec.allGPUClasses)
        let pairs: [(type: String?, gpuClass: String)] =
            classes.count == 1 && !types.isEmpty
            ? types.map { ($0, classes[0]) } : classes.map { (types.count == 1 ? types[0] : nil, $0) }
        let gpus = spec.countsGPUs || types.count > 1 ? nil : spec.gpusPerNode
        return pairs.flatMap { pair in
            spec.allCapacityTypes.map {
                Machine(instanceType: pair.type, gpuClass: pair.gpuClass, gpus: gpus, capacityType: $0)
            }
        }
    }

    /// The largest number of nodes that a pool of this size can have.
    func mostNodes(in size: Int) -> Int { max(0, size) / (smallest?.gpus ?? 1) }

    /// The number of nodes in a pool of this size if all of them are of this type.
    func nodes(of machine: Machine, in size: Int) -> Int {
        guard countsGPUs, let gpus = machine.gpus, size > 0 else { return size }
        return isDivisible ? size / gpus : (size - 1) / gpus + 1
    }
}

/// The machines of a pool before and after a change, of which one side at least is mixed.
///
/// A class, because every policy has a copy of each change.
final class MachineChange: Sendable {
    /// One node type after the change, paired with its counterpart before the change.
    struct Pair: Sendable, Hashable {
        var before: MachineChoices.Machine?
        var after: MachineChoices.Machine?
    }

    let before: MachineChoices?
    let after: MachineChoices?

    /// Nil for a pool of one machine.
    init?(from before: GPUNodePoolSpec?, to after: GPUNodePoolSpec?, prices: PriceTable) {
        guard before?.isMixed == true || after?.isMixed == true else { return nil }
        self.before = before.map { MachineChoices(of: $0, prices: prices) }
        self.after = after.map { MachineChoices(of: $0, prices: prices) }
    }

    /// Pairs for all node types on both sides. A type that is added or removed is paired with the most similar type on
    /// the other side. A rule about changing the GPU class is then true for a new class, but not for a new instance
    /// type of the same class.
    var pairs: [Pair] {
        let (old, new) = (Likeness(before?.all ?? []), Likeness(after?.all ?? []))
        let coming = (after?.all ?? []).map { Pair(before: old.nearest(to: $0), after: $0) }
        let going = (before?.all ?? []).map { Pair(before: $0, after: new.nearest(to: $0)) }
        return (coming + going).withoutRepetition
    }

    private struct Likeness {
        /// The closest first.
        private static let degrees: [MachineFields] = [
            .all, [.instanceType, .gpuClass, .gpus], [.gpuClass, .gpus, .capacityType], [.gpuClass, .capacityType],
            .gpuClass, [.gpus, .capacityType], .capacityType, [],
        ]
        private let byDegree: [[MachineChoices.Machine: MachineChoices.Machine]]

        init(_ machines: [MachineChoices.Machine]) {
            byDegree = Self.degrees.map { fields in
                Dictionary(machines.map { ($0.keeping(fields), $0) }) { first, _ in first }
            }
        }

        func nearest(to machine: MachineChoices.Machine) -> MachineChoices.Machine? {
            zip(Self.degrees, byDegree).lazy.compactMap { $1[machine.keeping($0)] }.first
        }
    }
}

extension MachineChoices.Machine {
    /// Machines that differ only in other fields are then equal.
    func keeping(_ fields: MachineFields) -> Self {
        Self(
            instanceType: fields.contains(.instanceType) ? instanceType : nil,
            gpuClass: fields.contains(.gpuClass) ? gpuClass : nil, gpus: fields.contains(.gpus) ? gpus : nil,
            capacityType: fields.contains(.capacityType) ? capacityType : nil)
    }

    /// `g6.xlarge Spot`.
    var title: String {
        [(instanceType ?? gpuClass)?.shown, capacityType?.rawValue].compactMap(\.self).joined(separator: " ")
    }
}
