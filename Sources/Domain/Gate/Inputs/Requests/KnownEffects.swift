import InterlockAPI

/// The result of an earlier search for the effects of a change.
struct KnownEffects: Sendable, Hashable {
    var found: [FoundEffect]
    var isCleanup: Bool
    /// Whether other policies would have read more objects, and may have found more.
    var isPartial: Bool
}

struct FoundEffect: Sendable, Hashable {
    let effect: PlannedEffect
    /// Whether it only ends the target's own work, which its creator may do. Other effects reach beyond the target.
    var isOwnWork: Bool = false
}
