import HTTPServer
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// The mutating webhook for clusters without MutatingAdmissionPolicy. Every process serves it, also without leading. Its port
/// also serves the webhook for the writes of agents.
///
/// It listens while it has a certificate, from its folder or from `CertificateKeeper`. Neither the first certificate nor a
/// renewed one needs a restart.
public final class StampWebhook: Service {
    public static let path = "/stamps"
    /// The path of the webhook that protects the limits of NodePools that pools govern.
    public static let limitsPath: String = "/limits"
    /// Events refer to the generated Secret, because the name of a mounted one is unknown here.
    private let secret: ObjectReference
    private let namespace: String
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
        var certificateProblem: String?
        var keeper: CertificateKeeper?
    }

    /// The last results of `CertificateKeeper`.
    private struct Generated {
        var certificate: WebhookCertificate?
        var failure: String?
        var rounds: Int = 0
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
        self.namespace = namespace
        secret = ObjectReference(
            apiVersion: "v1", kind: "Secret", namespace: namespace, name: CertificateRenewal.secretName)
        self.folder = folder
        address = (host, port)
        self.events = events
        self.clock = clock
        self.logger = logger
        expiry = Meter(label: InterlockMetrics.webhookCertificateLeft, factory: metrics)
        expiry.set(Double.nan)
    }

    /// Why it does not listen although it should; nil if it listens, or the cluster needs no webhook.
    public var problem: String? { state.withLock { $0.problem } }
    /// Nil unless the cluster has a webhook whose certificate is missing, unusable or expired.
    package var certificateProblem: String? { state.withLock { $0.certificateProblem } }
    /// Nil while it does not listen.
    public var port: Int? { state.withLock { $0.port } }

    /// Makes it generate a certificate while its folder has none, and complete the webhook configurations. Call it before `run`.
    package func manageCertificate(with client: APIClient) {
        state.withLock { $0.keeper = CertificateKeeper(client: client, namespace: namespace, logger: logger) }
    }

    public func run() async {
        await cancelWhenGracefulShutdown { [self] in
            var listener: Listener?
            var warnedAt: Duration?
            var generated = Generated()
            repeat {
                await follow(&listener, &generated)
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

    /// After a failure, the last certificate stays in use.
    private func refresh(_ generated: inout Generated, mounted: WebhookCertificate?) async {
        generated.rounds += 1
        // Run on every round in the first minute, because an installation can create the webhook configurations after
        // the pods.
        guard let keeper = state.withLock(\.keeper), generated.rounds < 30 || generated.rounds.isMultiple(of: 4) else {
            return
        }
        do {
            generated.certificate = try await keeper.reconcile(mounted: mounted)
            generated.failure = nil
        } catch {
            let message = """
                cannot maintain the Secret \(namespace)/\(CertificateRenewal.secretName) and the webhooks' CA bundle: \
                \(error); run interlock doctor
                """
            if generated.failure != message, !Task.isCancelled { logger.error("\(message)") }
            generated.failure = message
        }
    }

    /// Listens with the certificate that the folder has now, or else with the generated one.
    private func follow(_ listener: inout Listener?, _ generated: inout Generated) async {
        var source = folder
        do {
            let mounted = try WebhookCertificate(folder: folder)
            await refresh(&generated, mounted: mounted)
            if mounted == nil { source = "the Secret \(namespace)/\(CertificateRenewal.secretName)" }
            let certificate = mounted ?? generated.certificate
            if certificate != listener?.certificate {
                await listener?.server.shutdown()
                listener = nil
                state.withLock { $0.port = nil }
                if let certificate { listener = try await listen(with: certificate) }
            }
            state.withLock { $0.problem = certificate == nil ? generated.failure : nil }
        } catch {
            let message = "the webhook cannot use the certificate in \(source) on port \(address.port): \(error)"
            if problem != message { logger.error("\(message)") }
            state.withLock { $0.problem = message }
        }
    }

    /// Helm sends all objects of a kind at once. An API server has up to 600 writes under way, each with two calls.
    package static let mostConnections: Int = 2_048

    private func listen(with certificate: WebhookCertificate) async throws -> Listener {
        // A review contains the object twice, and the API server accepts objects of up to 3 MiB.
        let limits = HTTPServer.Limits(
            maximumBodyBytes: 7 << 20, maximumConnections: Self.mostConnections, shutdownTimeout: .seconds(2))
        let server = HTTPServer(
            configuration: .init(host: address.host, port: address.port, tls: certificate.tls, limits: limits)
        ) { [writes] request in
            let isWrite = request.path == WriteWebhook.path || request.path.hasPrefix(WriteWebhook.proofPath)
            guard isWrite, request.method == "POST", let writes else { return await Self.answer(request) }
            return await writes(request, certificate)
        }
        let bound = try await server.start()
        state.withLock { $0.port = bound.port }
        logger.notice("the webhook is listening", metadata: ["port": "\(bound.port)"])
        return Listener(certificate: certificate, server: server)
    }

    /// - Parameter warnedAt: the remaining validity at the last warning. The warning is repeated once per hour.
    private func report(_ certificate: WebhookCertificate?, warnedAt: inout Duration?) {
        // A certificate that cannot be read here has not been accepted for listening, either.
        let left = try? certificate?.timeLeft()
        state.withLock { state in
            state.certificateProblem =
                left.map { $0 > .zero ? nil : CertificateRenewal.message(timeLeft: $0) } ?? state.problem
        }
        guard let left else { return expiry.set(problem == nil ? Double.nan : 0) }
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
