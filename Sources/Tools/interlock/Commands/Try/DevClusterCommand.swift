import ArgumentParser
import DevCluster
import FoundationEssentials
import InterlockClient
import InterlockReports
import KubeClient

struct DevClusterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dev-cluster",
        abstract: "Run a lightweight Kubernetes API server for experiments.",
        discussion: """
            Starts an API server in this process, with Interlock's resources, roles and admission policies. kubectl works with it. \
            Each of the users admin, alice and bob (approvers), agent-bot and the controller has its own kubeconfig.

            Limits:
            """ + "\n" + DevCluster.limits.map { "  - \($0)" }.joined(separator: "\n"))

    @Option(
        help: ArgumentHelp(
            "Directory for state, keys and kubeconfigs. Default: a temporary directory that is deleted on exit.",
            valueName: "directory"))
    var dataDir: String?

    @Option(help: ArgumentHelp("The port on 127.0.0.1. 0 selects the previous port, or a free one.", valueName: "port"))
    var port = 0

    @Flag(help: "Serve only the built-in kinds of Kubernetes, without Interlock's resources.")
    var bare = false

    @Flag(help: "Send the writes of agents to the controller, as interlock install --guard-writes does.")
    var guardWrites: Bool = false

    @Option(help: ArgumentHelp("With --guard-writes: the controller's port on 127.0.0.1.", valueName: "port"))
    var webhookPort: Int = 9_443

    func validate() throws {
        if bare, guardWrites { throw ValidationError("--guard-writes requires Interlock's resources; remove --bare") }
        guard (1...65_535).contains(webhookPort) else {
            throw ValidationError("--webhook-port must be between 1 and 65535")
        }
    }

    func run() async throws {
        guard (0...65_535).contains(port) else { throw CommandExit.error("--port must be between 0 and 65535") }
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        let folder =
            dataDir
            ?? FileManager.default.temporaryDirectory
            .appendingPathComponent("interlock-dev-cluster-\(UUID().uuidString.prefix(8))").path
        var serving = DevCluster.Configuration(dataDirectory: folder, port: port, isReadyAtStart: false)
        serving.publishesRootCA = true
        let cluster = DevCluster(configuration: serving)
        do {
            let endpoint = try await cluster.start()
            if !bare { try await install(in: folder) }
            try cluster.becomeReady()
            terminal.line("API server  \(endpoint.url)")
            terminal.line(
                "Data        \(folder)" + (dataDir == nil ? "  (deleted on exit; keep it with --data-dir)" : ""))
            terminal.line(
                "Users       \(endpoint.tokens.keys.sorted().joined(separator: ", ")): \(folder)/kubeconfig-<user>")
            terminal.line()
            terminal.line("export KUBECONFIG=\(folder)/kubeconfig")
            terminal.line()
            if !bare {
                terminal.line("Changes are not processed until a controller is running. In another terminal, run:")
                let listen = webhookPort == 9_443 ? "" : " --webhook-listen 127.0.0.1:\(webhookPort)"
                let webhook = guardWrites ? " --webhook-dir \(folder)/webhook\(listen)" : ""
                terminal.line(
                    "  " + Invocation.command("controller --kubeconfig \(folder)/kubeconfig-controller\(webhook)"))
                terminal.line()
            }
            terminal.line("Press Ctrl-C to stop.")
        } catch {
            await cluster.shutdown()
            throw CommandExit.explaining(error)
        }
        await InterruptSignal.wait()
        await cluster.shutdown()
        if dataDir == nil { try? FileManager.default.removeItem(atPath: folder) }
    }

    private func install(in folder: String) async throws {
        let configuration = try Kubeconfig.load(path: "\(folder)/kubeconfig-admin", environment: [:])
            .clientConfiguration()
        try await ClusterSession.connected(by: configuration) { session in
            try await session.installEmbedded()
            if guardWrites {
                try await session.guardEmbeddedWrites(certificateIn: "\(folder)/webhook", port: webhookPort)
            }
        }
    }
}
