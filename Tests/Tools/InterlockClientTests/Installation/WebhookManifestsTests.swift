import ClusterAccess
import InterlockAPI
import JSON
import Testing

@testable import InterlockClient

@Suite("The manifests of the webhook")
struct WebhookManifestsTests {
    @Test("in another namespace, the API server calls that Service, and not for that controller")
    func namespace() throws {
        let webhook = try WebhookManifests(namespace: "platform")
        #expect(!JSONValue.array(webhook.all).text().contains("interlock-system"))
        let hook = try #require(webhook.configuration["webhooks"]?[0])
        #expect(hook[path: "clientConfig", "caBundle"] == nil)
        #expect(hook["matchConditions"]?[0]?["expression"]?.stringValue?.contains(":platform:interlock'") == true)
    }

    @Test("the conditions of both webhooks for direct writes have the groups and the namespace, and let the probe in")
    func probe() throws {
        let writes: JSONValue = try WebhookManifests(namespace: "platform").writes(of: ["bots"])
        #expect(!writes.text().contains("interlock-system") && !writes.text().contains("ai-agents"))
        let conditions: [String] = (writes["webhooks"]?.arrayValue ?? []).flatMap {
            ($0["matchConditions"]?.arrayValue ?? []).prefix(2).compactMap { $0["expression"]?.stringValue }
        }
        #expect(conditions.count { $0.hasSuffix(WebhookProbeRequest.condition) } == 4)
    }

    @Test("printed manifests are the same each time, and contain no secret")
    func printed() throws {
        var installation = Installation(
            part: .webhook, agentGroups: [], hasMutation: true, controllerNamespace: nil, image: nil)
        installation.guardsWrites = true
        let objects = try installation.printed(in: "a")
        #expect(try installation.printed(in: "a") == objects)
        #expect(!objects.contains { $0["kind"] == "Secret" || WriteWebhook.secret(in: $0) != nil })
    }

    @Test("installing again keeps the CA bundle and the secret that running pods need")
    func kept() throws {
        let (shipped, secret) = (try WebhookManifests(namespace: "a").writes(of: ["bots"]), WriteWebhook.newSecret())
        let installed = shipped.changingWebhooks {
            let path = $0[path: "clientConfig", "service", "path"] ?? .string(WriteWebhook.proofPath + secret)
            return $0.merging(patch: ["clientConfig": ["caBundle": "Y2E=", "service": ["path": path]]])
        }
        #expect(WebhookManifests.keepingTrust(of: installed, in: shipped) == installed)
        #expect(WebhookManifests.keepingTrust(of: nil, in: shipped) == shipped)
    }

    @Test("doctor accepts an embedded API server that also guards its own agents, but not one that lacks a group")
    func embedded() throws {
        let url = "https://127.0.0.1:1" + WriteWebhook.proofPath + WriteWebhook.newSecret()
        let configuration = try WebhookManifests(namespace: "platform")
            .writes(of: ["bots"] + ["agent-bot", "tuner"].map(AdmissionManifests.group(ofUser:)))
            .changingWebhooks { $0.merging(patch: ["clientConfig": ["service": .null, "url": .string(url)]]) }
        #expect(Diagnosis.isGuarding(configuration, groups: ["bots"]))
        #expect(!Diagnosis.isGuarding(configuration, groups: ["bots", "others"]))
    }
}
