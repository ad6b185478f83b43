import InterlockAPI
import JSON
import Machines

/// The size of the pool for a NodePool.
extension GroupPool {
    /// As the provider counts them: by type, whatever a node advertises.
    func runningGPUs(of group: ScannedGroup) -> Int {
        group.machines.reduce(0) { sum, machines in
            let listed = offers.first { $0.facts.name == machines.instanceType }?.facts.gpus
            return sum + machines.nodes * (listed ?? machines.gpusPerNode ?? 1)
        }
    }

    private var largestNode: Int { offers.map(\.facts.gpus).max() ?? 1 }

    mutating func setSize(ofStatic nodePool: JSONValue, running: Int) {
        let nodes = min(Int(clamping: nodePool[path: "spec", "replicas"]?.integerValue ?? 0), Self.largestSize)
        spec.initialReplicas = max(running, max(0, nodes) * (spec.countsGPUs ? largestNode : 1))
        sizeOrigin = "the NodePool's spec.replicas"
        notes.append("it is static: a larger pool only allows more nodes, and its spec.replicas starts them")
    }

    mutating func setSize(within limits: [String: Int], running: Int, of name: String) {
        let kinds = offers.compactMap { NodeKind(instanceType: $0.facts.name, described: $0.facts) }
        let room = NodePoolRoom(kinds: kinds, limits: limits)
        let most = Self.mostGPUs(in: room)
        let free = room.kinds.filter { room.most(of: $0) == nil }.compactMap(\.spelledInstanceType)
        let resources = Set(kinds.compactMap(\.acceleratorResource)).sorted()
        let own = resources.count == 1 ? resources.first.flatMap { limits[$0] } : nil
        var size = most
        sizeOrigin = "the maximum that the NodePool's limits allow"
        if !free.isEmpty, free.count == room.kinds.count {
            size = max(2 * running, largestNode)
            sizeOrigin = "a new limit: " + (size > largestNode ? "twice the current size" : "its largest instance type")
            warnings.append(
                """
                it currently has NO LIMIT and will be limited to \(spec.sizeText(size)), beyond which pods stay \
                pending; choose another limit with --size \(name)=GPUS
                """
            )
        } else if let own, let resource = resources.first,
            most == Self.mostGPUs(in: NodePoolRoom(kinds: kinds, limits: [resource: own]))
        {
            // Also if no mix reaches it: the NodePool then stays exactly as Git has it.
            (size, sizeOrigin) = (own, "the NodePool's limit for \(resource)")
        } else if let own, let resource = resources.first, most > own {
            // Karpenter counts no GPU for a machine with a part of one. A larger size would allow more whole GPUs.
            (size, sizeOrigin) = (own, "the NodePool's limit for \(resource)")
            warnings.append(
                """
                nodes with a fractional GPU currently bypass its limit for \(resource), and will count as one \
                GPU each
                """)
        } else if let own, let resource = resources.first, free.isEmpty, most >= running {
            notes.append(
                "its limit for \(resource) decreases from \(own) to \(most), the maximum that its other limits allow")
        } else if resources.count(where: { limits[$0] != nil }) > 1 {
            warnings.append(
                """
                its limits for \(ScanText.list(resources)) are merged into one size, which any one of them can \
                use in full
                """)
        }
        if !free.isEmpty, free.count < room.kinds.count {
            warnings.append("no limit currently applies to \(ScanText.list(free)), but the pool's size will")
        }
        if size < running {
            (size, sizeOrigin) = (running, "the current size")
            warnings.append(
                "it runs \(spec.sizeText(running)), more than its limits allow, so its limit increases to match")
        }
        if size > Self.largestSize {
            size = Self.largestSize
            warnings.append("its limit decreases to \(spec.sizeText(size)), the largest size that a pool can have")
        }
        spec.initialReplicas = size
    }

    private static func mostGPUs(in room: NodePoolRoom) -> Int {
        let sizes = room.kinds.map { $0.gpus.value ?? 1 }
        let sum = zip(sizes, room.fullest(values: sizes.map(Int64.init))).reduce(Int128(0)) {
            $0 + Int128($1.0) * Int128($1.1)
        }
        return Int(clamping: sum)
    }
}
