import ArgumentParser
import Controllers
import Glibc
import KubeClient
import KubeRuntime
import Logging
import Metrics

/// Options for logs, metrics and the request rate.
struct TelemetryOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Log level: trace, debug, info, notice, warning, error or critical.",
            discussion: "To set the level of one logger, use a value such as info,interlock.requests=debug.",
            valueName: "levels"),
        transform: { try LogLevels(parsing: $0) })
    var logLevel = LogLevels(.info)

    @Option(help: "Log format: text, or json with one object per line.")
    var logFormat = LogFormat.text

    @Option(
        help: ArgumentHelp(
            "Loopback address where PUT /loglevel changes the log levels.", valueName: "host:port"))
    var logLevelListen: String?

    @Option(
        help: ArgumentHelp(
            "Requests per second that each controller may send on average. With 0, only the API server limits them.",
            valueName: "count"))
    var qps = 0.0

    @Option(
        help: ArgumentHelp(
            "Requests that each controller may send in a burst. With 0, the limit is twice --qps.", valueName: "count"))
    var burst = 0.0

    @Option(
        help: ArgumentHelp(
            "OpenTelemetry collector that receives a trace of each task, such as http://collector:4318.",
            discussion: """
                Default: $OTEL_EXPORTER_OTLP_TRACES_ENDPOINT or $OTEL_EXPORTER_OTLP_ENDPOINT. Headers, certificates and \
                the protocol come from OpenTelemetry's other variables.
                """,
            valueName: "url"))
    var otlpEndpoint: String?

    func validate() throws {
        guard qps >= 0, burst >= 0, qps.isFinite, burst.isFinite else {
            throw ValidationError("--qps and --burst must be 0 or more")
        }
        guard qps > 0 || burst == 0 else { throw ValidationError("--burst requires --qps") }
    }

    static let help = [
        // gauge: version
        "interlock_build_info": "1, with the version of this process."
    ].merging(InterlockMetrics.help) { first, _ in first }.merging(MetricHelp.texts) { first, _ in first }

    /// Sets up logs and metrics. Call it once, before any logger exists.
    func start(version: String) -> Telemetry {
        // A closed log pipe must not end the process.
        signal(SIGPIPE, SIG_IGN)
        let registry = PrometheusRegistry(
            buckets: MetricBuckets.byName.merging(InterlockMetrics.buckets) { first, _ in first }, help: Self.help)
        MetricsSystem.bootstrap(registry)
        registry.addProcessMetrics()
        Meter(label: "interlock_build_info", dimensions: [("version", version)], factory: registry).set(1)
        let settings = LogSettings(logLevel)
        let sink = LogSink(metrics: registry)
        let format = logFormat
        LoggingSystem.bootstrap(
            { label, provider in
                RuntimeLogHandler(label: label, format: format, settings: settings, sink: sink, provider: provider)
            }, metadataProvider: ReconcileContext.metadataProvider)
        return Telemetry(registry: registry, settings: settings)
    }

    /// Adds metrics, logs and the rate limit to all requests.
    func observe(_ configuration: inout APIClient.Configuration, _ telemetry: Telemetry) {
        let metrics = RESTClientMetrics(metrics: telemetry.registry).observer
        let log = RequestLog().observer
        configuration.observer = { request in
            metrics(request)
            log(request)
        }
        guard qps > 0 else { return }
        configuration.limiter = FairRateLimiter(
            .init(rate: qps, burst: burst > 0 ? burst : 2 * qps),
            host: Self.authority(configuration.server), metrics: telemetry.registry)
    }

    /// Host and port of a URL, as metrics of requests name it.
    private static func authority(_ url: String) -> String {
        let parts = url.split(separator: "/", omittingEmptySubsequences: false)
        return parts.count > 2 ? String(parts[2]) : "unknown"
    }

    /// Nil without --log-level-listen.
    func levelServer(_ telemetry: Telemetry) throws -> LogLevelServer? {
        guard let logLevelListen else { return nil }
        let (host, port) = try ListenAddress.read(logLevelListen, of: "--log-level-listen")
        do {
            return try LogLevelServer(host: host, port: port, settings: telemetry.settings)
        } catch {
            throw CommandExit.explaining(error)
        }
    }
}

struct Telemetry: Sendable {
    let registry: PrometheusRegistry
    let settings: LogSettings
}

extension LogFormat: ExpressibleByArgument {}
