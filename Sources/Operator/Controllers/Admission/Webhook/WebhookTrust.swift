import InterlockAPI
import JSON
import Text

/// What the controller sets in a webhook configuration, so that manifests contain nothing random or secret.
struct WebhookTrust: Sendable {
    static let manager: String = "interlock-certificate"

    enum Source: Sendable {
        /// A user-provided certificate. A CA bundle that the user or another tool has set is kept.
        case mounted
        /// A new certificate. Other replicas may still serve the previous one, so its CA stays in the bundle.
        case justGenerated
        case generated
    }

    /// The CA as PEM.
    let authority: [UInt8]
    let source: Source

    /// The operations of a JSON patch; none if the configuration is complete.
    ///
    /// - Parameter proofSecret: is used if the proof has no secret yet.
    func operations(on configuration: JSONValue, proofSecret: String) -> [JSONValue] {
        let ownsBundle = (configuration[path: "metadata", "managedFields"]?.arrayValue ?? []).contains {
            $0["manager"] == .string(Self.manager) && $0.text().contains("f:caBundle")
        }
        var operations: [JSONValue] = []
        for (index, webhook) in (configuration["webhooks"]?.arrayValue ?? []).enumerated() {
            // A URL leads to a process outside of the cluster, which has another certificate.
            guard let client = webhook["clientConfig"], client["service"] != nil else { continue }
            func set(_ path: String, to value: String) {
                operations.append([
                    "op": "add", "path": .string("/webhooks/\(index)/clientConfig/\(path)"), "value": .string(value),
                ])
            }
            let found = client["caBundle"]?.stringValue.flatMap { Base64.decode($0.utf8) } ?? []
            let wanted = bundle(replacing: found, isOwn: ownsBundle)
            if wanted != found { set("caBundle", to: Base64.encode(wanted)) }
            if webhook["name"] == .string(WriteWebhook.proofName), WriteWebhook.secret(in: configuration) == nil {
                set("service/path", to: WriteWebhook.proofPath + proofSecret)
            }
        }
        return operations
    }

    private func bundle(replacing found: [UInt8], isOwn: Bool) -> [UInt8] {
        if source == .generated || found.isEmpty { return authority }
        if found.firstRange(of: authority) != nil || (source == .mounted && !isOwn) { return found }
        guard let end = found.firstRange(of: Array("-----END CERTIFICATE-----".utf8)) else { return authority }
        return Array([authority, Array(found[..<end.upperBound]), []].joined(separator: "\n".utf8))
    }
}
