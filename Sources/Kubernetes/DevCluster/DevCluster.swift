import HTTPServer
import JSON
import KubeCore
import Synchronization

/// A small Kubernetes API server in this process, for tests and for trying Interlock without a cluster.
///
/// It listens only on loopback. `limits` lists what it does not do.
public final class DevCluster: Sendable {
    private struct Running {
        let server: HTTPServer
        let api: APIServer
        let endpoint: Endpoint
        let log: StoreLog?
        let lock: Int32?
        let ticker: Task<Void, Never>
    }

    private let configuration: Configuration
    /// The objects and kinds of another cluster that this one starts with; nil if it is not a copy.
    private let original: ClusterState?
    private let requests: RequestLog
    // A mutex: start and stop are short, and nothing may run between their steps.
    private let running = Mutex<Running?>(nil)

    public init(configuration: Configuration = Configuration()) {
        self.configuration = configuration
        original = nil
        requests = RequestLog(limit: configuration.requestLogLimit)
    }

    /// Creates a cluster that starts with the objects and kinds that a running cluster has now, and stores nothing.
    ///
    /// Starting a copy takes some milliseconds, because schemas and rules are not compiled again.
    public init(copying other: DevCluster) throws(DevClusterError) {
        original = try other.started().api.copyOfState()
        var configuration = other.configuration
        configuration.dataDirectory = nil
        configuration.port = 0
        self.configuration = configuration
        requests = RequestLog(limit: configuration.requestLogLimit)
    }

    /// Loads the stored state, starts to listen, and writes the kubeconfigs if there is a data directory.
    ///
    /// A stopped cluster can be started again; a running one cannot.
    public func start() async throws(DevClusterError) -> Endpoint {
        guard running.withLock({ $0 == nil }) else { throw .alreadyStarted }
        let home = try configuration.dataDirectory.map { (path) throws(DevClusterError) in
            try ClusterHome(path: path)
        }
        do {
            return try await start(in: home)
        } catch {
            let isRunning = running.withLock { $0 != nil }
            if isRunning { await shutdown() } else if let home { StoreFile.unlock(home.lock) }
            throw error
        }
    }

    private func start(in home: ClusterHome?) async throws(DevClusterError) -> Endpoint {
        let identity = try ClusterIdentity.load(home, accounts: configuration.accounts)
        let (store, log) = try openStore(home)
        let clock = configuration.clock
        var state = original?.copy() ?? ClusterState(store: store, log: log, now: clock())
        if configuration.publishesRootCA { NamespaceController.publish(rootCA: identity.authority.caPEM, in: &state) }
        state.makeStandardNamespaces()
        let authenticator = Authenticator(accounts: configuration.accounts, tokens: identity.tokens)
        let api = APIServer(
            state: state, authenticator: authenticator, requests: requests,
            watchBufferBytes: configuration.watchBufferBytes, inFlight: InFlightLimit(configuration.inFlight),
            isReady: configuration.isReadyAtStart, clock: clock)
        let (server, address) = try await listen(identity, home, api)
        let scheme: String = configuration.usesTLS ? "https" : "http"
        let endpoint = Endpoint(
            url: "\(scheme)://127.0.0.1:\(address.port)", caPEM: identity.authority.caPEM, tokens: identity.tokens)
        let ticker = Task {
            while !Task.isCancelled {
                try? await Task.sleep(for: .milliseconds(200))
                api.tick()
            }
        }
        running.withLock {
            $0 = Running(server: server, api: api, endpoint: endpoint, log: log, lock: home?.lock, ticker: ticker)
        }
        try home?.remember(port: address.port)
        if let home { try writeKubeconfigs(to: home.path) }
        return endpoint
    }

    private func openStore(_ home: ClusterHome?) throws(DevClusterError) -> (ObjectStore, StoreLog?) {
        let limits = ObjectStore.HistoryLimits(count: configuration.historyLimit, age: configuration.historyAge)
        guard let home else { return (ObjectStore(limits: limits), nil) }
        return try StoreLog.open(home.path + "/store.log", limits: limits)
    }

    private func listen(
        _ identity: ClusterIdentity, _ home: ClusterHome?, _ api: APIServer
    ) async throws(DevClusterError) -> (HTTPServer, HTTPServer.BoundAddress) {
        let tls = HTTPServer.TLS(
            certificateChain: Array(identity.authority.serverPEM.utf8),
            privateKey: Array(identity.authority.serverKeyPEM.utf8))
        var ports = [configuration.port]
        // The port of the last run keeps kubeconfigs valid; if another program uses it, any port will do.
        if configuration.port == 0, let port = home?.lastPort { ports.insert(port, at: 0) }
        var reason = ""
        for port in ports {
            let server = HTTPServer(
                configuration: .init(
                    host: "127.0.0.1", port: port, tls: configuration.usesTLS ? tls : nil, limits: configuration.limits)
            ) { request in await api.respond(to: request) }
            do {
                return (server, try await server.start())
            } catch {
                reason = "\(error)"
            }
        }
        throw .cannotListen(reason)
    }

    /// Ends all watches, finishes running requests and closes the store. A second call does nothing.
    public func shutdown() async {
        let running = running.withLock { running in
            defer { running = nil }
            return running
        }
        guard let running else { return }
        running.ticker.cancel()
        running.api.finishWatches()
        await running.server.shutdown()
        await running.api.closeWebhookConnections()
        running.log?.close()
        if let lock = running.lock { StoreFile.unlock(lock) }
    }

    /// A kubeconfig for the account `name`, as YAML.
    public func kubeconfig(for name: String) throws(DevClusterError) -> String {
        let endpoint = try started().endpoint
        guard let token = endpoint.tokens[name] else {
            let known = endpoint.tokens.keys.sorted().joined(separator: ", ")
            throw .cannotUse(name, "there is no such account; the accounts are \(known)")
        }
        return Kubeconfig.text(account: name, server: endpoint.url, caPEM: endpoint.caPEM, token: token)
    }

    /// Writes `kubeconfig-<account>` for each account, and `kubeconfig` for the first, readable by their owner only.
    public func writeKubeconfigs(to directory: String) throws(DevClusterError) {
        try StoreFile.makeDirectory(directory)
        for (index, account) in configuration.accounts.enumerated() {
            let text = try kubeconfig(for: account.name)
            try StoreFile.replace("\(directory)/kubeconfig-\(account.name)", with: Array(text.utf8))
            if index == 0 { try StoreFile.replace("\(directory)/kubeconfig", with: Array(text.utf8)) }
        }
    }

    private func started() throws(DevClusterError) -> Running {
        guard let running = running.withLock({ $0 }) else { throw .notStarted }
        return running
    }
}

extension DevCluster {
    /// Makes `/readyz` succeed.
    public func becomeReady() throws(DevClusterError) {
        try started().api.becomeReady()
    }

    /// Drops the history: watches and lists that started before get 410.
    public func compact() throws(DevClusterError) {
        try started().api.compact()
    }

    /// Injects a fault into the next requests that match it.
    public func inject(_ fault: Fault) throws(DevClusterError) {
        try started().api.faults.add(fault)
    }

    public func removeFaults() throws(DevClusterError) {
        try started().api.faults.removeAll()
    }

    /// Ends all open watches, as a restart of the server does.
    public func finishWatches() throws(DevClusterError) {
        try started().api.finishWatches()
    }

    /// The most recent requests with a valid token, oldest first.
    public var requestLog: [LoggedRequest] { requests.all }
}
