/// A line of the `ImpactTable`.
enum ImpactReason: Sendable, Hashable {
    /// A change of a pool's size.
    enum Step: Sendable, Hashable {
        case doubling, manyMore, fewMore, emptying, belowFloor, fewer
    }

    case unlisted, unreadable, unknownSize, deletion, creation
    case size(Step)
    /// With the recent steps that nobody approved.
    case sum(Step)
    case replacement, release, hardware, eviction, term
    case encryption(isOn: Bool)
    case enabling, reach, behaviour, steepWorkload, harmless, other
}
