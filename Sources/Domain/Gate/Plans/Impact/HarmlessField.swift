import InterlockAPI
import JSON

/// One line of a table of harmless changes: fields, and the values that they may get.
struct HarmlessField: Sendable {
    private let patterns: [[Substring]]
    private let allows: @Sendable (JSONValue?) -> Bool

    /// - Parameters:
    ///   - paths: separated by blanks, and written as in a plan, without `/spec/`. `*` is any one member or element, `a*` one that
    ///     begins with `a`, and `**` everything below.
    ///   - allows: gets the new value, or nil for a field that is removed.
    init(_ paths: String, if allows: @escaping @Sendable (JSONValue?) -> Bool = { _ in true }) {
        patterns = paths.split(whereSeparator: \.isWhitespace).map { $0.split(separator: "/") }
        self.allows = allows
    }

    init(_ paths: String, is values: JSONValue...) {
        self.init(paths) { $0.map(values.contains) ?? false }
    }

    /// The same fields in another place.
    func below(_ places: String...) -> HarmlessField {
        HarmlessField(
            patterns: places.flatMap { place in patterns.map { place.split(separator: "/") + $0 } }, allows: allows)
    }

    private init(patterns: [[Substring]], allows: @escaping @Sendable (JSONValue?) -> Bool) {
        self.patterns = patterns
        self.allows = allows
    }

    fileprivate func covers(_ path: [Substring.UTF8View], _ value: JSONValue?) -> Bool {
        patterns.contains { Self.matches($0, path) } && allows(value)
    }

    private static func matches(_ pattern: [Substring], _ path: [Substring.UTF8View]) -> Bool {
        let isOpen = pattern.last == "**"
        guard isOpen ? path.count >= pattern.count - 1 : path.count == pattern.count else { return false }
        return zip(pattern.dropLast(isOpen ? 1 : 0), path).allSatisfy { part, name in
            part.last == "*" ? name.starts(with: part.dropLast().utf8) : name.elementsEqual(part.utf8)
        }
    }
}

extension [HarmlessField] {
    /// The paths of the differences that no line covers.
    func unlisted(among differences: [FieldDifference]) -> [String] {
        differences.filter { difference in
            // Splits UTF-8 bytes, because a slash followed by a combining mark forms a single `Character` that does not
            // equal "/".
            let parts = difference.path[...].utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            let path = [Substring.UTF8View](parts.dropFirst(2))
            return !contains { $0.covers(path, difference.to) }
        }.map(\.path)
    }
}
