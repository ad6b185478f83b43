/// A line of the `ImpactTable`.
enum ImpactReason: Sendable, Hashable {
    /// A change of a pool's size.
    enum Step: Sendable, Hashable {
        case doubling, manyMore, fewMore, emptying, belowFloor, fewer
        /// A size in GPUs grows to less than double, but has room for twice the nodes.
        case doublingNodes
    }

    case unlisted, unreadable, unknownSize, deletion, creation
    case size(Step)
    /// The cumulative step, including recent unapproved changes.
    case sum(Step)
    /// Pods that request GPUs are evicted, or may be.
    case drain
    /// An action exceeds the bounds of every allowance that lists it.
    case beyondAllowance
    case grant
    /// An effect in the cluster, as a verb phrase.
    case harm(String)
    case replacement, release, hardware, eviction, term
    case encryption(isOn: Bool)
    case enabling, reach, behaviour, steepWorkload, harmless, other
}
