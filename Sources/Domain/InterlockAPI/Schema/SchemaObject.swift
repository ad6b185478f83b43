import JSON
import KubeCore

/// A Swift type that is an object in JSON.
public protocol SchemaObject: SchemaValue {
    /// A value with all defaults. Decoding starts with it.
    init()
    static var fields: [Field<Self>] { get }
    static var rules: [SchemaRule] { get }
}

extension SchemaObject {
    public static var rules: [SchemaRule] { [] }

    public static var schema: Schema {
        var properties = JSONObject()
        for field in fields { properties[field.name] = .object(field.schema.json) }
        var json: JSONObject = ["type": "object"]
        // The API server drops an empty map, and the next server-side apply would then conflict with what is stored.
        if !properties.isEmpty { json["properties"] = .object(properties) }
        let required = fields.filter(\.isRequired).map(\.name)
        if !required.isEmpty { json["required"] = required.json }
        if !rules.isEmpty { json["x-kubernetes-validations"] = .array(rules.map(\.json)) }
        return Schema(json)
    }

    public init(json: JSONValue) throws(DecodingFailure) {
        guard case .object(let object) = json else {
            throw DecodingFailure(field: "", message: "expected an object, found \(json.typeName)")
        }
        self.init()
        for field in Self.fields { try field.decode(object, &self) }
    }

    public var json: JSONValue {
        var object = JSONObject()
        for field in Self.fields { field.encode(self, &object) }
        return .object(object)
    }
}
