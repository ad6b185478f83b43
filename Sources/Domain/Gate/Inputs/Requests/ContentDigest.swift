import Cryptography
import JSON
import Text

/// SHA-256 digests over the canonical form of documents.
public enum ContentDigest {
    /// `sha256:` and 64 hex digits over the RFC 8785 form: only equal documents have equal digests.
    ///
    /// RFC 8785 writes numbers as doubles, so a large integer would have the digest of its neighbors. For a document
    /// with such an integer, the exact numbers follow after a zero byte, which no canonical form contains.
    public static func sha256(_ json: JSONValue) -> String {
        var bytes = json.canonicalBytes()
        if hasInexactInteger(json) {
            var numbers: [String] = []
            collect(from: json, into: &numbers)
            bytes += [0] + Array(numbers.joined(separator: ",").utf8)
        }
        return prefix + Hexadecimal.text(Digest.sha256(bytes))
    }

    static let prefix = "sha256:"

    private static func hasInexactInteger(_ json: JSONValue) -> Bool {
        switch json {
        case .integer(let value): Double(exactly: value) == nil
        case .array(let elements): elements.contains(where: hasInexactInteger)
        case .object(let object): object.contains { hasInexactInteger($0.value) }
        case .null, .bool, .double, .string: false
        }
    }

    /// Every number, in the order of the canonical form. Equal numbers have equal texts.
    private static func collect(from json: JSONValue, into numbers: inout [String]) {
        switch json {
        case .integer(let value): numbers.append("\(value)")
        case .double: numbers.append(json.integerValue.map { "\($0)" } ?? "")
        case .array(let elements): for element in elements { collect(from: element, into: &numbers) }
        case .object(let object):
            let members = object.sorted { $0.key.utf16.lexicographicallyPrecedes($1.key.utf16) }
            for member in members { collect(from: member.value, into: &numbers) }
        case .null, .bool, .string: break
        }
    }
}
