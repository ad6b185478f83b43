import HTTPServer
import JSON
import OpenTelemetry

/// The answer to a request with spans, in the format of the request, as OTLP has it.
struct SpanAnswer: Sendable {
    struct Refusal: Error {
        var status: Int
        var message: String
    }

    /// Before and after decompression.
    static let maximumBodyBytes = 16 << 20
    /// Of all requests that arrive or wait at one time.
    static let maximumTotalBodyBytes = 32 << 20

    private let request: HTTPServer.Request
    private let isJSON: Bool

    init(to request: HTTPServer.Request) {
        self.request = request
        isJSON = request.headers["Content-Type"]?.hasPrefix("application/json") == true
    }

    /// Reads the request, which may be large, so ask only for a sender who may send it.
    func spans() -> Result<[ReceivedSpan], Refusal> {
        guard request.path == "/v1/traces" else {
            return .failure(Refusal(status: 404, message: "only traces are accepted, at /v1/traces"))
        }
        guard request.method == "POST" else { return .failure(Refusal(status: 405, message: "use POST")) }
        let body: [UInt8]
        do throws(CompressionError) {
            body = try request.decompressedBody(limit: Self.maximumBodyBytes)
        } catch {
            return .failure(Self.refusal(error))
        }
        do throws(TraceDataError) {
            return .success(isJSON ? try ReceivedSpan.spans(json: body) : try ReceivedSpan.spans(protobuf: body))
        } catch {
            return .failure(Refusal(status: error.isTooLarge ? 413 : 400, message: "\(error)"))
        }
    }

    private static func refusal(_ error: CompressionError) -> Refusal {
        switch error {
        case .unknownEncoding(let name):
            Refusal(status: 415, message: "the compression \(name.prefix(20)) is not supported; use gzip or none")
        case .tooLarge(let limit):
            Refusal(status: 413, message: "the spans exceed \(limit >> 20) MiB; send fewer at a time")
        case .damaged: Refusal(status: 400, message: "the body cannot be decompressed")
        }
    }

    /// An empty message: everything was accepted.
    var acceptance: HTTPServer.Response { response(200, isJSON ? Array("{}".utf8) : []) }

    /// A `google.rpc.Status` with only its message, which is field 2.
    func refusal(_ status: Int, _ message: String) -> HTTPServer.Response {
        // A message can quote the request.
        let text = Array(String(decoding: message.utf8.prefix(124), as: UTF8.self).utf8)
        let body =
            isJSON
            ? (["message": .string(String(decoding: text, as: UTF8.self))] as JSONValue).bytes()
            : [0x12, UInt8(text.count)] + text
        return response(status, body)
    }

    private func response(_ status: Int, _ body: [UInt8]) -> HTTPServer.Response {
        var response = HTTPServer.Response(status: status)
        response.headers["Content-Type"] = isJSON ? "application/json" : "application/x-protobuf"
        response.body = .bytes(body)
        return response
    }
}
