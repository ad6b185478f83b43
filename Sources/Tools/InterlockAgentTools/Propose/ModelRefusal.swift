import Controllers
import HTTP
import JSON
import KubeCore

/// An answer of a model's server that is none of the model.
struct ModelRefusal {
    enum Remedy: Hashable {
        case otherDialect
        /// For as long as the server says, if it does.
        case pause(Duration?)
        case none
    }

    let status: Int
    let remedy: Remedy
    /// The server's own words.
    let message: String

    /// - Parameter key: some servers repeat it, and the message must not.
    init(_ response: HTTPResponse, key: String?, now: Timestamp) {
        // Proxies answer with text or HTML.
        let document = try? JSONValue(parsing: response.body)
        let error = (document?[0] ?? document).map { $0["error"] ?? $0 }
        let words =
            error?["message"]?.stringValue ?? error?.stringValue
            ?? String(decoding: response.body.prefix(4_096), as: UTF8.self)
        // Servers without keys get a word such as "none", which is no secret.
        let secret = key.flatMap { $0.count >= 8 ? $0 : nil }
        let pieces = secret.map { words.prefix(4_096).split(separator: $0, omittingEmptySubsequences: false) }
        message = String((pieces?.joined(separator: "***") ?? words).prefix(300))
        status = response.status
        let code = error?["code"]?.stringValue
        switch status {
        case _ where code == "insufficient_quota" || code == "content_filter": remedy = .none
        case 400, 422: remedy = .otherDialect
        case 408, 429, 500, 502, 503, 504, 529: remedy = .pause(Self.pause(in: response.headers, now: now))
        default: remedy = .none
        }
    }

    private static func pause(in headers: HTTPHeaders, now: Timestamp) -> Duration? {
        guard let text = headers["Retry-After"] else { return nil }
        if let seconds = Double(text), seconds >= 0 { return .seconds(Int(min(seconds, 86_400).rounded(.up))) }
        return HTTPDate.timestamp(text).map { max(.zero, $0 - now) }
    }
}
