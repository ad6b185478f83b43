import JSON
import KubeCore

/// A value whose schema follows from its type.
public protocol SchemaValue: JSONConvertible, Hashable {
    static var schema: Schema { get }
}

extension String: SchemaValue {
    public static var schema: Schema { Schema(["type": "string"]) }
}

extension Bool: SchemaValue {
    public static var schema: Schema { Schema(["type": "boolean"]) }
}

extension Int: SchemaValue {
    public static var schema: Schema { Schema(["type": "integer", "format": "int64"]) }
}

extension Array: SchemaValue where Element: SchemaValue {
    public static var schema: Schema { Schema(["type": "array", "items": .object(Element.schema.json)]) }
}

extension Dictionary: SchemaValue where Key == String, Value: SchemaValue {
    public static var schema: Schema {
        Schema(["type": "object", "additionalProperties": .object(Value.schema.json)])
    }
}

extension JSONValue: SchemaValue {
    /// Any value at all, kept as it is.
    public static var schema: Schema { Schema(["x-kubernetes-preserve-unknown-fields": true]) }
}

extension JSONObject: SchemaValue, JSONConvertible {
    /// Any object, kept as it is.
    public static var schema: Schema { Schema(["type": "object", "x-kubernetes-preserve-unknown-fields": true]) }

    public init(json: JSONValue) throws(DecodingFailure) {
        guard case .object(let object) = json else {
            throw DecodingFailure(field: "", message: "expected an object, found \(json.typeName)")
        }
        self = object
    }
    public var json: JSONValue { .object(self) }
}

extension Timestamp: SchemaValue {
    public static var schema: Schema { Schema(["type": "string", "format": "date-time"]) }
}

extension DurationString: SchemaValue {
    public static var schema: Schema {
        Schema(["type": "string", "maxLength": 32]).with(
            .rule(SchemaRule(isWritten("self"), message: "must be \(form)")))
    }

    /// How to write one, for messages. It names the units because users try `1.5h` and `1w`.
    package static let form: String =
        "a duration in whole numbers of d, h, m, s or ms without spaces, such as 30s, 1h30m or 7d"

    /// A CEL expression: whether the text at `path` is a length of time.
    static func isWritten(_ path: String) -> String { "\(path).matches('\(pattern)')" }

    /// A CEL expression: whether the valid text at `path` is from `shortest` to `longest`.
    ///
    /// CEL's `duration` has no days and cannot be multiplied, so the days become the distance between two timestamps.
    static func isWritten(_ path: String, from shortest: DurationString, to longest: DurationString) -> String {
        let days = "(\(path).contains('d') ? int(\(path).split('d')[0]) : 0)"
        let rest = "duration('0s' + \(path).substring(\(path).indexOf('d') + 1))"
        return """
            \(days) <= \(longest.milliseconds / 86_400_000) \
            && [timestamp(\(days) * 86400) - timestamp(0) + \(rest)]\
            .all(d, d >= duration('\(shortest)') && d <= duration('\(longest)'))
            """
    }
}
