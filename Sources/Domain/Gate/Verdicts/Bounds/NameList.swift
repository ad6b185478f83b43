import Findings
import InterlockAPI

/// Names that a bound allows and denies, with `*` for any text.
struct NameList: Sendable {
    enum Comparison: Sendable {
        /// Byte by byte.
        case exact
        /// For names that clouds accept in any letter case.
        case cloud
        /// By every name that the GPU class has.
        case gpuClass
    }

    let allow: [String]
    let deny: [String]
    let comparison: Comparison
    /// The syntax of entries; nil if the schema enumerates all valid values.
    let syntax: NameSyntax?

    /// Why a name is denied; nil if it is allowed.
    func denial(of name: String, in target: String? = nil, isWarmPool: Bool = false) -> Finding? {
        if matches(deny, name) { return .nameDenied(name: name, alias: nil, target: target, isWarmPool: isWarmPool) }
        // Fast path: the common case does not need to look up the aliases of a GPU class.
        if deny.isEmpty, allow.isEmpty || matches(allow, name) { return nil }
        let aliases = comparison == .gpuClass ? GPUClassNames.all(of: name).dropFirst() : []
        if let alias = aliases.first(where: deny.matchesName) {
            return .nameDenied(name: name, alias: alias, target: target, isWarmPool: isWarmPool)
        }
        if allow.isEmpty || matches(allow, name) || aliases.contains(where: allow.matchesName) { return nil }
        return .nameNotAllowed(
            name: name, allowed: Array(allow.prefix(8)), omitted: max(0, allow.count - 8), target: target,
            isWarmPool: isWarmPool)
    }

    /// Why the policy cannot be used with this list.
    var problems: [String] {
        if allow.isEmpty, deny.isEmpty { return ["needs an entry in allow or deny"] }
        return Set(allow).intersection(deny).sorted().map { "both allows and denies \($0)" }
    }

    private func matches(_ patterns: [String], _ name: String) -> Bool {
        comparison == .cloud ? patterns.matchesCloudName(name) : patterns.matchesName(name)
    }
}
