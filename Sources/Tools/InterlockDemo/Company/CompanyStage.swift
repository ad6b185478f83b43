import Controllers
import Cryptography
import DevCluster
import Evidence
import FoundationEssentials
import HTTP
import HTTPServer
import InterlockAPI
import InterlockClient
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Metrics
import SSHSignature

/// An API server, the real controller and the simulations around them, all in this process and at one time of day.
final class CompanyStage: Sendable {
    /// The longest that the API server grants. Shorter watches would end with each jump of the time.
    static let watchTimeout = Duration.seconds(86_400)

    let time: PastTime
    let prometheus = SimulatedPrometheus()
    let journal: JournalFolder
    let controller: InterlockController
    let admin: ClusterSession
    let logger: Logger
    private let cluster: DevCluster
    private let metricsServer: HTTPServer
    private let certificateFolder: String
    private let agents: [String]
    /// The webhook needs a client for other replicas, although there are none.
    private let peers: HTTPClient = HTTPClient()
    private let sessions: [String: ClusterSession]

    /// Starts the servers. The kubeconfigs and the journal go to `folder`.
    init(_ script: CompanyScript, folder: URL, port: Int, logger: Logger) async throws {
        self.logger = logger
        certificateFolder = folder.appending(path: "webhook").path
        agents = script.accounts.filter { $0.user.groups.contains(AdmissionManifests.agentGroup) }.map(\.user.name)
        let time = PastTime(start: script.start ?? .systemNow())
        self.time = time
        journal = JournalFolder(folder.appending(path: "journal").path)
        try FileManager.default.createDirectory(atPath: journal.path, withIntermediateDirectories: false)
        // Watches resume after a jump of days.
        let lasting = Duration.seconds(400 * 86_400)
        var serving = DevCluster.Configuration(
            port: port, accounts: script.accounts, historyAge: lasting, requestLogLimit: 0, clock: { time.now })
        serving.publishesRootCA = true
        cluster = DevCluster(configuration: serving)
        _ = try await cluster.start()
        try cluster.writeKubeconfigs(to: folder.path)
        var sessions: [String: ClusterSession] = [:]
        for account in script.accounts {
            let path = folder.appending(path: "kubeconfig-\(account.name)").path
            let configuration = try Kubeconfig.load(path: path, environment: [:]).clientConfiguration()
            sessions[account.name] = ClusterSession(
                client: APIClient(configuration: configuration), namespace: "default")
        }
        self.sessions = sessions
        admin = try Self.session(of: DemoUser.admin.rawValue, among: sessions)
        metricsServer = HTTPServer(configuration: .init(host: "127.0.0.1", port: 0)) { [prometheus] in
            prometheus.answer($0)
        }
        var configuration = InterlockController.Configuration(
            expectedAdmission: try Manifests.expectedAdmission(
                agentGroups: [AdmissionManifests.agentGroup], namespace: Manifests.defaultNamespace),
            admissionGrace: .zero)
        configuration.prometheus = PrometheusAccess(url: "http://127.0.0.1:\(try await metricsServer.start().port)")
        configuration.recordsVerdicts = true
        configuration.journal = JournalSettings(folder: journal, key: try PrivateKey(SigningKey(.ed25519)))
        let client = try Self.session(of: "controller", among: sessions).client
        controller = InterlockController(
            access: APIClusterClient(client),
            sources: InformersWithoutKarpenter(
                base: APIClientInformers(client, watchTimeout: Self.watchTimeout, logger: logger)),
            events: APIEventSink(client), configuration: configuration, now: { time.now }, logger: logger)
    }

    func session(of user: String) throws -> ClusterSession { try Self.session(of: user, among: sessions) }

    private static func session(of user: String, among sessions: [String: ClusterSession]) throws -> ClusterSession {
        guard let session = sessions[user] else {
            throw ClientError(.invalid, "there is no user \(printable(user)); add it to people")
        }
        return session
    }

    /// Installs Interlock, and runs the controller during `body`.
    func serving(_ body: () async throws -> Void) async throws {
        try await admin.installEmbedded()
        let port: Int = try await LocalPort.unused()
        try await admin.guardEmbeddedWrites(certificateIn: certificateFolder, port: port, users: agents)
        let webhook: StampWebhook = controller.webhook(
            folder: certificateFolder, host: "127.0.0.1", port: port, namespace: Manifests.defaultNamespace,
            events: nil,
            peers: peers, metrics: MetricsSystem.factory, logger: logger)
        try await withThrowingDiscardingTaskGroup { group in
            defer { group.cancelAll() }
            group.addTask { await self.controller.run() }
            group.addTask { await webhook.run() }
            group.addTask { await SimulatedWorkloads(session: self.admin, time: self.time, logger: self.logger).run() }
            try await admin.awaitAdmissionRecord()
            // Creation times are whole seconds, and only objects from after the record have a proven requester.
            time.jump(to: time.now + .seconds(2))
            try await body()
        }
    }

    func stop() async {
        for session in sessions.values { await session.client.shutdown() }
        await peers.shutdown()
        await metricsServer.shutdown()
        await cluster.shutdown()
    }
}
