import HTTP
import OpenTelemetry

/// The OpenTelemetry collector that gets traces.
public struct TraceSettings: Sendable {
    /// Where traces are sent, with the path: `http://collector:4318/v1/traces`.
    public var url: String
    public var headers: HTTPHeaders
    public var proxy: HTTPProxy?
    public var tls: HTTPClientTLS = HTTPClientTLS()
    /// For one request; nil sets no limit.
    public var timeout: Duration? = .seconds(10)
    /// The attributes of the program that sends the traces.
    public var resource: [String: String] = ["service.name": "interlock"]
    var encoding: ExportRequest.Encoding = .json
    /// Log messages about environment settings that are ignored.
    var remarks: [String] = []

    public init(url: String, headers: HTTPHeaders = [:], proxy: HTTPProxy? = nil) {
        self.url = url
        self.headers = headers
        self.proxy = proxy
    }
}
