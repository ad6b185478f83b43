/// Compares resource versions.
///
/// The API defines an order only for decimal numbers (KEP-5504), which kube-apiserver always writes. Other versions are
/// equal or different, but never older.
enum ResourceVersion {
    /// Whether `left` is known to be older than `right`.
    static func isOlder(_ left: String, than right: String) -> Bool {
        let left = left.utf8
        let right = right.utf8
        guard isNumber(left), isNumber(right) else { return false }
        if left.count != right.count { return left.count < right.count }
        return left.lexicographicallyPrecedes(right)
    }

    /// Whether `version` is known to be `other` or a later one.
    static func hasReached(_ version: String, _ other: String) -> Bool {
        version == other || isOlder(other, than: version)
    }

    /// Describes a consistent read that is older than an earlier one; nil if it is not.
    static func regression(from earlier: String, to later: String) -> String? {
        isOlder(later, than: earlier) ? "the resource version went back from \(earlier) to \(later)" : nil
    }

    private static func isNumber(_ text: String.UTF8View) -> Bool {
        guard let first = text.first, first != UInt8(ascii: "0") || text.count == 1 else { return false }
        return text.allSatisfy { $0 >= UInt8(ascii: "0") && $0 <= UInt8(ascii: "9") }
    }
}
