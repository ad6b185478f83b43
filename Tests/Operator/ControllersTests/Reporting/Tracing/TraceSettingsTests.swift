import HTTP
import JSON
import OpenTelemetry
import Testing

@testable import Controllers

@Suite("Traces: OpenTelemetry's variables and protocol")
struct TraceSettingsTests {
    private func settings(_ variables: [String: String], endpoint: String? = nil) throws -> TraceSettings? {
        var environment = ["OTEL_EXPORTER_OTLP_ENDPOINT": "http://collector:4318/"]
        for (name, value) in variables {
            environment[name.hasPrefix("OTEL") ? name : "OTEL_EXPORTER_OTLP_\(name)"] = value
        }
        return try TraceSettings(environment: environment, endpoint: endpoint)
    }

    @Test("a variable for traces replaces that for all signals, and its endpoint gets no path")
    func precedence() throws {
        #expect(try settings(["TRACES_ENDPOINT": ""])?.url == "http://collector:4318/v1/traces")
        let own = try #require(
            try settings([
                "TRACES_ENDPOINT": "https://traces/in", "HEADERS": "a=1", "TRACES_HEADERS": "b = x%20y=",
                "TIMEOUT": "250",
                "TRACES_PROTOCOL": "http/protobuf", "PROTOCOL": "grpc", "CERTIFICATE": "/ca",
                "OTEL_RESOURCE_ATTRIBUTES": "service.name=a,k8s.cluster.name=prod", "OTEL_SERVICE_NAME": "gate",
            ]))
        #expect((own.url, own.headers, own.timeout) == ("https://traces/in", ["b": "x y="], .milliseconds(250)))
        #expect((own.encoding, own.tls.authorities, own.remarks) == (.protobuf, .file("/ca"), []))
        #expect(own.resource == ["service.name": "gate", "k8s.cluster.name": "prod"])
    }

    @Test("the variables turn traces off, unless the option names a collector")
    func off() throws {
        for variables in [["OTEL_SDK_DISABLED": "TRUE"], ["OTEL_TRACES_EXPORTER": "none"]] {
            #expect(try settings(variables) == nil)
            #expect(try settings(variables, endpoint: "http://other")?.url == "http://other/v1/traces")
        }
    }

    @Test("what other programs understand does not stop the controller; what is broken does, without its value")
    func unusable() throws {
        let remarked = try settings(["PROTOCOL": "grpc", "TIMEOUT": "5s", "OTEL_RESOURCE_ATTRIBUTES": "a"])
        #expect(remarked?.remarks.count == 3)
        for variables in [["HEADERS": "hunter2"], ["ENDPOINT": "https://a:hunter2@b"], ["CLIENT_KEY": "/key"]] {
            let error = #expect(throws: TraceSettings.Failure.self) { try settings(variables) }
            #expect(error?.description.contains("hunter2") == false)
        }
    }

    @Test("both encodings carry the same span")
    func encodings() throws {
        let span = ExportedSpan(
            trace: String(repeating: "0a", count: 16), id: "00000000000000ff", parent: "1000000000000001",
            name: "task ü",
            start: 1_798_000_000_000_000_000, end: 1_798_000_001_000_000_000, failure: "no",
            attributes: ["long": String(repeating: "x", count: 200)])
        let request = ExportRequest(resource: ["service.name": "gate"], scope: "interlock", spans: [span])
        let read = try #require(try ReceivedSpan.spans(protobuf: request.bytes(as: .protobuf)).first)
        #expect((read.trace, read.id, read.name, read.end) == (span.trace, span.id, span.name, span.end))
        #expect(read.hasFailed && read.parent == span.parent)
        #expect(request.json["resourceSpans"]?[0]?["scopeSpans"]?[0]?["spans"]?[0]?["spanId"]?.stringValue == span.id)
    }

    @Test("a partial success is read from both encodings, and a full one is none")
    func partialSuccess() {
        let json = Array(#"{"partialSuccess":{"rejectedSpans":"3","errorMessage":"old"}}"#.utf8)
        for body in [json, [0x0A, 7, 0x08, 3, 0x12, 3] + "old".utf8] {
            let partial = PartialSuccess(answer: body)
            #expect(partial?.rejectedSpans == 3 && partial?.message == "old")
        }
        for text in ["", "{}", #"{"partialSuccess":{}}"#, "\n\0", "OK"] {
            #expect(PartialSuccess(answer: Array(text.utf8)) == nil)
        }
    }
}
