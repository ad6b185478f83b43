import InterlockAPI

/// One rule of a policy. A rule of a user can have the name of a built-in one, so only name and kind together tell
/// rules apart.
struct PolicyRule: Sendable, Hashable {
    let name: String
    let kind: RuleKind

    static let halt = PolicyRule(name: "halt", kind: .halt)
    static let freeze = PolicyRule(name: "freeze", kind: .freeze)
    static let valid = PolicyRule(name: "valid", kind: .invalidPolicy)

    static func expression(_ name: String) -> PolicyRule { PolicyRule(name: name, kind: .expression) }
}
