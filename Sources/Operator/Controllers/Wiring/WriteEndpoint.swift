import ClusterAccess
import HTTP
import HTTPServer
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// Serves `WriteWebhook`. The Service can send a review to any replica, but only the leader may admit, so the other
/// replicas forward it.
final class WriteEndpoint: Sendable {
    /// Separates a process's election identity from the address of its webhook.
    static let addressSeparator: Character = "@"
    /// Marks a forwarded review, which is never forwarded again.
    private static let forwardedHeader: String = "Interlock-Forwarded"
    /// Has the `AnswerKind` of a review, for the replica that forwarded it.
    private static let answerHeader: String = "Interlock-Answer"
    /// `timeoutSeconds` of the webhook. The agent never sees a later answer.
    private static let timeout: Duration = .seconds(15)
    /// An audited write passes after this time, because in a burst the API server has started its timeout seconds before a review arrives.
    private static let auditTimeout: Duration = .seconds(6)
    /// How long a stopping leader waits for the outcome of the writes that it has let through.
    private static let drainLimit: Duration = .seconds(5)

    private enum Phase {
        case open
        /// No new review is judged.
        case draining
        /// The journal may have ended, so no verdict leaves this process.
        case closed
    }

    private let services: ControllerServices
    private let leadership: Leadership?
    private let proofs: ReviewProofs
    private let configuration: InterlockController.Configuration
    private let clock: any Clock<Duration>
    private let health: HealthMonitor
    // A mutex: reviews are answered at the same time.
    private let state: Mutex<(phase: Phase, judging: Int)> = Mutex((.open, 0))

    /// - Parameter own: a client that also works while this process does not lead.
    init(
        services: ControllerServices, own: ReadingClient, leadership: Leadership?, health: HealthMonitor,
        configuration: InterlockController.Configuration, clock: any Clock<Duration>
    ) {
        (self.services, self.leadership, self.configuration, self.clock) = (services, leadership, configuration, clock)
        self.health = health
        proofs = ReviewProofs(client: own, clock: clock)
    }

    /// Follows the writes that were let through. When it returns, each has its act, and no other will pass.
    func run() async {
        let pending: PendingWrites = services.context.pendingWrites
        await withDiscardingTaskGroup { group in
            group.addTask { await pending.run() }
            // If the task is cancelled instead, nothing is waited for.
            try? await gracefulShutdown()
            state.withLock { $0.phase = .draining }
            let end: ContinuousClock.Instant = .now + Self.drainLimit
            while state.withLock({ $0.judging > 0 }) || !pending.isEmpty, .now < end {
                do { try await Task.sleep(for: .milliseconds(20)) } catch { break }
            }
            state.withLock { $0.phase = .closed }
            group.cancelAll()
        }
        await pending.stopWatching()
    }

    /// Gives each write of a term that is over its act.
    func endTerm() async { await services.context.pendingWrites.stopWatching() }

    /// - Parameter peers: for requests to the leader.
    func answer(_ request: HTTPServer.Request, _ certificate: WebhookCertificate, peers: HTTPClient) async
        -> HTTPServer.Response
    {
        let start: ContinuousClock.Instant = .now
        let (body, kind) = await reply(to: request, certificate, peers: peers)
        guard let body else { return .text(400, "Send an AdmissionReview with a user and an operation.\n") }
        var response = HTTPServer.Response(
            status: 200, headers: ["Content-Type": "application/json"], body: .bytes(body))
        guard let kind else { return response }
        // Only the replica that the API server called knows what the agent gets.
        guard request.headers[Self.forwardedHeader] == nil else {
            response.headers[Self.answerHeader] = kind.rawValue
            return response
        }
        health.count(.now - start < Self.timeout ? kind : .undecided)
        if kind == .unjudged, (try? JSONValue(parsing: request.body)).flatMap(WriteReview.init)?.isDryRun == false {
            services.context.journal?.noteUnjudgedWrite(at: services.context.now())
        }
        return response
    }

    /// The body is nil if the request is no review. The kind is nil for a proof or a probe, which no agent waits for.
    private func reply(to request: HTTPServer.Request, _ certificate: WebhookCertificate, peers: HTTPClient) async
        -> (body: [UInt8]?, kind: AnswerKind?)
    {
        var failure = "no controller is currently the leader"
        if let leadership, leadership.admitting == nil, request.headers[Self.forwardedHeader] == nil,
            let identity = leadership.admittingLeader, let separator = identity.lastIndex(of: Self.addressSeparator)
        {
            do {
                return try await forward(request, to: identity[separator...].dropFirst(), certificate, with: peers)
            } catch {
                // Do not include the error, which can contain the secret path.
                failure = "this controller cannot reach the leader at \(identity[separator...].dropFirst())"
            }
        }
        guard let review = (try? JSONValue(parsing: request.body)).flatMap(WriteReview.init) else { return (nil, nil) }
        guard request.path == WriteWebhook.path else {
            if await proofs.isSecret(String(request.path.dropFirst(WriteWebhook.proofPath.count))) {
                await proofs.add(review.digest)
            }
            return (review.response(WriteAnswer()).bytes(), nil)
        }
        let answer: WriteAnswer =
            await judge(review) ?? undecided(review, because: services.context.cluster.notReadyReason() ?? failure)
        return (review.response(answer).bytes(), review.isProbe ? nil : AnswerKind(answer))
    }

