import InterlockAPI
import KubeCore

/// The state that a change leaves behind and whether it scales up, which together decide which bounds are checked.
struct ChangeExtent: Sendable {
    /// Whether the target exists after the change, and can be read.
    private(set) var leavesTarget: Bool = false
    /// Whether a pool becomes smaller and changes in nothing else.
    private(set) var onlyRemovesNodes: Bool = false
    /// Each size that may grow. A Terraform plan can raise the size and the limit of a scaling group.
    private(set) var growths: [PoolGrowth] = []

    init() {}

    init(of change: DecodedChange, at now: Timestamp) {
        switch change.content {
        case .pool(let before, let after?):
            leavesTarget = true
            onlyRemovesNodes = before.map { Self.onlyRemovesNodes(change, from: $0, to: after) } ?? false
            let other = change.change.otherGrowth.flatMap {
                PoolGrowth(of: change, from: $0.before, to: $0.after, at: now)
            }
            growths = [PoolGrowth(of: change, from: before?.desiredReplicas ?? 0, at: now), other].compactMap(\.self)
        case .agent(_, .some), .cloudResource(_, .some), .object(_, .some): leavesTarget = true
        case .pool, .agent, .cloudResource, .object, .unreadable: break
        }
    }

    /// Whether the change only scales the pool down. Any other unknown field was also unknown before the change, so it
    /// is no reason to block the scale-down.
    private static func onlyRemovesNodes(
        _ change: DecodedChange, from before: GPUNodePoolSpec, to after: GPUNodePoolSpec
    ) -> Bool {
        guard after.desiredReplicas < before.desiredReplicas,
            change.unproven("replicas", "gpuClass", "gpusPerNode") == nil
        else { return false }
        var smaller = before
        (smaller.replicas, smaller.floor, smaller.ceiling) = (after.replicas, after.floor, after.ceiling)
        smaller.initialReplicas = after.initialReplicas
        return smaller == after
    }
}
