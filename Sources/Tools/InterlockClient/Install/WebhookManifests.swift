import ClusterAccess
import Cryptography
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Text

/// The objects of the webhooks: their certificate, their Service, and the configurations that make the API server call them.
///
/// The installer makes the certificate, so that the controller needs no right to Secrets or webhook configurations.
struct WebhookManifests: Sendable {
    static let secretName = "interlock-webhook"
    static let configurationName = "interlock-stamps"
    private static let days = 3_650

    let secret: JSONValue
    let service: JSONValue
    let configuration: JSONValue
    /// The configuration for the writes of agents, with the default group and without its secret.
    private let writesTemplate: JSONValue

    /// - Parameter installed: the Secret in the cluster. Its certificate stays unless it ends within a year.
    init(namespace: String, installed: JSONValue? = nil, now: Timestamp = .systemNow()) throws {
        let (data, timeLeft) = try Self.certificate(
            for: "interlock-webhook.\(namespace).svc", keeping: installed?["data"])
        let end = installed.flatMap { $0["data"] == data ? $0[path: "metadata", "annotations", Self.expiresKey] : nil }
        secret = [
            "apiVersion": "v1", "kind": "Secret",
            "metadata": [
                "name": .string(Self.secretName), "namespace": .string(namespace),
                "labels": ["app.kubernetes.io/name": "interlock", "app.kubernetes.io/part-of": "interlock"],
                "annotations": [Self.expiresKey: end ?? (now + timeLeft).json],
            ],
            "type": "kubernetes.io/tls", "data": data,
        ]
        let shipped = try Self.shipped(in: namespace)
        guard let service = shipped.first(where: { $0["kind"] == "Service" }),
            let stamps = shipped.first(where: { $0["kind"] == "MutatingWebhookConfiguration" }),
            let writes = shipped.first(where: { $0["kind"] == .string(WriteWebhook.kind.kind) })
        else { throw ClientError(.failed, "this program lacks the manifests of the webhook; build it again") }
        self.service = service
        let trust: JSONValue = ["clientConfig": ["caBundle": data["ca.crt"] ?? .null]]
        configuration = stamps.changingWebhooks { $0.merging(patch: trust) }
        writesTemplate = writes.changingWebhooks { $0.merging(patch: trust) }
    }

    /// The configuration that sends the writes of agents to the controller.
    ///
    /// - Parameter installed: the one in the cluster, whose secret stays.
    func writes(of agentGroups: [String], installed: JSONValue? = nil) -> JSONValue {
        let secret =
            WriteWebhook.secret(in: installed)
            ?? (0..<20).map { _ in String(UInt16.random(in: 256..<512), radix: 16).dropFirst() }.joined()
        return
            writesTemplate
            .replacing(Self.condition(for: [AdmissionManifests.agentGroup]), with: Self.condition(for: agentGroups))
            .replacing(.string(WriteWebhook.proofPath), with: .string(WriteWebhook.proofPath + secret))
    }

    /// The match condition for the members of these groups.
    static func condition(for agentGroups: [String]) -> JSONValue {
        .string("request.userInfo.?groups.orValue([]).exists(g, g in \(AdmissionManifests.list(of: agentGroups)))")
    }

    /// The configuration comes last, so that the API server calls nothing that is not there.
    var all: [JSONValue] { [secret, service, configuration] }

    /// The chart cannot read a certificate, and renews it by this annotation.
    private static let expiresKey = "interlock.dev/expires"

    private static func shipped(in namespace: String) throws -> [JSONValue] {
        func condition(_ user: String) -> JSONValue { .string("request.userInfo.username != '\(user)'") }
        return Manifests.moved(try Manifests.documents(ofWebhook: true), to: namespace).map {
            $0.replacing(
                condition(AdmissionManifests.controllerUser), with: condition(Manifests.controllerUser(in: namespace)))
        }
    }

    /// The data of the Secret, and how long its certificate lasts.
    private static func certificate(for host: String, keeping installed: JSONValue?) throws -> (JSONValue, Duration) {
        let earlier = text(ofBase64: installed?["ca.crt"])
        if let installed, earlier != nil, installed["tls.key"] != nil,
            let left = timeLeft(ofBase64: installed["tls.crt"]), left > CertificateRenewal.renewalTime
        {
            return (installed, left)
        }
        let made = try ServerCertificates(named: "interlock-webhook", hosts: [host], days: days)
        // Pods show the old certificate until the kubelet has mounted the new one.
        let old = earlier.flatMap { text in
            text.firstRange(of: "-----END CERTIFICATE-----").map { text[..<$0.upperBound] + "\n" }
        }
        let files = ["tls.crt": made.certificate, "tls.key": made.key, "ca.crt": made.authority + (old ?? "")]
        let data = files.sorted { $0.key < $1.key }.map { ($0.key, JSONValue.string(Base64.encode($0.value.utf8))) }
        return (.object(JSONObject(data)), .seconds(days * 86_400))
    }

    /// How long the first certificate in a Secret's value or a `caBundle` lasts; nil if it has none.
    static func timeLeft(ofBase64 value: JSONValue?) -> Duration? {
        // What is no certificate is replaced or reported, like a missing one.
        text(ofBase64: value).flatMap { try? Certificate(pem: $0) }?.timeLeft
    }

    private static func text(ofBase64 value: JSONValue?) -> String? {
        value?.stringValue.flatMap { Base64.decode($0.utf8) }.map { String(decoding: $0, as: UTF8.self) }
    }
}

extension JSONValue {
    /// A webhook configuration with each of its webhooks changed.
    func changingWebhooks(_ change: (JSONValue) -> JSONValue) -> JSONValue {
        var configuration = self
        configuration["webhooks"] = .array((self["webhooks"]?.arrayValue ?? []).map(change))
        return configuration
    }
}
