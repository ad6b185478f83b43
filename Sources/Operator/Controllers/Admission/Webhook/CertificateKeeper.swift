import ClusterAccess
import Cryptography
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Logging

/// Generates and renews the certificate of the webhooks, and makes the API server trust it.
///
/// Every replica runs it, because webhooks must answer without a leader. All writes are conditional, so the replicas agree.
struct CertificateKeeper: Sendable {
    private static let days: Int = 3_650
    /// How long the API server trusts the previous CA, too.
    private static let overlap: Duration = .seconds(600)
    static let stampsName: String = "interlock-stamps"
    static let stampsKind: ResourceKind = ResourceKind(
        group: "admissionregistration.k8s.io", version: "v1", kind: "MutatingWebhookConfiguration",
        plural: "mutatingwebhookconfigurations", isNamespaced: false)

    let client: APIClient
    let namespace: String
    let logger: Logger

    /// - Parameter mounted: a certificate of the user, which makes a generated one needless.
    /// - Returns: the generated certificate; nil if one is mounted, or the cluster has no webhook.
    func reconcile(mounted: WebhookCertificate?) async throws -> WebhookCertificate? {
        for _ in 1...3 {
            do {
                return try await attempt(mounted: mounted)
            } catch let error as APIError where error.status?.code == 409 {
                // Another replica won the race.
            }
        }
        return try await attempt(mounted: mounted)
    }

    private func attempt(mounted: WebhookCertificate?) async throws -> WebhookCertificate? {
        // Read before the Secret, so that a patch for an outdated certificate conflicts.
        var configurations: [(kind: ResourceKind, name: String, object: JSONValue)] = []
        for (kind, name) in [(Self.stampsKind, Self.stampsName), (WriteWebhook.kind, WriteWebhook.name)] {
            if let object = try await find(kind, name: name) { configurations.append((kind, name, object)) }
        }
        guard !configurations.isEmpty else { return nil }
        let certificate = if let mounted { mounted } else { try await generated(for: configurations.map(\.object)) }
        let isNew = try certificate.timeLeft() > .seconds(Self.days * 86_400) - Self.overlap
        let trust = WebhookTrust(
            authority: certificate.authority ?? certificate.chain,
            source: mounted != nil ? .mounted : isNew ? .justGenerated : .generated)
        for (kind, name, object) in configurations {
            let operations = trust.operations(on: object, proofSecret: WriteWebhook.newSecret())
            guard !operations.isEmpty else { continue }
            try await patch(object, kind, name: name, with: operations)
            logger.notice("updated a webhook configuration", metadata: ["name": "\(name)"])
        }
        return mounted == nil ? certificate : nil
    }

    /// - Parameter owners: the Secret is garbage-collected with these, because no uninstall tool knows about it.
    private func generated(for owners: [JSONValue]) async throws -> WebhookCertificate {
        let name = CertificateRenewal.secretName
        let secret = try await find(.secret, name: name)
        // An unreadable certificate is replaced like one that expires.
        if let stored = WebhookCertificate(secret: secret), let left = try? stored.timeLeft(),
            left > CertificateRenewal.renewalTime
        {
            return stored
        }
        let made = WebhookCertificate(
            try ServerCertificates(
                named: "interlock-webhook", hosts: ["interlock-webhook.\(namespace).svc"], days: Self.days))
        if let secret {
            try await patch(
                secret, .secret, name: name, with: [["op": "add", "path": "/data", "value": made.secretData]])
        } else {
            // Use server-side apply, because RBAC cannot restrict a plain create to one name. The random field manager
            // makes a concurrent apply by another replica conflict.
            _ = try await client.apply(
                .secret, namespace: namespace, name: name, object: Self.secret(with: made, ownedBy: owners),
                fieldManager: "\(WebhookTrust.manager)-\(UInt32.random(in: 0...UInt32.max))")
        }
        let reason = secret == nil ? "the Secret was missing" : "the previous one is expiring or unreadable"
        logger.notice(
            "generated the webhook's certificate, because \(reason)", metadata: ["secret": "\(namespace)/\(name)"])
        return made
    }

    private static func secret(with certificate: WebhookCertificate, ownedBy owners: [JSONValue]) -> JSONValue {
        let references = owners.map { owner -> JSONValue in
            var reference = JSONObject()
            for key in ["apiVersion", "kind"] { reference[key] = owner[key] }
            for key in ["name", "uid"] { reference[key] = owner[path: "metadata", key] }
            return .object(reference)
        }
        return [
            "apiVersion": "v1", "kind": "Secret",
            "metadata": [
                "name": .string(CertificateRenewal.secretName), "ownerReferences": .array(references),
                "labels": ["app.kubernetes.io/name": "interlock", "app.kubernetes.io/part-of": "interlock"],
            ],
            "type": "kubernetes.io/tls", "data": certificate.secretData,
        ]
    }

    /// Conflicts if the object has changed since it was read.
    private func patch(_ object: JSONValue, _ kind: ResourceKind, name: String, with operations: [JSONValue])
        async throws
    {
        let version = object[path: "metadata", "resourceVersion"] ?? .null
        let condition: JSONValue = ["op": "replace", "path": "/metadata/resourceVersion", "value": version]
        _ = try await client.jsonPatch(
            kind, namespace: kind.isNamespaced ? namespace : "", name: name, patch: .array([condition] + operations),
            fieldManager: WebhookTrust.manager)
    }

    private func find(_ kind: ResourceKind, name: String) async throws -> JSONValue? {
        do throws(APIError) {
            return try await client.get(kind, namespace: kind.isNamespaced ? namespace : "", name: name)
        } catch {
            guard error.isNotFound else { throw error }
            return nil
        }
    }
}
