import Gate
import InterlockAPI

/// Divides the accelerators of nodes, and their price, among the namespaces that ask for them.
struct DeviceUse {
    private var requests: [String: [(request: PodRequests.Request, pods: Int)]] = [:]
    private var claims: [String: [ClaimedDevices.Claim]] = [:]
    /// Nodes with claims that could not be read.
    private let uncounted: Set<String>
    private var names: DeviceNames
    /// The pods that ask for accelerators and have no node, by namespace.
    private(set) var waiting: [String: Int] = [:]

    init(pods: PodRequests, claimed: ClaimedDevices?, names: DeviceNames) {
        self.names = names
        uncounted = claimed == nil ? pods.nodesWithClaims : []
        claims = Dictionary(grouping: claimed?.claims ?? [], by: \.node)
        for (request, count) in pods.counts {
            if let node = request.node {
                requests[node, default: []].append((request, count))
            } else if self.names.parts(of: request.devices, on: nil) > 0 {
                waiting[request.namespace, default: 0] += count
            }
        }
    }

    /// - Returns: the dearest namespace first.
    mutating func divide(_ nodes: [AcceleratorNodes.Node]) -> (namespaces: [NamespaceUse], unrequested: GPUShare) {
        // Money is rounded once for each kind of machine, and not for each node.
        var taken: [ScannedMachines: [String: Taken]] = [:]
        var free: [ScannedMachines: Double] = [:]
        var isWhole = true
        for node in nodes {
            let asked = self.asked(on: node)
            let sum = asked.values.reduce(0) { $0 + $1.parts }
            let room = node.hardware.gpus.map { Double($0 * Accelerators.unitsPerGPU) }
            let scale = room.map { min(1, $0 / max(sum, 1)) } ?? 1
            for (namespace, part) in asked {
                taken[node.machine, default: [:]][namespace, default: Taken()].add(part.parts * scale, pods: part.pods)
            }
            if let room, !uncounted.contains(node.record.name) {
                free[node.machine, default: 0] += max(0, room - sum)
            } else {
                isWhole = false
            }
        }
        let uses = taken.flatMap { machine, namespaces in
            namespaces.map { NamespaceUse(name: $0, pods: $1.pods, share: machine.share(of: $1.parts)) }
        }
        let nothing = isWhole ? GPUShare() : .unknown
        return (NamespaceUse.merged(uses), free.reduce(nothing) { $0 + $1.key.share(of: $1.value) })
    }

    private struct Taken {
        var parts: Double = 0
        var pods: Int = 0

        mutating func add(_ parts: Double, pods: Int) {
            self.parts += parts
            self.pods += pods
        }
    }

    private mutating func asked(on node: AcceleratorNodes.Node) -> [String: Taken] {
        var asked: [String: Taken] = [:]
        for (request, pods) in requests[node.record.name] ?? [] {
            let parts = names.parts(of: request.devices, on: node.hardware)
            if parts > 0 { asked[request.namespace, default: Taken()].add(parts * Double(pods), pods: pods) }
        }
        var seen: Set<DynamicDevice> = []
        for claim in claims[node.record.name] ?? [] {
            let devices = claim.devices.filter { names.parts(of: $0.driver, on: node.hardware) > 0 }
            guard !devices.isEmpty else { continue }
            var new: Double = 0
            for device in devices where seen.insert(device).inserted { new += parts(of: device, on: node) }
            asked[claim.namespace, default: Taken()].add(new, pods: claim.pods)
        }
        return asked
    }

    private mutating func parts(of device: DynamicDevice, on node: AcceleratorNodes.Node) -> Double {
        guard let profile = node.record.evidence.drivers[device.driver]?.profiles[device.name] else {
            return Double(Accelerators.unitsPerGPU)
        }
        // The resource of the profile `1g.10gb+me` ends with `1g.10gb.me`.
        return names.parts(
            of: "nvidia.com/mig-" + profile.split(separator: "+").joined(separator: "."), on: node.hardware)
    }
}

extension ScannedMachines {
    fileprivate func share(of amount: Double) -> GPUShare {
        let parts = Int(min(amount, 1e15).rounded())
        guard parts > 0 else { return GPUShare() }
        let hourly = gpusPerNode.flatMap { price?.scaled(by: Int64(parts), over: Int64($0 * Accelerators.unitsPerGPU)) }
        return GPUShare(parts: parts, hourly: Amount(hourly))
    }
}

extension NamespaceUse {
    /// One for each name, the dearest first.
    static func merged(_ uses: [NamespaceUse]) -> [NamespaceUse] {
        let sums = Dictionary(uses.map { ($0.name, $0) }) {
            NamespaceUse(
                name: $0.name, pods: $0.pods + $1.pods, share: $0.share + $1.share,
                waitingPods: $0.waitingPods + $1.waitingPods)
        }
        return sums.values.sorted {
            ($1.share.hourly.known, $1.share.parts, $0.name) < ($0.share.hourly.known, $0.share.parts, $1.name)
        }
    }
}
