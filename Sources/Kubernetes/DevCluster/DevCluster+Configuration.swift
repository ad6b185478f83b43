import FoundationEssentials
import HTTPServer
import KubeCore

extension DevCluster {
    public struct Configuration: Sendable {
        /// The directory for state, keys and kubeconfigs; nil stores nothing.
        public var dataDirectory: String?
        /// 0 uses the port of the last run, or any free port.
        public var port: Int
        /// The kubeconfig of the first account is also written as `kubeconfig`.
        public var accounts: [Account]
        /// The number of changes per kind from which watches can resume.
        public var historyLimit: Int
        /// How long watches can resume from a change, and lists can continue from an old state.
        public var historyAge: Duration
        /// The limit of unread bytes per watch. The server ends the watch of a slower client.
        public var watchBufferBytes: Int
        /// The number of requests in `requestLog`; 0 records none.
        public var requestLogLimit: Int
        /// The limits for concurrent requests. The server answers others with 429.
        public var inFlight: InFlightLimits
        /// If false, `/readyz` fails until `becomeReady()` is called.
        public var isReadyAtStart: Bool
        public var limits: HTTPServer.Limits
        public var clock: @Sendable () -> Timestamp
        /// False only for tests in the same process. kubectl sends no token without TLS.
        package var usesTLS: Bool = true
        /// Whether each namespace gets the ConfigMap `kube-root-ca.crt`, as it does from kube-controller-manager.
        package var publishesRootCA: Bool = false

        public init(
            dataDirectory: String? = nil, port: Int = 0, accounts: [Account] = Account.standard,
            historyLimit: Int = 20_000,
            historyAge: Duration = .seconds(300), watchBufferBytes: Int = 4 << 20, requestLogLimit: Int = 10_000,
            inFlight: InFlightLimits = .none, isReadyAtStart: Bool = true,
            limits: HTTPServer.Limits = .init(),
            clock: @escaping @Sendable () -> Timestamp = DevCluster.systemClock
        ) {
            self.dataDirectory = dataDirectory
            self.port = port
            self.accounts = accounts
            self.historyLimit = historyLimit
            self.historyAge = historyAge
            self.watchBufferBytes = watchBufferBytes
            self.requestLogLimit = requestLogLimit
            self.inFlight = inFlight
            self.isReadyAtStart = isReadyAtStart
            self.limits = limits
            self.clock = clock
        }
    }

    /// Limits for concurrent requests, without watches; nil means no limit.
    public struct InFlightLimits: Sendable, Hashable {
        public var reading: Int?
        public var writing: Int?

        public init(reading: Int?, writing: Int?) {
            self.reading = reading
            self.writing = writing
        }

        public static let none = InFlightLimits(reading: nil, writing: nil)
    }

    /// The address of a started cluster, and the credentials for it.
    public struct Endpoint: Sendable {
        /// `https://127.0.0.1:<port>`.
        public let url: String
        public let caPEM: String
        /// Keyed by the account's name.
        public let tokens: [String: String]
    }

    /// The time of day.
    public static let systemClock: @Sendable () -> Timestamp = {
        Timestamp(microseconds: Int64(Date().timeIntervalSince1970 * 1_000_000))
    }

    /// Features of Kubernetes that this server does not have.
    public static let limits = [
        "It listens only on loopback. One process at a time can use a data directory.",
        "The cost of CEL rules is limited only when they run. Kubernetes also rejects definitions whose rules could become "
            + "too expensive. Sets and keyed lists are compared in their order.",
        "A list instead of a string with a format (date-time) is rejected; Kubernetes accepts it. Kubernetes reports more "
            + "causes for a malformed Scale.",
        "Admission policies are in force immediately. There is no audit log. Of the webhooks, only validating ones with a URL "
            + "are called.",
        "Every user may send every request, whatever the RBAC roles. Roles decide only on the verbs \"approve\" and "
            + "\"breakglass\" in access reviews, and on all verbs in the authorizer of admission policies.",
        "Versions of custom resources are converted by changing the apiVersion. Conversion webhooks are rejected.",
        "Nothing runs: Pods are not scheduled, Deployments create no ReplicaSets, and Services get no addresses. Built-in "
            + "kinds have only the most important defaults and checks.",
        "Controllers for namespaces, owner references and CustomResourceDefinitions work immediately, without a delay.",
        "Watches use only HTTP/1.1. Protobuf is accepted, but answers are JSON. There are no exec, logs, port-forward, "
            + "proxy and service account tokens.",
        "Data survives a crash of the process, but perhaps not a crash of the machine.",
    ]
}
