import JSON
import Protobuf
import Text

/// The messages of `opentelemetry/proto/collector/trace/v1`, with the fields that are needed.
extension ReceivedSpan {
    /// The spans of a request in protobuf.
    public static func spans(protobuf bytes: [UInt8]) throws(TraceDataError) -> [ReceivedSpan] {
        var spans: [ReceivedSpan] = []
        var allowance = SpanAllowance()
        try forEachField(1, of: bytes[...]) { resource throws(TraceDataError) in
            var common: [String: JSONValue] = [:]
            try forEachField(1, of: resource) { resource throws(TraceDataError) in
                try forEachField(1, of: resource) { pair throws(TraceDataError) in
                    try read(pair, into: &common, &allowance)
                }
            }
            try forEachField(2, of: resource) { scope throws(TraceDataError) in
                var library = ""
                try forEachField(1, of: scope) { scope throws(TraceDataError) in
                    try forEachField(1, of: scope) { name in library = String(decoding: name, as: UTF8.self) }
                }
                try forEachField(2, of: scope) { span throws(TraceDataError) in
                    spans.append(try ReceivedSpan(protobuf: span, scope: library, common, &allowance))
                }
            }
        }
        return spans
    }

    private init(
        protobuf bytes: ArraySlice<UInt8>, scope: String, _ common: [String: JSONValue],
        _ allowance: inout SpanAllowance
    ) throws(TraceDataError) {
        try allowance.takeSpan()
        self.scope = scope
        resource = common
        var reader = ProtobufReader(bytes)
        while let (field, value) = try reader.nextOfTrace() {
            switch (field, value) {
            case (1, .bytes(let bytes)): trace = Hexadecimal.text(bytes)
            case (2, .bytes(let bytes)): id = Hexadecimal.text(bytes)
            case (4, .bytes(let bytes)): parent = Hexadecimal.text(bytes)
            case (5, .bytes(let bytes)): name = String(decoding: bytes, as: UTF8.self)
            case (7, .fixed64(let time)): start = time
            case (8, .fixed64(let time)): end = time
            case (9, .bytes(let pair)): try Self.read(pair, into: &attributes, &allowance)
            case (15, .bytes(let status)):
                var reader = ProtobufReader(status)
                while let (field, value) = try reader.nextOfTrace() {
                    if field == 3, case .varint(2) = value { hasFailed = true }
                }
            default: break
            }
        }
    }

    private static func read(
        _ pair: ArraySlice<UInt8>, into attributes: inout [String: JSONValue], _ allowance: inout SpanAllowance
    ) throws(TraceDataError) {
        let (key, value) = try member(pair, depth: 0, &allowance)
        attributes[key] = value
    }

    /// Deeper lists and maps are left out, so that a request cannot exhaust the stack.
    private static let maximumDepth = 32

    /// A name with its value.
    private static func member(
        _ pair: ArraySlice<UInt8>, depth: Int, _ allowance: inout SpanAllowance
    ) throws(TraceDataError) -> (key: String, value: JSONValue) {
        try allowance.takeValue()
        var member = (key: "", value: JSONValue.null)
        var reader = ProtobufReader(pair)
        while let (field, value) = try reader.nextOfTrace() {
            guard case .bytes(let bytes) = value else { continue }
            if field == 1 { member.key = String(decoding: bytes, as: UTF8.self) }
            if field == 2 { member.value = try self.value(bytes, depth: depth, &allowance) }
        }
        return member
    }

    private static func value(
        _ bytes: ArraySlice<UInt8>, depth: Int, _ allowance: inout SpanAllowance
    ) throws(TraceDataError) -> JSONValue {
        var reader = ProtobufReader(bytes)
        guard let (field, value) = try reader.nextOfTrace() else { return .null }
        switch (field, value) {
        case (1, .bytes(let text)): return .string(String(decoding: text, as: UTF8.self))
        case (2, .varint(let bit)): return .bool(bit != 0)
        case (3, .varint(let number)): return .integer(Int64(bitPattern: number))
        case (4, .fixed64(let bits)): return .double(Double(bitPattern: bits))
        case (5, .bytes(let list)) where depth < maximumDepth:
            var elements: [JSONValue] = []
            try forEachField(1, of: list) { element throws(TraceDataError) in
                try allowance.takeValue()
                elements.append(try self.value(element, depth: depth + 1, &allowance))
            }
            return .array(elements)
        case (6, .bytes(let map)) where depth < maximumDepth:
            var members = JSONObject()
            try forEachField(1, of: map) { pair throws(TraceDataError) in
                let (key, value) = try member(pair, depth: depth + 1, &allowance)
                members[key] = value
            }
            return .object(members)
        default: return .null
        }
    }

    private static func forEachField(
        _ wanted: UInt64, of message: ArraySlice<UInt8>,
        _ body: (ArraySlice<UInt8>) throws(TraceDataError) -> Void
    ) throws(TraceDataError) {
        var reader = ProtobufReader(message)
        while let (field, value) = try reader.nextOfTrace() {
            if field == wanted, case .bytes(let bytes) = value { try body(bytes) }
        }
    }
}

extension ProtobufReader {
    fileprivate mutating func nextOfTrace() throws(TraceDataError) -> (field: UInt64, value: Value)? {
        do {
            return try next()
        } catch {
            throw TraceDataError(error.message)
        }
    }
}
