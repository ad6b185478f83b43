import JSON

extension ReceivedSpan {
    /// The spans of a request in JSON.
    public static func spans(json bytes: [UInt8]) throws(TraceDataError) -> [ReceivedSpan] {
        var allowance = SpanAllowance()
        try allowance.takeValues(ofJSON: bytes)
        let document: JSONValue
        do throws(JSONError) {
            document = try JSONValue(parsing: bytes)
        } catch {
            throw TraceDataError("the request is not valid JSON: \(error)")
        }
        var spans: [ReceivedSpan] = []
        for resource in document["resourceSpans"]?.arrayValue ?? [] {
            let common = attributes(resource[path: "resource", "attributes"])
            for scope in resource["scopeSpans"]?.arrayValue ?? [] {
                let library = scope[path: "scope", "name"]?.stringValue ?? ""
                for span in scope["spans"]?.arrayValue ?? [] {
                    try allowance.takeSpan()
                    spans.append(ReceivedSpan(json: span, scope: library, common))
                }
            }
        }
        return spans
    }

    private init(json: JSONValue, scope: String, _ common: [String: JSONValue]) {
        self.scope = scope
        trace = json["traceId"]?.stringValue?.lowercased() ?? ""
        id = json["spanId"]?.stringValue?.lowercased() ?? ""
        parent = json["parentSpanId"]?.stringValue?.lowercased() ?? ""
        name = json["name"]?.stringValue ?? ""
        start = Self.number(json["startTimeUnixNano"]).flatMap(UInt64.init(exactly:)) ?? 0
        end = Self.number(json["endTimeUnixNano"]).flatMap(UInt64.init(exactly:)) ?? 0
        hasFailed = json[path: "status", "code"]?.integerValue == 2
        attributes = Self.attributes(json["attributes"])
        resource = common
    }

    /// 64-bit numbers are texts in the JSON of protobuf.
    private static func number(_ json: JSONValue?) -> Int64? {
        json?.integerValue ?? json?.stringValue.flatMap(Int64.init)
    }

    private static func attributes(_ json: JSONValue?) -> [String: JSONValue] {
        var attributes: [String: JSONValue] = [:]
        for pair in json?.arrayValue ?? [] {
            if let key = pair["key"]?.stringValue { attributes[key] = plain(pair["value"]) }
        }
        return attributes
    }

    /// A value without the name of its type.
    private static func plain(_ value: JSONValue?) -> JSONValue {
        if let values = value?[path: "arrayValue", "values"]?.arrayValue { return .array(values.map(plain)) }
        if let pairs = value?[path: "kvlistValue", "values"]?.arrayValue {
            return .object(
                JSONObject(pairs.compactMap { pair in pair["key"]?.stringValue.map { ($0, plain(pair["value"])) } }))
        }
        return number(value?["intValue"]).map(JSONValue.integer)
            ?? value?["stringValue"] ?? value?["doubleValue"] ?? value?["boolValue"] ?? .null
    }
}
