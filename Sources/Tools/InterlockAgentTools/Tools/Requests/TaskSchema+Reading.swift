import InterlockAPI
import InterlockClient
import JSON

extension TaskSchema {
    /// The spec that some arguments mean: without what a strict client had to fill in, and with objects instead of their text.
    ///
    /// Within a free-form object everything stays: a null or an empty string is a value there.
    static func spec(from arguments: JSONObject) throws(ClientError) -> JSONObject {
        try members(arguments, by: AgentTaskSpec.schema.json, at: "")
    }

    private static func members(
        _ given: JSONObject, by node: JSONObject, at path: String
    ) throws(ClientError) -> JSONObject {
        let fields = node["properties"]?.objectValue ?? [:]
        var members = JSONObject()
        for (name, value) in given {
            let place = path.isEmpty ? name : "\(path).\(name)"
            guard let field = fields[name]?.objectValue else {
                let known = fields.keys.joined(separator: ", ")
                throw ClientError(
                    .invalid, "there is no field \(printable(place, limit: 200)); valid fields are \(known)")
            }
            let value = try meant(value, by: field, at: place)
            if !isBlank(value) { members[name] = value }
        }
        return members
    }

    private static func meant(
        _ value: JSONValue, by node: JSONObject, at path: String
    ) throws(ClientError) -> JSONValue {
        if isFreeForm(node) { return try freeForm(value, at: path) }
        if let given = value.objectValue, node["properties"] != nil {
            return .object(try members(given, by: node, at: path))
        }
        if let given = value.arrayValue, let schema = node["items"]?.objectValue {
            var items: [JSONValue] = []
            for (index, item) in given.enumerated() {
                items.append(try meant(item, by: schema, at: "\(path)[\(index)]"))
            }
            return .array(items)
        }
        // Amounts and limits are decimal strings, which models tend to write as numbers.
        let isNumber = value.doubleValue != nil && node["type"] == "string" && node["pattern"] != nil
        return isNumber ? .string(value.text()) : value
    }

    private static func freeForm(_ value: JSONValue, at path: String) throws(ClientError) -> JSONValue {
        var text = value.stringValue
        if var members = value.objectValue, let held = members.removeValue(forKey: textMember) {
            if isBlank(held) { return .object(members) }
            guard members.isEmpty, held.stringValue != nil else {
                throw ClientError(.invalid, "\(path) takes either its members, or \(textMember) with them as JSON text")
            }
            text = held.stringValue
        }
        guard let text, !text.isEmpty else { return value }
        do throws(JSONError) {
            return try JSONValue(parsing: Array(text.utf8))
        } catch {
            throw ClientError(.invalid, "\(path) is not valid JSON: \(error)")
        }
    }

    private static func isBlank(_ value: JSONValue) -> Bool {
        value.isNull || value == "" || value.arrayValue?.isEmpty == true || value.objectValue?.isEmpty == true
    }
}
