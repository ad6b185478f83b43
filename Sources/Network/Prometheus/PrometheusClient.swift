import AWS
import HTTP
import Text

/// Sends instant queries to one server with Prometheus' API.
///
/// Every answer that is not certainly a number is an error: no data, a possibly partial answer, NaN. Queries are not
/// retried, because the caller repeats them soon. Safe to use from any task.
public final class PrometheusClient: Sendable {
    /// The server, and the limits of a query.
    public struct Configuration: Sendable {
        public var address: PrometheusAddress
        public var tls: HTTPClientTLS
        public var proxy: HTTPProxy?
        /// From a query to the last byte of its answer.
        public var timeout: Duration
        public var maximumAnswerBytes: Int
        package var signIn: PrometheusSignIn = PrometheusSignIn()

        public init(
            address: PrometheusAddress, tls: HTTPClientTLS = HTTPClientTLS(), proxy: HTTPProxy? = nil,
            timeout: Duration = .seconds(10), maximumAnswerBytes: Int = 4 << 20
        ) {
            self.address = address
            self.tls = tls
            self.proxy = proxy
            self.timeout = timeout
            self.maximumAnswerBytes = maximumAnswerBytes
        }
    }

    /// A query longer than this is not sent.
    public static let maximumQueryBytes = 1 << 20

    private let configuration: Configuration
    private let http: HTTPClient

    public init(_ configuration: Configuration) {
        self.configuration = configuration
        http = HTTPClient(
            configuration: .init(
                tls: configuration.tls, proxy: configuration.proxy,
                limits: HTTPTimeLimits(
                    connect: min(.seconds(5), configuration.timeout), idle: nil, total: configuration.timeout),
                maximumBodyBytes: configuration.maximumAnswerBytes))
    }

    /// The samples of an instant query: at least one, and all finite.
    ///
    /// - Parameter seconds: the instant, in seconds since 1970. It is sent, so that the answer does not depend on
    ///   Prometheus' clock, and a cached answer for another instant is detected.
    public func query(_ text: String, at seconds: Int64) async throws(PrometheusError) -> [PrometheusSample] {
        var request = try request(for: text, at: seconds)
        let signIn = configuration.signIn
        let secrets = try await signIn.sign(&request, for: configuration.address)
        let response: HTTPResponse
        do throws(HTTPError) {
            response = try await http.send(request)
        } catch {
            throw PrometheusError(error)
        }
        var body = response.body
        if response.status != 200 {
            if response.status == 403 { await signIn.doubt() }
            // The server's words go into statuses, and a gateway may repeat what it refuses.
            body = Array(SecretText.hide(secrets, in: String(decoding: body, as: UTF8.self)).utf8)
        }
        return try PrometheusAnswer(status: response.status, body: body, at: seconds, advice: signIn.advice).samples
    }

    public func shutdown() async { await http.shutdown() }

    private func request(for text: String, at seconds: Int64) throws(PrometheusError) -> HTTPRequest {
        guard text.utf8.count <= Self.maximumQueryBytes else {
            throw PrometheusError(
                .configuration, "the query is longer than \(Self.maximumQueryBytes) bytes; shorten it")
        }
        let headers: HTTPHeaders = [
            "Content-Type": "application/x-www-form-urlencoded", "Accept": "application/json",
            "User-Agent": "interlock",
        ]
        // Prometheus gives up before this client does, and returns its reason.
        let limit = max(1, configuration.timeout.components.seconds - 1)
        let form = [("query", text), ("time", String(seconds)), ("timeout", "\(limit)s")]
        let body = form.map { "\($0.0)=\(PercentEncoding.encode($0.1, except: "-._"))" }.joined(separator: "&")
        var request = HTTPRequest(
            method: "POST", url: configuration.address.base + "/api/v1/query", headers: headers, body: Array(body.utf8))
        // A query changes nothing.
        request.isIdempotent = true
        return request
    }
}
