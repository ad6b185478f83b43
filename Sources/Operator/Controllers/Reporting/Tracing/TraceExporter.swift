import AWS
import HTTP
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import OpenTelemetry
import ServiceLifecycle
import Synchronization
import Text

/// Sends a trace of each finished task to an OpenTelemetry collector.
///
/// Traces are best-effort, and are dropped if the collector is unavailable for long. The journal is the complete
/// record.
final class TraceExporter: Service {
    /// Traces in one request.
    private static let maximumSent = 100

    private let settings: TraceSettings
    /// Nil without leader election.
    private let leadership: Leadership?
    private let http: HTTPClient
    private let clock: any Clock<Duration>
    private let logger: Logger
    // A mutex: the informer adds, and the exporter takes.
    private let state = Mutex(PendingTraces())
    private let signals: AsyncStream<Void>.Continuation
    private let arrivals: AsyncStream<Void>

    init(
        _ settings: TraceSettings, tasks: Informer<AgentTask>, leadership: Leadership?,
        now: @escaping @Sendable () -> Timestamp,
        clock: any Clock<Duration>, logger: Logger
    ) {
        self.settings = settings
        self.leadership = leadership
        self.clock = clock
        self.logger = logger
        http = HTTPClient(
            configuration: .init(
                tls: settings.tls, proxy: settings.proxy,
                limits: HTTPTimeLimits(connect: .seconds(5), total: settings.timeout), maximumBodyBytes: 4 << 20))
        (arrivals, signals) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        tasks.onChange { [self] change in follow(change, now()) }
    }

    private func follow(_ change: Change<AgentTask>, _ now: Timestamp) {
        guard let task = change.object.value else { return }
        if case .deleted = change { return state.withLock { $0.remove(uid: task.metadata.uid) } }
        let isLeading = leadership?.leads(of: task.key).contains { $0.role.contains(.carryingOut) } ?? true
        if state.withLock({ $0.follow(task, isLeading: isLeading, at: now) }) { signals.yield() }
    }

    func run() async {
        for remark in settings.remarks {
            logger.warning("ignoring a tracing setting", metadata: ["reason": "\(remark)"])
        }
        await cancelWhenGracefulShutdown { [self] in
            for await _ in arrivals {
                while await sendSome() {}
                if Task.isCancelled { return }
            }
        }
        await http.shutdown()
    }

    /// Sends the oldest traces until the collector has answered. False if none are left.
    private func sendSome() async -> Bool {
        let traces = state.withLock { $0.take(Self.maximumSent) }
        guard !traces.isEmpty else { return false }
        var headers = settings.headers
        headers["Content-Type"] = settings.encoding.contentType
        let body = TaskTrace.request(traces, resource: settings.resource).bytes(as: settings.encoding)
        var request = HTTPRequest(method: "POST", url: settings.url, headers: headers, body: body)
        request.isIdempotent = true
        var delay = Duration.seconds(1)
        var level = Logger.Level.warning
        while !Task.isCancelled {
            guard let problem = await problem(with: request) else { return true }
            guard problem.canBeRepeated else {
                logger.warning("the collector refused traces", metadata: ["error": "\(problem.message)"])
                return true
            }
            logger.log(
                level: level, "traces are queued until the collector is available",
                metadata: ["error": "\(problem.message)"])
            level = .debug
            do { try await clock.sleep(for: problem.wait ?? delay) } catch { return false }
            delay = min(delay * 2, .seconds(60))
        }
        return false
    }

    private struct Problem {
        var message: String
        var canBeRepeated: Bool
        var wait: Duration?
    }

    /// Nil if the traces have arrived. The statuses that can be repeated are those of the OTLP specification.
    private func problem(with request: HTTPRequest) async -> Problem? {
        do throws(HTTPError) {
            let response = try await http.send(request)
            if (200..<300).contains(response.status) {
                if let partial = PartialSuccess(answer: response.body) { report(partial) }
                return nil
            }
            let wait = response.headers["Retry-After"].flatMap(Int64.init).map {
                Duration.seconds(min(max($0, 0), 600))
            }
            return Problem(
                message: "status \(response.status)", canBeRepeated: [429, 502, 503, 504].contains(response.status),
                wait: wait)
        } catch {
            switch error.kind {
            case .invalidRequest, .bodyTooLarge: return Problem(message: "\(error)", canBeRepeated: false)
            default: return Problem(message: "\(error)", canBeRepeated: true)
            }
        }
    }

    /// The specification forbids sending such a request again.
    private func report(_ partial: PartialSuccess) {
        let secrets = settings.headers.flatMap { $0.value.split(separator: " ").map(String.init) }
        let reason = TerminalText.line(SecretText.hide(secrets, in: partial.message), limit: 300)
        logger.warning(
            partial.rejectedSpans > 0 ? "the collector rejected spans" : "the collector accepted traces with a warning",
            metadata: ["rejected": "\(partial.rejectedSpans)", "reason": "\(reason)"])
    }
}
