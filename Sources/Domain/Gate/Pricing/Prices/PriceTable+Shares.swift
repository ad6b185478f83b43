import InterlockAPI
import JSON
import Machines
import Synchronization

/// What one pod holds of its node, and what that costs.
package struct NodeShare: Sendable, Hashable {
    /// Of physical accelerators, in the units of `Accelerators.unitsPerGPU`.
    package var gpuUnits: Int
    package var hourly: Money
    /// Which price to add, if `hourly` is only an upper bound, or zero because there is no bound.
    package var missingPrice: String?
    /// Why the pod may hold more, and what to do.
    package var unknownGPUs: String?

    package init(gpuUnits: Int, hourly: Money, missingPrice: String? = nil, unknownGPUs: String? = nil) {
        self.gpuUnits = gpuUnits
        self.hourly = hourly
        self.missingPrice = missingPrice
        self.unknownGPUs = unknownGPUs
    }
}

/// The price of pods that have a node.
extension PriceTable {
    /// What a share depends on.
    struct PodOnNode: Hashable {
        let devices: PodDevices
        let requests: [JSONValue?]
        let machine: NodeMachine?
    }

    /// A pod's part of the physical accelerators of its node, and of the node's price; nil if it has no accelerator.
    ///
    /// Amounts are rounded down, so that the pods of a full node cost no more than the node. Results are cached.
    ///
    /// - Parameter node: nil if it is not known. The cost is then an upper bound.
    package func share(of devices: PodDevices, claims: ClaimRequests, on node: ClusterNode?) -> NodeShare? {
        guard !devices.isEmpty else { return nil }
        let key = PodOnNode(devices: devices, requests: devices.claims.map { claims[$0.title] }, machine: node?.machine)
        if let known = identity.shares.withLock({ $0[key] }) { return known }
        let share: NodeShare? = uncachedShare(of: devices, claims: claims, on: node?.machine)
        let maximumCachedShares: Int = 8_192
        identity.shares.withLock { shares in
            if shares.count >= maximumCachedShares { shares.removeAll() }
            shares[key] = .some(share)
        }
        return share
    }

    /// Nil for a node without accelerators or without a price.
    func hourly(ofWhole machine: NodeMachine) -> Money? {
        var names = DeviceNames(table: self)
        guard let hardware = NodeHardware(machine.evidence, names: &names), hardware.gpus != nil,
            case .success(let price) = hourly(of: NodeType(machine, hardware).spec)
        else { return nil }
        return price
    }

    private func uncachedShare(of devices: PodDevices, claims: ClaimRequests, on machine: NodeMachine?) -> NodeShare? {
        var names = DeviceNames(table: self)
        let hardware: NodeHardware? = machine.flatMap { NodeHardware($0.evidence, names: &names) }
        if hardware == nil, let evidence = machine?.evidence, evidence.cloudOfType != nil,
            evidence.instanceType.map(MachineType.hasNoAccelerators) == true
        {
            return nil
        }
        let gpuClass: String? = hardware?.gpuClass
        let all: Accelerators = devices.accelerators(claims: claims, prices: self, gpuClass: gpuClass)
        let claimed: Accelerators = devices.claimed.accelerators(claims: claims, prices: self, gpuClass: gpuClass)
        let hasUnknown: Bool = devices.resources.keys.contains { names.meaning(of: $0, on: gpuClass) == .unknown }
        let unknown: String? = hasUnknown ? all.unknown : claimed.unknown
        let type: NodeType? = machine.flatMap { machine in hardware.map { NodeType(machine, $0) } }
        let room: Int = (type?.gpus ?? 1 << 20) * Accelerators.unitsPerGPU
        let parts: Double = min(names.parts(of: devices, on: hardware) + Double(claimed.total), Double(room))
        guard parts > 0 else { return unknown.map { NodeShare(gpuUnits: 0, hourly: .zero, unknownGPUs: $0) } }

        // A time slice need not be a whole number of units. The small addend absorbs the error of a Double.
        let millionths = Int128(parts * 1e6 + 0.01)
        var share = NodeShare(gpuUnits: max(1, Int(millionths / 1_000_000)), hourly: .zero, unknownGPUs: unknown)
        var price: Money?
        if let type, type.gpus != nil {
            switch hourly(of: type.spec) {
            case .success(let known): price = known
            case .failure(let problem):
                price = highestPrice(ofNodesLike: type.spec)
                share.missingPrice = missingPrice(of: type, problem)
            }
        } else {
            share.missingPrice = missingHardware(of: machine)
        }
        share.hourly =
            price.map { Self.part(of: $0, millionths, over: Int128(room) * 1_000_000) }
            ?? highestHourly(ofGPUUnits: share.gpuUnits, like: all)
        return share
    }

    /// Rounded down.
    private static func part(of price: Money, _ part: Int128, over whole: Int128) -> Money {
        Money(clamping: Int128(price.millionths) * part / max(1, whole))
    }

    /// At the price of the vendor's most expensive GPU; zero if there is none.
    private func highestHourly(ofGPUUnits units: Int, like pod: Accelerators) -> Money {
        var counted = Accelerators()
        counted.add(units, of: pod.units.count == 1 ? pod.units.keys.first ?? nil : nil)
        guard case .success(let price) = hourly(of: counted, PodRequests(), pods: 1, at: PodPlacement(pod: [:])) else {
            return .zero
        }
        return price.hourly
    }

    private func missingPrice(of type: NodeType, _ problem: PriceProblem) -> String {
        guard self.problem == nil else { return problem.message }
        guard type.instanceType != nil || type.gpuClass != nil else { return missingHardware(of: nil) }
        guard type.region == nil || type.gpuClass == nil else { return problem.message }
        let field: String = type.instanceType == nil ? "gpuClass" : "instanceType"
        let place: String = type.region.map { "in \($0.shown)" } ?? "on a node without a region label"
        return """
            no price is known for \(type.capacityType.rawValue) \(type.title) \(place); add a price for that \(field) \
            to a PriceBook
            """
    }

    private func missingHardware(of machine: NodeMachine?) -> String {
        guard let type = machine?.evidence.instanceType else {
            return """
                the node of a pod is unknown, or no label tells its hardware; let Interlock read nodes, and set their \
                label node.kubernetes.io/instance-type
                """
        }
        return "the accelerators of \(type.shown) are unknown; add it to spec.instanceTypes of a PriceBook"
    }
}
