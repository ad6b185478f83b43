import InterlockAPI
import JSON
import KubeCore

/// The change of a task with a lease: the number of nodes of a pool, and nothing else.
public struct LeasedChange: Sendable, Hashable {
    public let replicas: Int

    /// Why a lease is not possible, and what to do.
    public struct Refusal: Error, Sendable, Hashable {
        public var message: String
    }

    public init(_ change: TaskChange) throws(Refusal) {
        let target = change.target
        guard target.kind == .gpuNodePool, change.operation == .apply, change.spec?.keys == ["replicas"],
            case .integer(let count)? = change.spec?["replicas"], let replicas = Int(exactly: count), replicas >= 0
        else {
            throw Refusal(
                message:
                    "change \"\(change.name)\": a task that leases nodes may only set replicas of GPUNodePools; remove everything else from it, or remove spec.lease"
            )
        }
        self.replicas = replicas
    }

    /// Ten years. A status cannot store much later times.
    static let longest = DurationString.hours(87_600)

    /// Why a lease cannot have this length; nil if it can.
    public static func problem(_ length: DurationString) -> String? {
        if length < .seconds(1) { return "spec.lease of \(length) is too short; it must be at least 1s" }
        guard length > longest else { return nil }
        return
            "spec.lease of \(length) is longer than ten years (\(longest)); shorten it, or remove it for a permanent change"
    }

    /// The spec while the lease is active, without other leases, because these may end earlier.
    ///
    /// - Parameter title: of the pool, for messages.
    public func content(over status: GPUNodePoolStatus, of title: String) throws(Refusal)
        -> GPUNodePoolSpec
    {
        guard let base = status.admittedBase, let own = status.withoutLeases else {
            throw Refusal(
                message: "\(title) has no admitted spec yet, and a lease can only add nodes to an admitted pool")
        }
        if let ceiling = base.ceiling, replicas > ceiling {
            throw Refusal(
                message:
                    "\(title) may have at most \(base.sizeText(ceiling)) (its spec.ceiling), but the task requests \(replicas)"
            )
        }
        guard replicas > own.desiredReplicas else {
            throw Refusal(
                message:
                    "\(title) has \(base.sizeText(own.desiredReplicas)) without a lease, and a lease can only scale up; request more, or remove spec.lease to scale down permanently"
            )
        }
        var content = base
        content.replicas = replicas
        return content
    }
}
