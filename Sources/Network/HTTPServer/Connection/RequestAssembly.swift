import NIOCore
import NIOHTTP1

/// What the response needs to know about its request.
struct RequestSummary {
    var isHead: Bool
    var isKeepAlive: Bool
    var isVersion10: Bool
    /// Whether the whole request had arrived when it was answered.
    var isComplete = false
}

/// A request whose body is still arriving, with the checks of its head.
struct RequestAssembly {
    private let head: HTTPRequestHead
    private var body: [UInt8] = []
    let share: BodyBudget.Share

    init(_ head: HTTPRequestHead, budget: BodyBudget) {
        self.head = head
        share = BodyBudget.Share(of: budget)
    }

    private var isVersion10: Bool { head.version == .http1_0 }

    var summary: RequestSummary {
        RequestSummary(
            isHead: head.method == .HEAD, isKeepAlive: head.isKeepAlive,
            isVersion10: isVersion10, isComplete: true)
    }

    /// Whether the client waits for a 100 answer before it sends the body (RFC 9110, section 10.1.1).
    var expectsContinue: Bool {
        !isVersion10 && head.headers.first(name: "Expect")?.lowercased() == "100-continue"
    }

    /// Why the request is rejected before its body is read.
    func refusal(limits: HTTPServer.Limits) -> (status: Int, reason: String)? {
        guard head.version == .http1_1 || head.version == .http1_0 else {
            return (505, "The protocol is HTTP/1.1 or HTTP/1.0.")
        }
        let headerBytes = head.headers.reduce(head.uri.utf8.count) { $0 + $1.name.utf8.count + $1.value.utf8.count + 4 }
        if headerBytes > limits.maximumHeaderBytes { return (431, Self.headerTooLarge(limits.maximumHeaderBytes)) }
        if !isVersion10, head.headers[canonicalForm: "Host"].count != 1 {
            return (400, "An HTTP/1.1 request needs exactly one Host field.")
        }
        if head.headers.contains(name: "Expect"), !isVersion10, !expectsContinue {
            return (417, "The only expectation that can be met is 100-continue.")
        }
        let length = head.headers.first(name: "Content-Length").flatMap { Int($0) } ?? 0
        if length > limits.maximumBodyBytes { return (413, Self.tooLarge(limits.maximumBodyBytes)) }
        return nil
    }

    /// `false` if the body is larger than `limit`.
    mutating func append(_ buffer: ByteBuffer, limit: Int) -> Bool {
        guard body.count + buffer.readableBytes <= limit else { return false }
        body.append(contentsOf: buffer.readableBytesView)
        return true
    }

    func request(remoteAddress: String, peerCertificate: [UInt8]?) throws(HTTPServerError) -> HTTPServer.Request {
        try HTTPServer.Request(
            method: head.method.rawValue, target: head.uri,
            headers: HTTPHeaderFields(head.headers.map { ($0.name, $0.value) }), body: body,
            remoteAddress: remoteAddress, peerCertificate: peerCertificate)
    }

    static func tooLarge(_ limit: Int) -> String {
        "The request's body is larger than the \(limit) bytes that are accepted."
    }

    static func tooManyAtOnce(_ limit: Int) -> String {
        "The bodies of all open requests are larger than the \(limit) bytes that are accepted concurrently; try again."
    }

    static func headerTooLarge(_ limit: Int) -> String {
        "The request's header is larger than the \(limit) bytes that are accepted."
    }
}
