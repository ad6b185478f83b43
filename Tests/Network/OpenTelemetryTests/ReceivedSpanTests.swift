import Foundation
import JSON
import OpenTelemetry
import Seeds
import Testing

@Suite("Spans of other programs")
struct ReceivedSpanTests {
    /// A request of the OpenTelemetry SDK for Python 1.46.1.
    private static func request() throws -> [UInt8] {
        let folder = URL(filePath: #filePath).deletingLastPathComponent()
        return Array(try Data(contentsOf: folder.appending(path: "Fixtures/python-sdk.bin")))
    }

    @Test("the spans of the SDK for Python are read")
    func python() throws {
        let spans = try ReceivedSpan.spans(protobuf: try Self.request())
        #expect(
            spans.map(\.name) == [
                "chat large-1", "execute_tool query_metrics", "chat", "invoke_agent devops-assistant",
            ])
        #expect(Set(spans.map(\.trace)) == ["b67f1ccacd962be942898492cb13212c"])
        #expect(spans[0].parent == "b14a273dfe63dd94" && spans[3].id == "b14a273dfe63dd94" && spans[3].parent == "")
        #expect(spans[0].integer("gen_ai.usage.input_tokens") == 1_200 && spans[0].end >= spans[0].start)
        #expect(spans[0].text("service.name") == "devops-assistant")
        #expect(spans.allSatisfy { $0.scope == "agent" })
    }

    @Test("the same request in JSON gives the same")
    func json() throws {
        let text = """
            {"resourceSpans": [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "a"}}]},
            "scopeSpans": [{"spans": [{"traceId": "B67F1CCACD962BE942898492CB13212C", "spanId": "b14a273dfe63dd94",
            "name": "chat", "startTimeUnixNano": "5", "endTimeUnixNano": "7", "status": {"code": 2},
            "attributes": [{"key": "n", "value": {"intValue": "12"}}]}]}]}]}
            """
        let span = try #require(try ReceivedSpan.spans(json: Array(text.utf8)).first)
        #expect(span.trace == "b67f1ccacd962be942898492cb13212c" && span.hasFailed && (span.start, span.end) == (5, 7))
        #expect(span.integer("n") == 12 && span.text("service.name") == "a")
    }

    @Test("a request with too many values or spans is refused with the limit, in both formats")
    func limits() throws {
        func field(_ number: UInt8, _ bytes: [UInt8]) -> [UInt8] {
            var head: [UInt8] = [number << 3 | 2]
            for shift in [0, 7, 14] { head.append(UInt8(truncatingIfNeeded: bytes.count >> shift) | 0x80) }
            return head + [UInt8(bytes.count >> 21)] + bytes
        }
        func empty(_ number: UInt8, times count: Int) -> [UInt8] {
            let one: [UInt8] = [number << 3 | 2, 0]
            return Array(repeatElement(one, count: count).joined())
        }
        func json(spans count: Int, name: String = "") -> [UInt8] {
            let spans = String(repeating: "{},", count: count - 1) + #"{"name":"\#(name)"}"#
            return Array(#"{"resourceSpans":[{"scopeSpans":[{"spans":[\#(spans)]}]}]}"#.utf8)
        }
        func refusal(_ read: () throws -> [ReceivedSpan]) -> String? {
            let error = #expect(throws: TraceDataError.self) { try read() }
            return error?.isTooLarge == true ? error?.description : nil
        }
        let (spans, values) = (SpanAllowance.maximumSpans, SpanAllowance.maximumValues)
        let list = field(2, field(9, field(2, field(5, empty(1, times: values)))))
        let numbers = Array("[\(String(repeating: "1,", count: values))1]".utf8)
        for (message, limit) in [
            (
                refusal { try ReceivedSpan.spans(protobuf: field(1, field(2, empty(2, times: spans + 1)))) },
                "50000 spans"
            ),
            (refusal { try ReceivedSpan.spans(protobuf: field(1, field(2, list))) }, "500000 values"),
            (refusal { try ReceivedSpan.spans(json: json(spans: spans + 1)) }, "50000 spans"),
            (refusal { try ReceivedSpan.spans(json: numbers) }, "500000 values"),
        ] {
            #expect(message?.contains(limit) == true, "\(limit)")
        }
        // Commas within a text are no values.
        let name = #"\""# + String(repeating: ",", count: values)
        #expect(try ReceivedSpan.spans(json: json(spans: spans, name: name)).count == spans)
    }

    @Test("a damaged request is an error, and no trap")
    func damaged() throws {
        var generator = SeededGenerator()
        let request = try Self.request()
        for _ in 0..<20_000 {
            var bytes = request
            bytes.mutate(using: &generator)
            do throws(TraceDataError) { _ = try ReceivedSpan.spans(protobuf: bytes) } catch {}
        }
        #expect(throws: TraceDataError.self) { try ReceivedSpan.spans(protobuf: request.dropLast(3)) }
        #expect(throws: TraceDataError.self) { try ReceivedSpan.spans(json: Array("{".utf8)) }
    }
}