    /// An audit must not hide from the probe that nothing is judged.
    private func undecided(_ review: WriteReview, because reason: String) -> WriteAnswer {
        review.isProbe ? .undecided(reason) : review.answer(undecidedBecause: reason, in: services.context.cluster)
    }

    /// Nil if this process does not lead, or is stopping.
    private func judge(_ review: WriteReview) async -> WriteAnswer? {
        let lead = leadership?.admitting
        guard leadership == nil || lead != nil, beginJudging() else { return nil }
        defer { state.withLock { $0.judging -= 1 } }
        let start: ContinuousClock.Instant = .now
        guard await proofs.take(review.digest) else {
            return undecided(
                review,
                because:
                    "the review cannot be verified as coming from the API server; if this persists, an administrator should run interlock doctor"
            )
        }
        if review.isProbe {
            return services.context.cluster.notReadyReason().map(WriteAnswer.undecided)
                ?? WriteAnswer(refusal: WebhookProbeRequest.answer)
        }
        var judge: WriteJudge = judge(through: lead?.client)
        // After its timeout, the API server tells the agent neither why nor what to do, and fails even an audited write.
        let limit: Duration =
            review.isOnlyAudited(in: services.context.cluster) ? Self.auditTimeout : Self.timeout - .seconds(1)
        judge.hasTimedOut = { .now - start > limit - .milliseconds(500) }
        let answer: WriteAnswer? =
            await Waiting.atMost(max(.zero, limit - (.now - start))) { [judge] () -> WriteAnswer? in
                guard let lead else { return await judge.answer(review) }
                return try? await lead.term.perform { await judge.answer(review) }
            } ?? undecided(review, because: WriteJudge.lateness)
        // Check the term again. A write that reserves nothing never passes the client's fence, and a new leader may
        // have seen a halt by now.
        return lead?.term.isValid != false && state.withLock { $0.phase != .closed } ? answer : nil
    }

    private func beginJudging() -> Bool {
        state.withLock { state in
            if state.phase == .open { state.judging += 1 }
            return state.phase == .open
        }
    }

    /// - Parameter client: of the leader's term; nil without leader election.
    func judge(through client: (any ClusterClient)?) -> WriteJudge {
        var services = services
        if let client { services.context.use(client) }
        return WriteJudge(pipeline: services.pipeline, clock: clock) {
            [console = configuration.escalations.console] key in
            console?.link(
                to: ObjectReference(
                    apiVersion: AgentTask.kind.apiVersion, kind: AgentTask.kind.kind, namespace: key.namespace,
                    name: key.name),
                plan: nil)
        }
    }

    private func forward(
        _ request: HTTPServer.Request, to address: Substring, _ certificate: WebhookCertificate, with peers: HTTPClient
    ) async throws -> (body: [UInt8]?, kind: AnswerKind?) {
        var forwarded = HTTPRequest(
            method: "POST", url: "https://\(address)\(request.path)",
            headers: ["Content-Type": "application/json", Self.forwardedHeader: "true"], body: request.body)
        forwarded.tls = HTTPClientTLS(
            authorities: .bytes(certificate.authority ?? certificate.chain),
            serverName: "interlock-webhook.\(configuration.namespace).svc")
        forwarded.limits = HTTPTimeLimits(connect: .seconds(2), idle: nil, total: .seconds(14))
        let response = try await peers.send(forwarded)
        guard response.status == 200 || response.status == 400 else {
            throw Status(code: response.status, reason: "", message: "the leader did not answer the review")
        }
        let kind: AnswerKind? = response.headers[Self.answerHeader].flatMap(AnswerKind.init(rawValue:))
        return (response.status == 200 ? response.body : nil, kind)
    }
}

extension InterlockController {
    /// The identity in the election of a process whose webhook the other processes reach at this address.
    package static func identity(_ name: String, reachableAt address: String) -> String {
        "\(name)\(WriteEndpoint.addressSeparator)\(address)"
    }

    /// The server for all webhooks of this controller. See `StampWebhook` for the parameters.
    package func webhook(
        folder: String, host: String, port: Int, namespace: String, events: EventRecorder?, peers: HTTPClient,
        metrics: any MetricsFactory, logger: Logger = Logger(label: "interlock.webhook")
    ) -> StampWebhook {
        let webhook = StampWebhook(
            folder: folder, host: host, port: port, namespace: namespace, events: events, clock: ContinuousClock(),
            logger: logger, metrics: metrics
        ) { [writes] in await writes.answer($0, $1, peers: peers) }
        health.watchCertificate { [weak webhook] in webhook?.certificateProblem != nil }
        return webhook
    }
}
