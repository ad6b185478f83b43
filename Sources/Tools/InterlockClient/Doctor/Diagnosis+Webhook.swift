import ClusterAccess
import Cryptography
import InterlockAPI
import JSON
import KubeCore
import Summaries
import Text

extension Diagnosis {
    /// The Secret with the certificate that the controller serves.
    struct ServingCertificate {
        let secret: String
        /// Nil if the Secret is missing, or has no readable certificate.
        let timeLeft: Duration?

        init(in object: JSONValue?, named name: String) {
            let bytes = object?[path: "data", "tls.crt"]?.stringValue.flatMap { Base64.decode($0.utf8) }
            secret = name
            // An unreadable certificate is reported like a missing one.
            timeLeft = bytes.flatMap { try? Certificate(pem: String(decoding: $0, as: UTF8.self)) }?.timeLeft
        }

        var isGenerated: Bool { secret == CertificateRenewal.secretName }
    }

    /// Nil if the certificate is in order.
    static func fault(of certificate: ServingCertificate) -> DoctorFinding? {
        guard let left = certificate.timeLeft else {
            return .problem(
                "the Secret \(printable(certificate.secret)) is missing or has no certificate, so the webhook cannot respond",
                remedy: certificate.isGenerated
                    ? "a running controller creates it within seconds; otherwise its log says why it cannot"
                    : "restore it, or remove webhook.existingSecret so that the controller generates a certificate")
        }
        let expiry = CertificateRenewal.message(timeLeft: left)
        if left <= .zero { return .problem(expiry, remedy: CertificateRenewal.remedy) }
        let isDue = left < (certificate.isGenerated ? CertificateRenewal.renewalTime : CertificateRenewal.warningTime)
        return isDue ? .warning(expiry, remedy: CertificateRenewal.remedy) : nil
    }

    /// Whether the mutating webhook works.
    ///
    /// - Parameters:
    ///   - answers: whether a dry run of a task without annotations got them.
    ///   - timeLeft: of its certificate; nil if that is unknown.
    static func stamps(_ configuration: JSONValue, answers: Bool, timeLeft: Duration?, port: Int64?) -> DoctorFinding {
        if answers {
            return .ok(
                "it records who writes" + (timeLeft.map { "; " + CertificateRenewal.message(timeLeft: $0) } ?? ""))
        }
        guard configuration["webhooks"]?[0]?[path: "clientConfig", "caBundle"] != nil else {
            return .problem(
                "its configuration has no CA bundle",
                remedy: "a running controller sets it within seconds; otherwise its log says why it cannot")
        }
        return .problem(
            "it does not respond, so kubectl cannot write tasks, pools and agents; Interlock's commands still work",
            remedy: """
                make a pod of the controller ready, and let the API server reach its port \(port.map(String.init) ?? "named webhook"); \
                an overlay network may need hostNetwork in the chart
                """)
    }

    /// For a cluster with neither the mutating policy nor the webhook.
    static func withoutMutation(syncAccounts: [String]) -> DoctorFinding {
        guard syncAccounts.isEmpty else {
            return .ok(
                "none is installed; \(syncAccounts.joined(separator: ", ")) and Interlock's commands can write without it"
            )
        }
        return .warning(
            "nothing records who writes, so kubectl and GitOps tools need annotations written by hand",
            remedy:
                "run interlock install --apply; if the platform forbids mutation, add --without-mutation --sync-account USER"
        )
    }
}

extension Doctor {
    func webhook(in namespace: String, pools: [JSONValue], report: ControllerReport?) async throws -> [DoctorFinding] {
        let configuration = try await session.find(
            ManifestKind.webhookConfiguration, namespace: nil, name: WebhookManifests.configurationName)
        let binding = try await session.find(
            ManifestKind.mutatingBinding, namespace: nil, name: AdmissionManifests.limitsPolicy)
        let writes = try await session.find(WriteWebhook.kind, namespace: nil, name: WriteWebhook.name)
        let reported: [DoctorFinding]? = report.map {
            Diagnosis.webhooks(in: $0, installed: (writes != nil, configuration != nil))
        }
        return try await (reported ?? []) + stamps(configuration, writes: writes, in: namespace)
            + Diagnosis.limits(of: pools, binding: binding, configuration: configuration)
    }

    private func stamps(_ configuration: JSONValue?, writes: JSONValue?, in namespace: String) async throws
        -> [DoctorFinding]
    {
        let answer = await AdmissionProbe(client: session.client).stamps()
        if answer == .cannotTell {
            let message = """
                you do not have permission to create tasks in namespace default, so the webhook cannot be tested with \
                a dry run
                """
            return [DoctorFinding(state: .unknown, message: message, remedy: "run it as a cluster admin")]
        }
        let deployment = try await session.controllerDeployment(in: namespace)
        // A controller outside of the cluster is called by URL, and has no Secret.
        let callsPods = [configuration, writes].contains {
            $0?["webhooks"]?[0]?[path: "clientConfig", "service"] != nil
        }
        let certificate = callsPods ? try await certificate(of: deployment, in: namespace) : nil
        let faults = certificate.flatMap(Diagnosis.fault).map { [$0] } ?? []
        if faults.contains(where: \.state.fails) { return faults }
        guard let configuration else {
            if answer == .holds { return faults + [.ok("none is needed: the API server records who writes")] }
            return faults + [Diagnosis.withoutMutation(syncAccounts: try await session.names(of: .syncAccounts) ?? [])]
        }
        return faults + [
            Diagnosis.stamps(
                configuration, answers: answer == .holds, timeLeft: certificate?.timeLeft, port: deployment?.webhookPort
            )
        ]
    }

    private func certificate(of deployment: ControllerDeployment?, in namespace: String) async throws
        -> Diagnosis.ServingCertificate
    {
        func read(_ name: String) async throws -> Diagnosis.ServingCertificate {
            Diagnosis.ServingCertificate(
                in: try await session.find(.secret, namespace: namespace, name: name), named: name)
        }
        if let (name, isOptional) = deployment?.mountedCertificate {
            let mounted = try await read(name)
            if mounted.timeLeft != nil || !isOptional { return mounted }
        }
        return try await read(CertificateRenewal.secretName)
    }
}
