import JSON
import Text

/// Resolves scalars as Kubernetes' YAML library does (YAML 1.1 with the octal form of 1.2).
enum YAMLScalar {
    struct InvalidScalar: Error {
        let message: String
    }

    static let tagPrefix = "tag:yaml.org,2002:"

    static func resolve(_ text: String, isPlain: Bool, tag: String?) throws(InvalidScalar) -> JSONValue {
        guard let tag else { return isPlain ? try implicit(text) : .string(text) }
        let name = tag.hasPrefix(tagPrefix) ? String(tag.dropFirst(tagPrefix.count)) : tag
        switch name {
        case "!", "str", "timestamp": return .string(text)
        case "int", "float", "bool", "null":
            let value = try implicit(text)
            switch (name, value) {
            case ("int", .integer), ("float", .integer), ("float", .double), ("bool", .bool), ("null", .null):
                return value
            default: throw InvalidScalar(message: "\"\(text.prefix(40))\" does not fit its tag \(short(tag))")
            }
        case "binary":
            throw InvalidScalar(message: "the tag !!binary is not supported; leave it out to keep the base64 text")
        default:
            throw InvalidScalar(
                message: "the tag \(short(tag)) is not supported; leave it out, or put a string with ! in quotes")
        }
    }

    /// A tag in its short form.
    static func short(_ tag: String) -> String {
        tag.hasPrefix(tagPrefix) ? "!!" + tag.dropFirst(tagPrefix.count) : tag
    }

    /// The value of `text` without quotes.
    static func implicit(_ text: String) throws(InvalidScalar) -> JSONValue {
        guard let first = text.utf8.first else { return .null }
        switch first {
        case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "+"), UInt8(ascii: "-"), UInt8(ascii: "."):
            return try number(text) ?? .string(text)
        default:
            return word(text) ?? .string(text)
        }
    }

    private static func word(_ text: String) -> JSONValue? {
        switch text {
        case "~", "null", "Null", "NULL": .some(.null)
        case "y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON": .bool(true)
        case "n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF": .bool(false)
        default: .none
        }
    }

    private static func number(_ text: String) throws(InvalidScalar) -> JSONValue? {
        switch text {
        case ".nan", ".NaN", ".NAN", ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF", "-.inf", "-.Inf", "-.INF":
            throw InvalidScalar(message: "JSON has no number \(text); if it is a string, put it in quotes")
        default: break
        }
        // Underscores between digits are ignored, but a number cannot begin with one.
        if text.hasPrefix("._") { return nil }
        var digits = Array(text.utf8.filter { $0 != UInt8(ascii: "_") })[...]
        let isNegative = digits.first == UInt8(ascii: "-")
        if isNegative || digits.first == UInt8(ascii: "+") { digits.removeFirst() }
        if let (radix, prefix) = radix(of: digits),
            let value = try integer(digits.dropFirst(prefix), radix, isNegative, text)
        {
            return value
        }
        guard isFloat(digits) else { return nil }
        let plain = (isNegative ? "-" : "") + String(decoding: digits, as: UTF8.self)
        guard let value = Double(plain.hasSuffix(".") ? plain + "0" : plain), value.isFinite else {
            throw tooLarge(text)
        }
        return .double(value)
    }

    private static func radix(of digits: ArraySlice<UInt8>) -> (radix: Int, prefix: Int)? {
        guard digits.first == UInt8(ascii: "0"), digits.count > 1 else { return (10, 0) }
        switch digits[digits.startIndex + 1] | 0x20 {
        case UInt8(ascii: "x"): return (16, 2)
        case UInt8(ascii: "o"): return (8, 2)
        case UInt8(ascii: "b"): return (2, 2)
        default: return (8, 1)
        }
    }

    /// An integer, or a double if it does not fit; nil if these are not its digits.
    private static func integer(
        _ digits: ArraySlice<UInt8>, _ radix: Int, _ isNegative: Bool, _ written: String
    ) throws(InvalidScalar) -> JSONValue? {
        guard !digits.isEmpty else { return nil }
        for byte in digits {
            guard let value = Hexadecimal.value(of: byte), value < radix else { return nil }
        }
        let text = String(decoding: digits, as: UTF8.self)
        if let value = Int64((isNegative ? "-" : "") + text, radix: radix) { return .integer(value) }
        // Decimal numbers continue as a float.
        if radix == 10 { return nil }
        guard let value = UInt64(text, radix: radix) else {
            throw tooLarge(written)
        }
        return .double(isNegative ? -Double(value) : Double(value))
    }

    private static func tooLarge(_ text: String) -> InvalidScalar {
        InvalidScalar(message: "the number \(text.prefix(40)) is too large; if it is a string, put it in quotes")
    }

    /// Digits with at most one point, and an exponent.
    private static func isFloat(_ digits: ArraySlice<UInt8>) -> Bool {
        var rest = digits
        let whole = skipDigits(&rest)
        var fraction = 0
        if rest.first == UInt8(ascii: ".") {
            rest.removeFirst()
            fraction = skipDigits(&rest)
        }
        guard whole + fraction > 0 else { return false }
        guard let mark = rest.first else { return true }
        guard mark | 0x20 == UInt8(ascii: "e") else { return false }
        rest.removeFirst()
        if rest.first == UInt8(ascii: "+") || rest.first == UInt8(ascii: "-") { rest.removeFirst() }
        return skipDigits(&rest) > 0 && rest.isEmpty
    }

    private static func skipDigits(_ bytes: inout ArraySlice<UInt8>) -> Int {
        let count = bytes.prefix { $0 &- 0x30 < 10 }.count
        bytes.removeFirst(count)
        return count
    }
}
