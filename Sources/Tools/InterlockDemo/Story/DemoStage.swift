import DevCluster
import FoundationEssentials
import InterlockClient
import KubeClient
import KubeCore
import Programs
import YAML

/// The users of the story. The raw value is the account's name on the DevCluster.
enum DemoUser: String, Sendable, CaseIterable {
    case admin
    case alice
    case bob
    case agent = "agent-bot"
}

/// An API server, a controller, and a connection for each user.
final class DemoStage {
    let folder: URL
    let endpoint: DevCluster.Endpoint
    private let environment: [String: String]
    private let cluster: DevCluster
    private let sessions: [DemoUser: ClusterSession]
    private var controller: BackgroundProgram?
    private var webhookArguments: [String] = []

    /// Starts the API server; its kubeconfigs and the controller's log go to `folder`.
    init(folder: URL, port: Int, environment: [String: String]) async throws {
        self.environment = environment
        self.folder = folder
        try FileManager.default.createDirectory(
            at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        var serving = DevCluster.Configuration(port: port)
        serving.publishesRootCA = true
        cluster = DevCluster(configuration: serving)
        endpoint = try await cluster.start()
        try cluster.writeKubeconfigs(to: folder.path)
        var sessions: [DemoUser: ClusterSession] = [:]
        for user in DemoUser.allCases {
            let path = folder.appendingPathComponent("kubeconfig-\(user.rawValue)").path
            let configuration = try Kubeconfig.load(path: path, environment: [:]).clientConfiguration()
            sessions[user] = ClusterSession(client: APIClient(configuration: configuration), namespace: "default")
        }
        self.sessions = sessions
    }

    var admin: ClusterSession { session(of: .admin) }

    func session(of user: DemoUser) -> ClusterSession {
        guard let session = sessions[user] else { preconditionFailure("every user got a session in init") }
        return session
    }

    func stop() async {
        await controller?.stop()
        for session in sessions.values { await session.client.shutdown() }
        await cluster.shutdown()
    }

    // MARK: The controller

    var controllerIdentifier: Int32 { controller?.identifier ?? 0 }
    var isControllerRunning: Bool { controller?.isRunning ?? false }
    var controllerLog: URL { folder.appendingPathComponent("controller.log") }

    /// Sends the writes of agents to the controllers that start from now on.
    func guardWrites() async throws {
        let (certificate, port) = (folder.appendingPathComponent("webhook").path, try await LocalPort.unused())
        try await admin.guardEmbeddedWrites(certificateIn: certificate, port: port)
        webhookArguments = ["--webhook-dir", certificate, "--webhook-listen", "127.0.0.1:\(port)"]
    }

    /// As a separate process, so that the demo can kill it.
    func startController() async throws {
        let program = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().path
        let arguments = [
            "controller", "--kubeconfig", folder.appendingPathComponent("kubeconfig-controller").path,
            "--listen", "127.0.0.1:0",
            // This API server enforces a policy as soon as it is written.
            "--admission-grace", "1",
            // No other controller runs, and a new one must not wait for the lease of a killed one.
            "--no-leader-elect",
        ]
        do throws(StartFailure) {
            controller = try await BackgroundProgram(
                path: program, arguments: arguments + webhookArguments, environment: environment,
                output: .file(controllerLog.path),
                errors: .file(controllerLog.path))
        } catch {
            throw ClientError(.failed, "the controller cannot be started from \(program): \(error)")
        }
    }

    func killController() async {
        await controller?.kill()
    }

    /// Blocks the writes that admit pools, until `unblockPoolAdmission`.
    func blockPoolAdmission() throws {
        let status = Status(code: 503, reason: "ServiceUnavailable", message: "the demo blocks this request")
        try cluster.inject(
            Fault(verb: "patch", plural: "gpunodepools", subresource: "status", effect: .answer(status), count: .max))
    }

    func unblockPoolAdmission() throws {
        try cluster.removeFaults()
    }
}

extension ClusterSession {
    enum WriteMethod: Sendable {
        case create, apply
    }

    /// Writes every object of an example file that is compiled into this program.
    func write(example path: String, by method: WriteMethod) async throws {
        for document in try YAMLParser.documents(in: try EmbeddedFiles.text(of: path), source: path) {
            switch method {
            case .apply: try await apply(document.value)
            case .create: try await create(document.value)
            }
        }
    }
}
