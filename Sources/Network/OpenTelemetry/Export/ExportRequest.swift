import JSON
import Text

/// OTLP's `ExportTraceServiceRequest`, with one resource and one scope.
package struct ExportRequest: Sendable, Hashable {
    /// The values of `OTEL_EXPORTER_OTLP_PROTOCOL` that work over HTTP.
    package enum Encoding: String, Sendable, Hashable {
        case json = "http/json"
        case protobuf = "http/protobuf"

        package var contentType: String { self == .json ? "application/json" : "application/x-protobuf" }
    }

    package var resource: [String: String]
    package var scope: String
    package var spans: [ExportedSpan]

    package init(resource: [String: String], scope: String, spans: [ExportedSpan]) {
        self.resource = resource
        self.scope = scope
        self.spans = spans
    }

    package func bytes(as encoding: Encoding) -> [UInt8] { encoding == .json ? json.bytes() : protobuf }

    package var json: JSONValue {
        func attributes(_ values: [String: String]) -> JSONValue {
            .array(
                values.sorted { $0.key < $1.key }.map { ["key": .string($0), "value": ["stringValue": .string($1)]] })
        }
        let spans = spans.map { span in
            var members: JSONObject = [
                "traceId": .string(span.trace), "spanId": .string(span.id), "name": .string(span.name), "kind": 1,
                "startTimeUnixNano": .string(String(span.start)), "endTimeUnixNano": .string(String(span.end)),
                "attributes": attributes(span.attributes),
            ]
            if let parent = span.parent { members["parentSpanId"] = .string(parent) }
            if let failure = span.failure { members["status"] = ["code": 2, "message": .string(failure)] }
            return JSONValue.object(members)
        }
        return [
            "resourceSpans": [
                [
                    "resource": ["attributes": attributes(resource)],
                    "scopeSpans": [["scope": ["name": .string(scope)], "spans": .array(spans)]],
                ]
            ]
        ]
    }

    private var protobuf: [UInt8] {
        var request = Message()
        request.add(1) { resourceSpans in
            resourceSpans.add(1) { $0.add(1, attributes: resource) }
            resourceSpans.add(2) { scopeSpans in
                scopeSpans.add(1) { $0.add(1, bytes: scope.utf8) }
                for span in spans { scopeSpans.add(2) { $0.addFields(of: span) } }
            }
        }
        return request.bytes
    }
}

/// A message of protobuf that is being written.
private struct Message {
    private(set) var bytes: [UInt8] = []

    mutating func addFields(of span: ExportedSpan) {
        add(1, hexadecimal: span.trace)
        add(2, hexadecimal: span.id)
        if let parent = span.parent { add(4, hexadecimal: parent) }
        add(5, bytes: span.name.utf8)
        add(6, number: 1)
        add(7, time: span.start)
        add(8, time: span.end)
        add(9, attributes: span.attributes)
        guard let failure = span.failure else { return }
        add(15) { status in
            status.add(2, bytes: failure.utf8)
            status.add(3, number: 2)
        }
    }

    mutating func add(_ field: UInt64, attributes: [String: String]) {
        for (key, value) in attributes.sorted(by: { $0.key < $1.key }) {
            add(field) { pair in
                pair.add(1, bytes: key.utf8)
                pair.add(2) { $0.add(1, bytes: value.utf8) }
            }
        }
    }

    mutating func add(_ field: UInt64, write: (inout Message) -> Void) {
        var inner = Message()
        write(&inner)
        add(field, bytes: inner.bytes)
    }

    mutating func add(_ field: UInt64, bytes content: some Collection<UInt8>) {
        append(field << 3 | 2)
        append(UInt64(content.count))
        bytes += content
    }

    private mutating func add(_ field: UInt64, hexadecimal text: String) {
        let digits = text.utf8.compactMap(Hexadecimal.value)
        add(field, bytes: stride(from: 1, to: digits.count, by: 2).map { digits[$0 - 1] << 4 | digits[$0] })
    }

    private mutating func add(_ field: UInt64, number: UInt64) {
        append(field << 3)
        append(number)
    }

    private mutating func add(_ field: UInt64, time: UInt64) {
        append(field << 3 | 1)
        bytes += (0..<8).map { UInt8(truncatingIfNeeded: time >> (8 * $0)) }
    }

    private mutating func append(_ number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        bytes.append(UInt8(rest))
    }
}
