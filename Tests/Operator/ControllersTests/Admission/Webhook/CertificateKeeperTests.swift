import Cryptography
import DevCluster
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Testing
import Text

@testable import Controllers

@Suite("The certificate that the controller generates", .timeLimit(.minutes(5)))
struct CertificateKeeperTests {
    private static let secret = CertificateRenewal.secretName
    private static let silent = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    /// Runs `body` in a cluster with a webhook configuration that matches nothing.
    private func withKeeper(bundle: JSONValue? = nil, _ body: (CertificateKeeper) async throws -> Void) async throws {
        let server = DevCluster()
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        var address: JSONValue = ["service": ["name": "interlock-webhook", "namespace": "default"]]
        address["caBundle"] = bundle
        let webhook: JSONValue = [
            "name": .string(WriteWebhook.proofName), "clientConfig": address, "sideEffects": "None",
            "admissionReviewVersions": ["v1"], "matchConditions": [["name": "never", "expression": "false"]],
        ]
        await #expect(throws: Never.self) {
            _ = try await client.apply(
                WriteWebhook.kind, name: WriteWebhook.name, object: ["webhooks": [webhook]], fieldManager: "helm")
            try await body(CertificateKeeper(client: client, namespace: "default", logger: Self.silent))
        }
        await client.shutdown()
        await server.shutdown()
    }

    private func configuration(_ keeper: CertificateKeeper) async throws -> JSONValue {
        try await keeper.client.get(WriteWebhook.kind, name: WriteWebhook.name)
    }

    private func isTrusted(_ certificate: WebhookCertificate?, _ keeper: CertificateKeeper) async throws -> Bool {
        let bundle = try await configuration(keeper)["webhooks"]?[0]?[path: "clientConfig", "caBundle"]?.stringValue
        return Base64.decode((bundle ?? "").utf8)?.firstRange(of: try #require(certificate?.authority)) != nil
    }

    private func certificate(days: Int) throws -> WebhookCertificate {
        WebhookCertificate(try ServerCertificates(named: "other", hosts: ["other"], days: days))
    }

    private func store(_ data: JSONValue, _ keeper: CertificateKeeper) async throws {
        _ = try await keeper.client.mergePatch(.secret, namespace: "default", name: Self.secret, patch: ["data": data])
    }

    @Test("replicas that start together agree on one trusted certificate and one secret, and then write nothing")
    func replicas() async throws {
        try await withKeeper { keeper in
            async let other = keeper.reconcile(mounted: nil)
            let (first, second) = (try await keeper.reconcile(mounted: nil), try await other)
            #expect(first == second)
            #expect(try await isTrusted(first, keeper))
            let before = try await configuration(keeper)
            #expect(WriteWebhook.secret(in: before) != nil)
            #expect(try await keeper.reconcile(mounted: nil) == first)
            #expect(try await configuration(keeper) == before)
        }
    }

    @Test(
        "it replaces a certificate, and trusts the previous one only for a while",
        arguments: ["lost", "expiring", "unreadable"])
    func renewal(state: String) async throws {
        try await withKeeper { keeper in
            let first = try await keeper.reconcile(mounted: nil)
            switch state {
            case "lost": try await keeper.client.delete(.secret, namespace: "default", name: Self.secret)
            case "expiring": try await store(try certificate(days: 300).secretData, keeper)
            default: try await store(["tls.crt": "bm9uc2Vuc2U="], keeper)
            }
            let second = try #require(try await keeper.reconcile(mounted: nil))
            #expect(try second.timeLeft() > .seconds(3_649 * 86_400) && second != first)
            for trusted in [first, second] { #expect(try await isTrusted(trusted, keeper)) }
            try await store(try certificate(days: 3_649).secretData, keeper)
            #expect(try await isTrusted(try await keeper.reconcile(mounted: nil), keeper))
            #expect(try await isTrusted(second, keeper) == false)
        }
    }

    @Test("a mounted certificate gets no Secret, and a bundle only if no other tool set one", arguments: [true, false])
    func mounted(isInjected: Bool) async throws {
        try await withKeeper(bundle: isInjected ? "Y2E=" : nil) { keeper in
            let own = try certificate(days: 30)
            #expect(try await keeper.reconcile(mounted: own) == nil)
            #expect(try await isTrusted(own, keeper) != isInjected)
            #expect(try await keeper.client.listAll(.secret).objects.isEmpty)
        }
    }

    @Test("a bundle that the controller set follows a mounted certificate")
    func ownBundle() {
        let configuration: JSONValue = [
            "metadata": [
                "managedFields": [["manager": .string(WebhookTrust.manager), "fieldsV1": ["f:caBundle": [:]]]]
            ],
            "webhooks": [["clientConfig": ["service": [:], "caBundle": "b2xk"]]],
        ]
        let trust = WebhookTrust(authority: Array("ca".utf8), source: .mounted)
        #expect(trust.operations(on: configuration, proofSecret: "").map { $0["value"] } == ["Y2E="])
    }

    @Test("a Secret that cannot be created is named, and the metric is 0")
    func failure() async throws {
        try await withKeeper { keeper in
            let (folder, metrics) = (try MountedFolder(), PrometheusRegistry())
            let webhook = StampWebhook(
                folder: folder.path, host: "127.0.0.1", port: 0, namespace: "missing", logger: Self.silent,
                metrics: metrics)
            webhook.manageCertificate(with: keeper.client)
            let running = Task { await webhook.run() }
            while webhook.certificateProblem == nil, !Task.isCancelled { await Task.yield() }
            running.cancel()
            await running.value
            #expect(webhook.problem?.contains("missing/\(Self.secret)") == true)
            #expect(metrics.exposition().contains("\ninterlock_webhook_certificate_left_seconds 0"))
        }
    }
}
