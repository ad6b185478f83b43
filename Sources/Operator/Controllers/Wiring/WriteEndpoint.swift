import ClusterAccess
import HTTP
import HTTPServer
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Metrics

/// Serves `WriteWebhook`. The Service can send a review to any replica, but only the leader may admit, so the other
/// replicas forward it.
final class WriteEndpoint: Sendable {
    /// Separates a process's election identity from the address of its webhook.
    static let addressSeparator: Character = "@"
    /// Marks a forwarded review, which is never forwarded again.
    private static let forwardedHeader: String = "Interlock-Forwarded"

    private let services: ControllerServices
    private let leadership: Leadership?
    private let proofs: ReviewProofs
    private let configuration: InterlockController.Configuration
    private let clock: any Clock<Duration>

    /// - Parameter own: a client that also works while this process does not lead.
    init(
        services: ControllerServices, own: ReadingClient, leadership: Leadership?,
        configuration: InterlockController.Configuration, clock: any Clock<Duration>
    ) {
        (self.services, self.leadership, self.configuration, self.clock) = (services, leadership, configuration, clock)
        proofs = ReviewProofs(client: own, clock: clock)
    }

    /// Follows the writes that were let through, until the task is cancelled.
    func run() async { await services.context.pendingWrites.run() }

    /// - Parameter peers: for requests to the leader.
    func answer(_ request: HTTPServer.Request, _ certificate: WebhookCertificate, peers: HTTPClient) async
        -> HTTPServer.Response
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
        guard let review = (try? JSONValue(parsing: request.body)).flatMap(WriteReview.init) else {
            return .text(400, "Send an AdmissionReview with a user and an operation.\n")
        }
        let answer: WriteAnswer
        if request.path != WriteWebhook.path {
            if await proofs.isSecret(String(request.path.dropFirst(WriteWebhook.proofPath.count))) {
                await proofs.add(review.digest)
            }
            answer = WriteAnswer()
        } else {
            answer = await judge(review) ?? review.answer(undecidedBecause: failure, in: services.context.cluster)
        }
        return HTTPServer.Response(
            status: 200, headers: ["Content-Type": "application/json"], body: .bytes(review.response(answer).bytes()))
    }

    /// Nil if this process does not lead.
    private func judge(_ review: WriteReview) async -> WriteAnswer? {
        let lead = leadership?.admitting
        guard leadership == nil || lead != nil else { return nil }
        guard await proofs.take(review.digest) else {
            return review.answer(
                undecidedBecause:
                    "the review cannot be verified as coming from the API server; if this persists, an administrator should run interlock doctor",
                in: services.context.cluster)
        }
        let judge = judge(through: lead?.client)
        guard let lead else { return await judge.answer(review) }
        do {
            let answer = try await lead.term.perform { await judge.answer(review) }
            // Check the term again. A write that reserves nothing never passes the client's fence, and a new leader may
            // have seen a halt by now.
            return lead.term.isValid ? answer : nil
        } catch {
            return nil
        }
    }

    /// - Parameter client: of the leader's term; nil without leader election.
    func judge(through client: (any ClusterClient)?) -> WriteJudge {
        var services = services
        if let client { services.context.use(client) }
        return WriteJudge(
            pipeline: services.pipeline, log: services.writeLog, clock: clock
        ) {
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
    ) async throws -> HTTPServer.Response {
        var forwarded = HTTPRequest(
            method: "POST", url: "https://\(address)\(request.path)",
            headers: ["Content-Type": "application/json", Self.forwardedHeader: "true"], body: request.body)
        forwarded.tls = HTTPClientTLS(
            authorities: .bytes(certificate.authority ?? certificate.chain),
            serverName: "interlock-webhook.\(configuration.namespace).svc")
        forwarded.limits = HTTPTimeLimits(connect: .seconds(2), idle: nil, total: .seconds(14))
        let response = try await peers.send(forwarded)
        return HTTPServer.Response(
            status: response.status, headers: ["Content-Type": "application/json"], body: .bytes(response.body))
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
        metrics: any MetricsFactory
    ) -> StampWebhook {
        let webhook = StampWebhook(
            folder: folder, host: host, port: port, namespace: namespace, events: events, clock: ContinuousClock(),
            logger: Logger(label: "interlock.webhook"), metrics: metrics
        ) { [writes] in await writes.answer($0, $1, peers: peers) }
        health.watchCertificate { [weak webhook] in webhook?.certificateProblem != nil }
        return webhook
    }
}
