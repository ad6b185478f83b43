import HTTP
import Prometheus

/// The Prometheus server that has the GPU utilization. Only the controller's command line sets it: if it were a setting
/// in the cluster, its author could make the controller send requests to any server.
public struct PrometheusAccess: Sendable, Hashable {
    static let maximumTokenBytes = 16 << 10

    public var url: String
    /// A file with a bearer token, read for each query. The controller sends it only over TLS or to the same machine.
    public var tokenFile: String?
    /// A file with the trusted certificate authorities in PEM; nil for those of the system.
    public var authorities: String?
    /// The environment with `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, and the variables of AWS' tools.
    public var environment: [String: String]
    /// Sent with each query, such as `X-Scope-OrgID`. Not for secrets.
    public var headers: HTTPHeaders = [:]
    /// The files with the values of secret headers, by the headers' names; read for each query.
    public var headerFiles: [String: String] = [:]
    /// For basic authentication, with the password in `passwordFile`.
    public var user: String?
    /// Read for each query.
    public var passwordFile: String?
    /// Whether queries are signed for Amazon Managed Service for Prometheus, with keys that `environment` leads to.
    public var signsForAWS: Bool = false
    /// The signing region; nil uses the one in the address, or else the one in the environment.
    public var region: String?
    /// Whether secrets may go to another machine without TLS.
    public var allowsHTTP: Bool = false

    public init(
        url: String, tokenFile: String? = nil, authorities: String? = nil, environment: [String: String] = [:]
    ) {
        self.url = url
        self.tokenFile = tokenFile
        self.authorities = authorities
        self.environment = environment
    }

    /// Why the settings are invalid; nil if they are valid.
    public var problem: String? {
        do throws(PrometheusError) {
            _ = try signIn(at: try PrometheusAddress(url))
            return nil
        } catch {
            return error.description
        }
    }

    func client() throws(PrometheusError) -> PrometheusClient {
        let address = try PrometheusAddress(url)
        let proxy = address.isLocal ? nil : HTTPProxy(environment: environment, scheme: address.scheme)
        var configuration = PrometheusClient.Configuration(
            address: address, tls: HTTPClientTLS(authorities: authorities.map { .file($0) }), proxy: proxy)
        configuration.signIn = try signIn(at: address)
        return PrometheusClient(configuration)
    }
}

/// Replaces a Prometheus server with an invalid address. Every query throws the error.
struct UnusablePrometheus: InstantQuerying {
    let error: PrometheusError

    func query(_ text: String, at seconds: Int64) async throws(PrometheusError) -> [PrometheusSample] { throw error }
}

extension PrometheusAccess {
    func querying() -> any InstantQuerying {
        do throws(PrometheusError) {
            return try client()
        } catch {
            return UnusablePrometheus(error: error)
        }
    }
}
