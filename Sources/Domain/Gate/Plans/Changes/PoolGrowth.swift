import InterlockAPI
import KubeCore

/// A pool that gets more nodes, or GPUs.
struct PoolGrowth: Sendable {
    /// `GPUNodePool h100`.
    let title: String
    /// In the unit of the pool's size.
    private(set) var before: Int
    private(set) var after: Int
    /// Earlier changes of its size.
    private(set) var records: [ScaleRecord]
    let now: Timestamp
    /// Display text.
    let unit: String
    /// Nil if the size counts nodes.
    private let machines: MachineChange?

    /// Nil for a target that is no pool.
    init?(of change: DecodedChange, from before: Int, to after: Int? = nil, at now: Timestamp) {
        guard let pool = change.pool else { return nil }
        title = change.title
        self.before = max(0, before)
        self.after = max(0, after ?? pool.desiredReplicas)
        self.now = now
        records = change.change.scaling
        unit = pool.sizeUnit
        machines = pool.countsGPUs ? change.machines : nil
    }

    /// The same growth in nodes, using the largest node count that each size allows. With a smaller instance type, the
    /// same GPUs take more nodes.
    var inNodes: PoolGrowth {
        guard let old = machines?.before ?? machines?.after, let new = machines?.after else { return self }
        var nodes = self
        nodes.before = old.mostNodes(in: before)
        nodes.after = new.mostNodes(in: after)
        for index in records.indices {
            nodes.records[index].from = old.mostNodes(in: records[index].from)
            nodes.records[index].to = old.mostNodes(in: records[index].to)
        }
        return nodes
    }

    var grows: Bool { after > before }

    /// The size after the change; nil unless the pool is sized in GPUs.
    var gpus: Int? { machines?.after == nil ? nil : after }

    /// The instance type from which `inNodes` calculates; nil if the machines are unknown.
    var smallestType: String? { machines?.after?.smallest?.instanceType?.shown }
}
