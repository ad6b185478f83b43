import ArgumentParser
import InterlockClient
import KubeClient
import KubeCore
import KubeRuntime
import Kueue
import Logging
import ServiceLifecycle

struct KueueCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "kueue",
        abstract: "Run the admission check controller that provisions nodes for Kueue workloads.",
        discussion: """
            Handles Kueue AdmissionChecks with the controllerName interlock.dev/nodes. A workload starts once \
            policies, budgets and approvers allow its nodes, and it reserves no quota while approval is pending. A \
            check without parameters evaluates Jobs against limits and budgets, and requests no nodes. Run \
            this command alongside the controller.

            See docs/guides/nodes/workloads.md for the setup.
            """)

    @Option(
        help: ArgumentHelp(
            "Address for health and metrics. Default: port 8080, on all addresses in a pod and on localhost elsewhere.",
            valueName: "host:port"))
    var listen: String?

    @Option(
        help: ArgumentHelp(
            "Log level: trace, debug, info, notice, warning, error or critical.", valueName: "levels"),
        transform: { try LogLevels(parsing: $0) })
    var logLevel = LogLevels(.info)

    @Option(help: "Log format: text, or json with one object per line.")
    var logFormat = LogFormat.text

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (host, port) = try ListenAddress.read(
            listen ?? (connection.isInPod ? "0.0.0.0:8080" : "127.0.0.1:8080"), of: "--listen")
        var options = try TelemetryOptions.parse([])
        (options.logLevel, options.logFormat) = (logLevel, logFormat)
        let telemetry = options.start(version: InterlockVersion.text)
        let logger = Logger(label: "interlock.kueue")
        let client = APIClient(configuration: try connection.clientConfiguration())
        do {
            guard let kinds = try await KueueKinds.served(by: client) else {
                throw CommandExit.error(
                    "Kueue is not installed in the cluster; install it from https://kueue.sigs.k8s.io")
            }
            let controller = KueueController(client: client, kinds: kinds, logger: logger)
            let health = HealthServer(host: host, port: port, metrics: telemetry.registry, logger: logger)
            for cache in controller.informers { health.readiness.add(cache, staleAfter: .seconds(330)) }
            let recorder = EventRecorder(
                sink: APIEventSink(client), controller: "interlock.dev/kueue", instance: "interlock-kueue",
                logger: logger, metrics: telemetry.registry)
            logger.notice("starting", metadata: ["kueue": "\(kinds.workload.version)"])
            try await Runtime(health: health, recorder: recorder, controllers: [controller])
                .serviceGroup(shutdownLimit: .seconds(25), logger: logger).run()
        } catch {
            await client.shutdown()
            throw CommandExit.explaining(error)
        }
        await client.shutdown()
    }
}
