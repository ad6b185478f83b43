import InterlockAPI
import KubeCore

extension GPUNodePoolSpec {
    /// Whether a node that is no longer admitted stays until its pods have ended.
    public var waitsForPods: Bool { hasMachines && removal?.busyNodes == .wait }

    /// Whether Interlock chooses and deletes the surplus nodes. Any other provider chooses them itself.
    package var isDrainedByInterlock: Bool { provider.karpenter != nil || provider.nodePool != nil }

    /// How long the drain of a node may take. Karpenter enforces a `terminationGracePeriod`; otherwise this is an
    /// allowance, which a pod that cannot be evicted exceeds.
    public var drainTime: DurationString { enforcedDrainTime ?? .minutes(5) }

    var enforcedDrainTime: DurationString? {
        provider.karpenter?.terminationGracePeriod.flatMap(DurationString.init(parsingWithoutDays:))
    }

    /// The default notice period before a drain that no approver has seen.
    package static let defaultNotice: Duration = .seconds(900)

    /// How long after its notice a node with a pod that cannot be evicted is deleted anyway; nil if it never is.
    package var evictionDeadline: DurationString? { removal?.deadline ?? enforcedDrainTime }

    /// How long a node incurs cost after it is no longer admitted; nil if that is unlimited. This excludes the default
    /// notice period, which runs before the lease or budget ends.
    public var removalTime: DurationString? {
        guard hasMachines else { return .seconds(0) }
        if waitsForPods { return nil }
        let waits = [removal?.notice, evictionDeadline].reduce(0) { $0 + ($1?.milliseconds ?? 0) }
        return DurationString(milliseconds: waits + drainTime.milliseconds)
    }
}

extension GPUNodePoolSpec {
    /// How long a leased node incurs cost after the lease. Where the provider chooses the nodes, older work gets the full
    /// notice, which can be longer than the lease.
    var removalTimeAfterLease: DurationString? {
        guard hasMachines, !isDrainedByInterlock, removal?.notice == nil else { return removalTime }
        return removalTime.map {
            DurationString(milliseconds: $0.milliseconds + Self.defaultNotice.components.seconds * 1_000)
        }
    }
}
