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
    func denial(of name: String, by bound: String) -> String? {
        if matches(deny, name) { return "\(name) is denied by \(bound)" }
        // Fast path: the common case does not need to look up the aliases of a GPU class.
        if deny.isEmpty, allow.isEmpty || matches(allow, name) { return nil }
        let aliases = comparison == .gpuClass ? GPUClassNames.all(of: name).dropFirst() : []
        if let alias = aliases.first(where: deny.matchesName) {
            return "\(name), which is \(alias), is denied by \(bound)"
        }
        if allow.isEmpty || matches(allow, name) || aliases.contains(where: allow.matchesName) { return nil }
        let rest = allow.count > 8 ? " and \(allow.count - 8) more" : ""
        return "\(name) is not allowed by \(bound), which allows \(allow.prefix(8).joined(separator: ", "))\(rest)"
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
