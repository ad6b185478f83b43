import ClusterAccess
import Cryptography
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Text

/// The objects of the mutating webhook: its certificate, its Service, and the configuration that makes the API server
/// call it.
///
/// The installer makes the certificate, so that the controller needs no right to Secrets or webhook configurations.
struct WebhookManifests: Sendable {
    static let secretName = "interlock-webhook"
    static let configurationName = "interlock-stamps"
    private static let days = 3_650

    let secret: JSONValue
    let service: JSONValue
    let configuration: JSONValue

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
            var configuration = shipped.first(where: { $0["webhooks"] != nil })
        else { throw ClientError(.failed, "this program lacks the manifests of the webhook; build it again") }
        configuration["webhooks"] = .array(
            (configuration["webhooks"]?.arrayValue ?? []).map {
                $0.merging(patch: ["clientConfig": ["caBundle": data["ca.crt"] ?? .null]])
            })
        self.service = service
        self.configuration = configuration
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
