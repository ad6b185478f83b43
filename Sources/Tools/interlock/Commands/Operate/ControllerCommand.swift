import ArgumentParser
import Controllers
import Gate
import HTTP
import InterlockClient
import KubeClient
import KubeRuntime
import Logging
import Metrics
import ServiceLifecycle

struct ControllerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "controller",
        abstract: "Run the controller.",
        discussion: """
            Reconciles AgentTasks, GPUNodePools, AgentConfigs, GuardPolicies and PriceBooks. Admissions are stored in the API server, so \
            you can kill and restart the process at any time. SIGTERM and SIGINT stop it gracefully.

            Approvals count only while the API server enforces Interlock's admission policies, which prove who \
            approved. If it does not, /readyz, events and the pending objects report the reason.

            Serves /healthz, /readyz and /metrics. For high availability, run two or three processes: one leads, and another \
            takes over when it stops (--leader-elect).
            """)

    @Option(
        help: ArgumentHelp(
            "Address for health and metrics. Port 0 selects a free port.",
            discussion: "Default: port 8080, on all addresses in a pod and on localhost elsewhere.",
            valueName: "host:port"))
    var listen: String?

    @Option(
        help: ArgumentHelp(
            "Number of objects of each kind to reconcile concurrently.",
            discussion: "Another 50% are reserved for namespaces and agents that have no work in progress.",
            valueName: "count"))
    var workers = 4

    @Flag(
        help: ArgumentHelp(
            "Accept approvals without proof of their author.",
            discussion: """
                For experiments only: any user who can write an annotation can then approve. These approvals are \
                recorded with the method Unverified.
                """))
    var trustUnverifiedApprovals = false

    @Option(
        help: ArgumentHelp(
            "How long the admission policies must be in force before new approvals count.",
            discussion: "At least 1 second. API servers start to enforce a policy shortly after it is written.",
            valueName: "seconds"))
    var admissionGrace = SecondsArgument(5)

    @Option(
        help: ArgumentHelp(
            "Name of this cluster, for interlock sign --for-cluster.",
            discussion: "A signature can always name the cluster by the UID of its namespace kube-system.",
            valueName: "name"))
    var clusterName: String?

    @OptionGroup var agents: AgentGroupOptions
    @OptionGroup(title: "Election Options") var election: ElectionOptions
    @OptionGroup(title: "Notification Options") var escalation: EscalationOptions
    @OptionGroup(title: "Provider Options") var providers: ProviderOptions
    @OptionGroup(title: "Prometheus Options") var prometheus: PrometheusOptions
    @OptionGroup(title: "Journal Options") var journal: JournalOptions
    @OptionGroup(title: "Telemetry Options") var telemetryOptions: TelemetryOptions
    @OptionGroup(title: "Telemetry Options") var spans: SpanOptions
    @OptionGroup(title: "Webhook Options") var webhook: WebhookOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (host, port) = try ListenAddress.read(
            listen ?? (connection.isInPod ? "0.0.0.0:8080" : "127.0.0.1:8080"), of: "--listen")
        guard (1...64).contains(workers) else { throw CommandExit.error("--workers must be between 1 and 64") }
        guard (1...600).contains(admissionGrace.seconds) else {
            throw CommandExit.error("--admission-grace must be between 1 and 600 seconds")
        }
        Allocator.limitRetainedMemory()
        OpenFiles.raiseLimit()
        let telemetry = telemetryOptions.start(version: InterlockVersion.text)
        let logger = Logger(label: "interlock")
        var configuration = try connection.clientConfiguration()
        telemetryOptions.observe(&configuration, telemetry)
        configuration.onWarning = { logger.warning("\($0)") }
        let client = APIClient(configuration: configuration)
        let (controller, campaigns) = try makeController(configuration, client, logger, telemetry.registry)
        let health = HealthServer(host: host, port: port, metrics: telemetry.registry, logger: logger)
        Self.addChecks(of: controller, campaigns, to: health)
        logger.notice(
            "starting", metadata: ["server": "\(configuration.server)", "version": "\(InterlockVersion.text)"])
        let levels: [any Service] = try telemetryOptions.levelServer(telemetry).map { [$0] } ?? []
        let receivers = [controller.spanReceiver].compactMap(\.self)
        // The controller records its events itself, so this recorder has only those of the webhook.
        let recorder = EventRecorder(
            sink: APIEventSink(client), controller: "interlock.dev/controller", instance: Self.hostName,
            logger: logger, metrics: telemetry.registry)
        // A forwarded review keeps its connection until its proof has arrived, so the proof must not wait for one.
        let peers = HTTPClient(
            configuration: .init(
                maximumConnectionsPerHost: StampWebhook.mostConnections,
                maximumRequestsPerHost: StampWebhook.mostConnections))
        let stamps = try webhook.settings(isInPod: connection.isInPod).map { folder, host, port in
            controller.webhook(
                folder: folder, host: host, port: port, namespace: namespace(of: configuration), events: recorder,
                peers: peers,
                metrics: telemetry.registry)
        }
        if connection.isInPod { stamps?.manageCertificate(with: client) }
        if let stamps { health.readiness.add("webhook") { stamps.problem.map { .failing($0) } ?? .healthy } }
        let webhooks: [any Service] = stamps.map { [$0] } ?? []
        // Services stop in the opposite order: the lease is released after the controller has stopped, and the
        // leader's journal ends after the last call and the last write of an agent were accepted.
        let runtime = Runtime(
            health: health, recorder: recorder, controllers: webhooks + levels + campaigns + [controller] + receivers)
        // A pod has 30 seconds between SIGTERM and SIGKILL.
        let services = runtime.serviceGroup(shutdownLimit: .seconds(25), logger: logger)
        let restore = Task { await Self.stop(services, afterRestoreSeenBy: controller, campaigns, logger) }
        defer { restore.cancel() }
        do {
            try await services.run()
        } catch {
            await peers.shutdown()
            await client.shutdown()
            throw CommandExit.explaining(error)
        }
        await controller.finishJournal()
        await peers.shutdown()
        await client.shutdown()
        logger.notice("stopped")
        restore.cancel()
        if let seen = await restore.value {
            let failure: String = ProcessRestart.run(setting: SeenRestore.variable, to: seen.text)
            throw CommandExit.error("cannot restart after the restore (\(failure)); start it again")
        }
    }

    /// Returns nil if the task is cancelled without a restore.
    private static func stop(
        _ services: ServiceGroup, afterRestoreSeenBy controller: InterlockController,
        _ campaigns: [ControllerElection], _ logger: Logger
    ) async -> SeenRestore? {
        guard let seen = await controller.waitForRestore(seenBy: campaigns) else { return nil }
        logger.warning(
            "etcd was restored to an earlier state; the controller is restarting to reload all objects",
            metadata: ["reason": "\(seen.sign)"])
        await services.triggerGracefulShutdown()
        return seen
    }

    private static var hostName: String { ConnectionOptions.environment["HOSTNAME"] ?? "interlock" }

    private func namespace(of configuration: APIClient.Configuration) -> String {
        connection.isInPod ? configuration.namespace : Manifests.defaultNamespace
    }

    private static func addChecks(
        of controller: InterlockController, _ campaigns: [ControllerElection], to health: HealthServer
    ) {
        for cache in controller.caches { health.readiness.add(cache, staleAfter: .seconds(330)) }
        health.readiness.add("workloads") {
            controller.isLoadingWorkloads ? .failing("pods, nodes and workloads are being listed") : .healthy
        }
        // A process that is not ready can still lead, and admit changes that need no approval.
        health.readiness.add("admission-policies") {
            controller.approvalProblem.map { .failing("approvals do not count: \($0)") } ?? .healthy
        }
        health.readiness.add("installation") { controller.installationProblem.map { .failing($0) } ?? .healthy }
        health.readiness.add("leader") { controller.leaderProblem.map { .failing($0) } ?? .healthy }
        for (shard, campaign) in campaigns.enumerated() {
            let name = shard == 0 ? "leader-election" : "leader-election-\(shard)"
            health.liveness.add(name) { campaign.elector.health() }
        }
    }

    /// The controller, and one campaign for each shard; without an election, the controller works at once.
    private func makeController(
        _ configuration: APIClient.Configuration, _ client: APIClient, _ logger: Logger, _ registry: PrometheusRegistry
    ) throws -> (InterlockController, [ControllerElection]) {
        let isInPod = connection.isInPod
        let namespace = namespace(of: configuration)
        var controllerConfiguration = InterlockController.Configuration(
            trustsUnverifiedApprovals: trustUnverifiedApprovals, workers: workers, instance: Self.hostName,
            expectedAdmission: try agents.expectedAdmission(in: namespace), namespace: namespace,
            admissionGrace: .seconds(admissionGrace.seconds))
        guard clusterName.map(ClusterIdentity.isName) ?? true else {
            throw ValidationError("--cluster-name needs \(ClusterIdentity.nameSyntax)")
        }
        controllerConfiguration.clusterName = clusterName
        controllerConfiguration.probesWebhooks = true
        controllerConfiguration.recordsVerdicts = true
        controllerConfiguration.seenRestore = ConnectionOptions.environment[SeenRestore.variable].flatMap(
            SeenRestore.init)
        controllerConfiguration.escalations = escalation.configuration(namespace: namespace)
        controllerConfiguration.provisioningTimeout = try providers.timeout()
        controllerConfiguration.prometheus = try prometheus.access()
        controllerConfiguration.journal = try journal.settings()
        controllerConfiguration.spans = try spans.settings()
        controllerConfiguration.traces = try telemetryOptions.traces()
        let shards = try election.shardMap()
        if let deprecation = election.deprecation { logger.warning("\(deprecation)") }
        guard election.leaderElect else {
            logger.warning("leader election is disabled; do not run another controller for this cluster")
            let controller = InterlockController(
                client: client, configuration: controllerConfiguration, logger: logger, metrics: registry)
            return (controller, [])
        }
        var electionConfiguration = try election.configuration(
            podNamespace: isInPod ? configuration.namespace : nil, host: Self.hostName)
        if let address = try webhook.address(isInPod: isInPod) {
            electionConfiguration.identity = InterlockController.identity(
                electionConfiguration.identity, reachableAt: address)
        }
        // Renewals have their own client, so that no other request delays them. The election itself retries.
        var leaseClient = configuration
        leaseClient.retry.attempts = 1
        leaseClient.limiter = nil
        let controller = InterlockController(
            client: client, electedBy: electionConfiguration.lease, shards: shards,
            configuration: controllerConfiguration, logger: logger, metrics: registry)
        let campaigns = ControllerElection.campaigns(
            of: controller, electionConfiguration, shards: shards, leases: APIClient(configuration: leaseClient),
            configuration: configuration, logger: logger, metrics: registry)
        return (controller, campaigns)
    }
}
