import DevCluster
import HTTP
import KubeClient

extension TestCluster {
    /// A server with Interlock's kinds. Each test gets a copy, because installing them takes longer than many tests.
    private static let withDefinitions = Task {
        // Each watch of a controller has its own connection, and their handshakes can take half of a test's time.
        var configuration = DevCluster.Configuration()
        configuration.usesTLS = false
        let server = DevCluster(configuration: configuration)
        let admin = client(of: try await server.start(), as: "admin")
        try await TestCluster(admin: Connection(admin)).installDefinitions()
        await admin.shutdown()
        return server
    }

    /// Runs `body` with an API server in this process. Only Interlock's kinds are installed.
    public static func withDevCluster<Result: Sendable>(
        patience: Duration = .seconds(120), _ body: (TestCluster) async throws -> Result
    ) async throws -> Result {
        let server = try DevCluster(copying: try await withDefinitions.value)
        let endpoint = try await server.start()
        let clients = ["admin", "controller"].map { client(of: endpoint, as: $0) }
        let cluster = TestCluster(
            admin: Connection(clients[0]), controller: Connection(clients[1]), patience: patience)
        let result: Swift.Result<Result, any Error>
        do {
            result = .success(try await body(cluster))
        } catch {
            result = .failure(error)
        }
        for client in clients { await client.shutdown() }
        await server.shutdown()
        return try result.get()
    }

    /// A client of a running DevCluster with one of its accounts.
    public static func client(of endpoint: DevCluster.Endpoint, as account: String) -> APIClient {
        APIClient(
            configuration: .init(
                server: endpoint.url, tls: HTTPClientTLS(authorities: .bytes(Array(endpoint.caPEM.utf8))),
                credentials: .token(endpoint.tokens[account] ?? "")))
    }
}

/// An external API server that the tests of a run share, one at a time. All Interlock objects are deleted before each
/// test.
public actor SharedServer {
    private let admin: APIClient
    private let cluster: TestCluster
    private var isTaken = false
    private var waiters: [CheckedContinuation<Void, Never>] = []

    /// - Parameters:
    ///   - kubeconfig: of a user with all permissions.
    ///   - controllerKubeconfig: for the controller; nil uses the same.
    public init(kubeconfig: String, controllerKubeconfig: String? = nil, patience: Duration = .seconds(120)) throws {
        func client(_ path: String) throws -> APIClient {
            APIClient(configuration: try Kubeconfig.load(path: path, environment: [:]).clientConfiguration())
        }
        let admin = try client(kubeconfig)
        self.admin = admin
        cluster = TestCluster(
            admin: .init(admin), controller: try controllerKubeconfig.map { .init(try client($0)) }, patience: patience)
    }

    /// Runs `body` while no other test uses the server.
    public func withTurn<Result: Sendable>(
        _ body: @Sendable (TestCluster) async throws -> Result
    ) async throws -> Result {
        await take()
        defer { give() }
        try await cluster.installDefinitions()
        try await cluster.wipe(through: admin)
        return try await body(cluster)
    }

    private func take() async {
        guard isTaken else {
            isTaken = true
            return
        }
        await withCheckedContinuation { waiters.append($0) }
    }

    private func give() {
        if waiters.isEmpty { isTaken = false } else { waiters.removeFirst().resume() }
    }
}
