import JSON

extension JSONValue {
    /// The paths at which the value breaks a JSON Schema, for the keywords that the tools use.
    func faults(under schema: JSONValue, at path: String = "") -> [String] {
        let types = schema["type"].map { $0.arrayValue ?? [$0] }?.compactMap(\.stringValue)
        guard types?.contains(schemaType) ?? true, schema["enum"]?.arrayValue?.contains(self) ?? true else {
            return [path]
        }
        if let text = stringValue, let pattern = schema["pattern"]?.stringValue {
            return (try? Regex(pattern).wholeMatch(in: text)) == nil ? [path] : []
        }
        if let items = arrayValue { return items.flatMap { $0.faults(under: schema["items"] ?? [:], at: path) } }
        guard let members = objectValue else { return [] }
        let missing = (schema["required"]?.arrayValue ?? []).compactMap(\.stringValue).filter { members[$0] == nil }
        return missing.map { "\(path).\($0)" }
            + members.flatMap { name, value -> [String] in
                let member = schema[path: "properties", name] ?? schema["additionalProperties"] ?? [:]
                return member == false ? ["\(path).\(name)"] : value.faults(under: member, at: "\(path).\(name)")
            }
    }

    private var schemaType: String {
        switch self {
        case .null: "null"
        case .bool: "boolean"
        case .integer: "integer"
        case .double: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }
}
