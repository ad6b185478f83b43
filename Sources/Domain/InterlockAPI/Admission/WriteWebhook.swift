import JSON
import KubeCore

/// The ValidatingWebhookConfiguration that sends the writes of agents to the controller.
///
/// The API server does not authenticate itself to webhooks, and its errors show the path of a failed webhook to the user. So it
/// calls two for each write: one that decides and fails closed, and one with a secret path whose failures it ignores. The second
/// call proves that the first comes from the API server (docs/contributing/decisions/0045-direct-writes.md).
package enum WriteWebhook {
    package static let name: String = "interlock-writes"
    package static let kind: ResourceKind = ResourceKind(
        group: "admissionregistration.k8s.io", version: "v1", kind: "ValidatingWebhookConfiguration",
        plural: "validatingwebhookconfigurations", isNamespaced: false)
    package static let path: String = "/writes"
    /// The secret follows it.
    package static let proofPath: String = "/proof/"
    package static let proofName: String = "proof.interlock.dev"

    /// 160 random bits, in lower case because the API server accepts no other paths.
    package static func newSecret() -> String {
        (0..<20).map { _ in String(UInt16.random(in: 256..<512), radix: 16).dropFirst() }.joined()
    }

    /// The secret in a configuration; nil if it has none that is long enough.
    package static func secret(in configuration: JSONValue?) -> String? {
        (configuration?["webhooks"]?.arrayValue ?? []).lazy.compactMap { webhook -> String? in
            let address = webhook[path: "clientConfig", "service", "path"] ?? webhook[path: "clientConfig", "url"]
            guard let text = address?.stringValue, let start = text.firstRange(of: proofPath) else { return nil }
            return text[start.upperBound...].utf8.count >= 32 ? String(text[start.upperBound...]) : nil
        }.first
    }
}
