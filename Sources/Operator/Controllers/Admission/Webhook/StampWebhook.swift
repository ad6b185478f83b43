import HTTPServer
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// The mutating webhook for clusters without MutatingAdmissionPolicy. Every process serves it, also without leading. Its port
/// also serves the webhook for the writes of agents.
///
/// It listens while its folder has a certificate, and follows the folder, so that neither the first certificate nor a
/// renewed one needs a restart.
public final class StampWebhook: Service {
    public static let path = "/stamps"
    /// Where it keeps the limits of NodePools that pools govern.
    public static let limitsPath: String = "/limits"
    /// Events regard the Secret, which a person has to replace.
    private let secret: ObjectReference
    private let folder: String
    private let address: (host: String, port: Int)
    private let events: EventRecorder?
    private let clock: any Clock<Duration>
    private let logger: Logger
    private let expiry: Meter
    private let writes: WriteHandler?

    /// Answers the requests of `WriteWebhook`. It gets the certificate that all processes share.
    typealias WriteHandler = @Sendable (HTTPServer.Request, WebhookCertificate) async -> HTTPServer.Response

    private struct State {
        var problem: String? = "the certificate has not been read yet"
        var port: Int?
    }

    private struct Listener {
        let certificate: WebhookCertificate
        let server: HTTPServer
    }

    // A mutex: the service writes it, and health checks read it.
    private let state = Mutex(State())

    /// - Parameters:
    ///   - folder: has `tls.crt` and `tls.key`, now or later.
    ///   - namespace: the controller's.
    public convenience init(
        folder: String, host: String, port: Int, namespace: String, events: EventRecorder? = nil,
        clock: any Clock<Duration> = ContinuousClock(), logger: Logger = Logger(label: "interlock.webhook"),
        metrics: any MetricsFactory = MetricsSystem.factory
    ) {
        self.init(
            folder: folder, host: host, port: port, namespace: namespace, events: events, clock: clock, logger: logger,
            metrics: metrics, writes: nil)
    }

    init(
        folder: String, host: String, port: Int, namespace: String, events: EventRecorder?, clock: any Clock<Duration>,
        logger: Logger, metrics: any MetricsFactory, writes: WriteHandler?
    ) {
        self.writes = writes
        secret = ObjectReference(apiVersion: "v1", kind: "Secret", namespace: namespace, name: "interlock-webhook")
        self.folder = folder
        address = (host, port)
        self.events = events
        self.clock = clock
        self.logger = logger
        expiry = Meter(label: InterlockMetrics.webhookCertificateLeft, factory: metrics)
        expiry.set(Double.nan)
    }

    /// Why it does not listen although it has a certificate; nil if it listens, or has none.
    public var problem: String? { state.withLock { $0.problem } }
    /// Nil while it does not listen.
    public var port: Int? { state.withLock { $0.port } }

    public func run() async {
        await cancelWhenGracefulShutdown { [self] in
            var listener: Listener?
            var warnedAt: Duration?
            repeat {
                await follow(&listener)
                report(listener?.certificate, warnedAt: &warnedAt)
            } while await pause()
            await listener?.server.shutdown()
        }
    }

    /// False if the service ends.
    private func pause() async -> Bool {
        do { try await clock.sleep(for: .seconds(2)) } catch { return false }
        return true
    }

    /// Listens with the certificate that the folder has now.
    private func follow(_ listener: inout Listener?) async {
        do {
            let certificate = try WebhookCertificate(folder: folder)
            if certificate != listener?.certificate {
                await listener?.server.shutdown()
                listener = nil
                state.withLock { $0.port = nil }
                if let certificate { listener = try await listen(with: certificate) }
            }
            state.withLock { $0.problem = nil }
        } catch {
            let message = "the webhook cannot use the certificate in \(folder): \(error)"
            if problem != message { logger.error("\(message)") }
            state.withLock { $0.problem = message }
        }
    }

    private func listen(with certificate: WebhookCertificate) async throws -> Listener {
        // A review has an object twice, and the API server takes up to 3 MiB of each.
        let limits = HTTPServer.Limits(maximumBodyBytes: 7 << 20, maximumConnections: 512, shutdownTimeout: .seconds(2))
        let server = HTTPServer(
            configuration: .init(host: address.host, port: address.port, tls: certificate.tls, limits: limits)
        ) { [writes] request in
            let isWrite = request.path == WriteWebhook.path || request.path.hasPrefix(WriteWebhook.proofPath)
            guard isWrite, request.method == "POST", let writes else { return await Self.answer(request) }
            return await writes(request, certificate)
        }
        let bound = try await server.start()
        state.withLock { $0.port = bound.port }
        logger.notice("the webhook listens", metadata: ["port": "\(bound.port)"])
        return Listener(certificate: certificate, server: server)
    }

    /// - Parameter warnedAt: the time that was left at the last warning. People are warned once an hour.
    private func report(_ certificate: WebhookCertificate?, warnedAt: inout Duration?) {
        // A certificate that cannot be read here has not been accepted for listening, either.
        guard let left = try? certificate?.timeLeft() else { return expiry.set(Double.nan) }
        expiry.set(Double(left.components.seconds))
        guard left < CertificateRenewal.warningTime else { return warnedAt = nil }
        if let warnedAt, warnedAt - left < .seconds(3_600) { return }
        warnedAt = left
        let message = "\(CertificateRenewal.message(timeLeft: left)); \(CertificateRenewal.remedy)"
        logger.warning("\(message)")
        events?.record(
            ObservedEvent(
                .warning, reason: EventReason.webhookCertificateExpiring, action: "Listen", note: message,
                regarding: secret))
    }

    @Sendable
    static func answer(_ request: HTTPServer.Request) async -> HTTPServer.Response {
        guard [path, limitsPath].contains(request.path) else {
            return .text(404, "The paths are \(path) and \(limitsPath).\n")
        }
        guard request.method == "POST" else { return .text(405, "Use POST.\n") }
        let review: JSONValue
        do throws(JSONError) {
            review = try JSONValue(parsing: request.body)
        } catch {
            return .text(400, "The review is not valid JSON: \(error)\n")
        }
        guard let answer = request.path == path ? StampReview.answer(to: review) : LimitsReview.answer(to: review)
        else {
            return .text(400, "Send an AdmissionReview with a user and an object.\n")
        }
        return HTTPServer.Response(
            status: 200, headers: ["Content-Type": "application/json"], body: .bytes(answer.bytes()))
    }
}
