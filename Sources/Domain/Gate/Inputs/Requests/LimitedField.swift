import InterlockAPI

/// A field that a bound limits.
public enum LimitedField: Sendable, Hashable {
    /// A field of a target's spec: `encryption.atRest`.
    case target(TargetKind, String)
    /// A field of a task: `spec.lease`.
    case task(String)

    /// The fields that decide how many nodes a pool has.
    static let size: [LimitedField] = [.pool("replicas"), .pool("initialReplicas"), .pool("floor")]

    static func pool(_ field: String) -> LimitedField { .target(.gpuNodePool, field) }
    static func agent(_ field: String) -> LimitedField { .target(.agentConfig, field) }
    static func cloudResource(_ field: String) -> LimitedField { .target(.cloudResource, field) }
}
