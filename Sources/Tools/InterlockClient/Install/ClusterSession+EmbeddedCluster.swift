import Cryptography
import FoundationEssentials
import InterlockAPI
import JSON
import Text

extension ClusterSession {
    /// Installs everything but the controller in an embedded API server. The group platform-approvers may approve, and
    /// agent-bot may create tasks.
    package func installEmbedded() async throws {
        for object in try Manifests.all() where object["kind"]?.stringValue != "Deployment" {
            _ = try await install(object)
        }
        for object in Self.people { _ = try await install(object) }
        try await untilAdmissionHolds(mutation: true)
    }

    /// Makes an embedded API server send the writes of agents to a controller on this machine.
    ///
    /// - Parameters:
    ///   - folder: gets the certificate, for the controller's `--webhook-dir`.
    ///   - users: the agents. The controller cannot tell that a user is in the group of agents.
    package func guardEmbeddedWrites(certificateIn folder: String, port: Int, users: [String] = ["agent-bot"])
        async throws
    {
        let hosts = ["interlock-webhook.\(Manifests.defaultNamespace).svc"]
        let made = try ServerCertificates(
            named: "interlock-webhook", hosts: hosts, addresses: ["127.0.0.1"], days: 3_650)
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        for (name, text) in ["tls.key": made.key, "ca.crt": made.authority, "tls.crt": made.certificate] {
            try UserFile.write(Array(text.utf8), to: "\(folder)/\(name)")
        }
        let configuration = try WebhookManifests(namespace: Manifests.defaultNamespace).writes(
            of: [AdmissionManifests.agentGroup] + users.map(AdmissionManifests.group(ofUser:)))
        _ = try await install(
            configuration.changingWebhooks { webhook in
                let path =
                    webhook[path: "clientConfig", "service", "path"]?.stringValue ?? WriteWebhook.proofPath
                    + WriteWebhook.newSecret()
                return webhook.merging(patch: [
                    "clientConfig": [
                        "service": .null, "url": .string("https://127.0.0.1:\(port)\(path)"),
                        "caBundle": .string(Base64.encode(made.authority.utf8)),
                    ]
                ])
            })
    }

    private static let people: [JSONValue] = [
        binding("interlock-approvers", to: "interlock-approver", "Group", "platform-approvers"),
        binding("interlock-agents", to: "interlock-agent", "Group", AdmissionManifests.agentGroup),
    ]

    private static func binding(_ name: String, to role: String, _ kind: String, _ subject: String) -> JSONValue {
        [
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
            "metadata": ["name": .string(name)],
            "roleRef": [
                "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": .string(role),
            ],
            "subjects": [
                ["apiGroup": "rbac.authorization.k8s.io", "kind": .string(kind), "name": .string(subject)]
            ],
        ]
    }
}
