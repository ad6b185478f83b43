import ClusterAccess
import InterlockAPI
import JSON
import KubeCore

/// The Service of the webhooks, and the configurations that make the API server call it. The controller adds the CA bundle.
struct WebhookManifests: Sendable {
    static let configurationName = "interlock-stamps"

    let service: JSONValue
    let configuration: JSONValue
    /// The names of the generated Secret, and of the one that version 0.2.0 installed, for their deletion.
    let secrets: [JSONValue]
    /// The configuration for the writes of agents, with the default group.
    private let writesTemplate: JSONValue

    init(namespace: String) throws {
        let shipped = try Self.shipped(in: namespace)
        guard let service = shipped.first(where: { $0["kind"] == "Service" }),
            let stamps = shipped.first(where: { $0["kind"] == "MutatingWebhookConfiguration" }),
            let writes = shipped.first(where: { $0["kind"] == .string(WriteWebhook.kind.kind) })
        else { throw ClientError(.failed, "this binary does not contain the webhook manifests; rebuild it") }
        (self.service, configuration, writesTemplate) = (service, stamps, writes)
        secrets = [CertificateRenewal.secretName, "interlock-webhook"].map {
            ["apiVersion": "v1", "kind": "Secret", "metadata": ["name": .string($0), "namespace": .string(namespace)]]
        }
    }

    /// The configuration that sends the writes of agents to the controller.
    ///
    /// - Parameter resources: for explicit rules; empty for wildcards.
    func writes(of agentGroups: [String], to resources: [String] = []) -> JSONValue {
        let configuration = writesTemplate.replacing(
            Self.condition(for: [AdmissionManifests.agentGroup]), with: Self.condition(for: agentGroups))
        guard !resources.isEmpty else { return configuration }
        return configuration.changingWebhooks { $0.merging(patch: ["rules": WebhookRules.rules(for: resources)]) }
    }

    /// A configuration with the CA bundle and the proof's secret of the installed one. An apply without them would remove those
    /// that an earlier version installed, while its pods still need them.
    static func keepingTrust(of installed: JSONValue?, in configuration: JSONValue) -> JSONValue {
        configuration.changingWebhooks { webhook in
            var webhook = webhook
            webhook["clientConfig"]?["caBundle"] = installed?["webhooks"]?[0]?[path: "clientConfig", "caBundle"]
            if webhook["name"] == .string(WriteWebhook.proofName), let secret = WriteWebhook.secret(in: installed) {
                webhook["clientConfig"]?["service"]?["path"] = .string(WriteWebhook.proofPath + secret)
            }
            return webhook
        }
    }

    /// The match condition for the members of these groups, and for the controller's probe.
    static func condition(for agentGroups: [String]) -> JSONValue {
        .string(AdmissionManifests.condition(for: agentGroups) + WebhookProbeRequest.condition)
    }

    /// The configuration comes last, so that the API server calls nothing that is not there.
    var all: [JSONValue] { [service, configuration] }

    private static func shipped(in namespace: String) throws -> [JSONValue] {
        let users: [String] = [AdmissionManifests.controllerUser, Manifests.controllerUser(in: namespace)]
        return Manifests.moved(try Manifests.documents(ofWebhook: true), to: namespace).map { document in
            ["", WebhookProbeRequest.condition].reduce(document) { document, ending in
                let conditions: [JSONValue] = users.map { .string("request.userInfo.username != '\($0)'\(ending)") }
                return document.replacing(conditions[0], with: conditions[1])
            }
        }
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
