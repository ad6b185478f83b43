import JSON

extension Schema {
    /// The whole numbers that each pattern of a decimal field matches. The API server applies a pattern only to strings.
    private static let wholeNumbers: [String: ClosedRange<Int64>] = [
        FixedDecimal.pattern: -999_999_999_999...999_999_999_999,
        FixedDecimal.nonNegativePattern: 0...999_999_999_999,
        #"^[0-9]{1,6}(\.[0-9]{1,6})?$"#: 0...999_999,
        #"^[1-9][0-9]{0,5}(\.[0-9]{1,6})?$"#: 1...999_999,
        #"^[01](\.[0-9]{1,6})?$"#: 0...1,
    ]

    /// The schema in which each decimal field also accepts a whole number without quotes.
    ///
    /// A fraction still needs quotes, as in a quantity of any CRD: a structural schema can be "integer or string" but not
    /// "number or string", and CEL rules cannot read a field that has no type.
    var acceptingWholeNumbers: Schema {
        var json = json
        if let range = json["pattern"]?.stringValue.flatMap({ Self.wholeNumbers[$0] }) {
            json["type"] = nil
            json["x-kubernetes-int-or-string"] = true
            json["minimum"] = .integer(range.lowerBound)
            json["maximum"] = .integer(range.upperBound)
        }
        func accepting(_ node: JSONValue) -> JSONValue {
            node.objectValue.map { .object(Schema($0).acceptingWholeNumbers.json) } ?? node
        }
        for key in ["items", "additionalProperties"] { json[key] = json[key].map(accepting) }
        if let properties = json["properties"]?.objectValue {
            json["properties"] = .object(JSONObject(properties.map { ($0.key, accepting($0.value)) }))
        }
        return Schema(json)
    }
}
