import Controllers
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("The admission policies for an installation's settings and certificate")
    struct InstallationSettings {
        private static func edit(_ annotations: JSONObject = [:], of pool: String = "pool") -> WriteRequest {
            .merge(
                GPUNodePool.kind, pool, ["metadata": ["annotations": .object(annotations)], "spec": ["replicas": 3]])
        }

        /// Each write must be denied by this policy.
        private func expectDenials(by policy: String, of writes: [(Writer, WriteRequest)], _ fixture: AdmissionFixture)
            async
        {
            for (who, request) in writes {
                let error = await #expect(throws: APIError.self, "\(who.user): \(request)") {
                    try await fixture.perform(AdmissionRow("", who, request, .allowed()))
                }
                #expect(error?.status?.denials.contains { $0.policy == policy } == true, "\(request)")
            }
        }

        @Test("only sync accounts write without an author, and they can neither name nor hide another")
        func syncAccounts() async throws {
            try await AdmissionFixture.open { fixture in
                let second = Writer("system:serviceaccount:argocd:argo", "contract-editors")
                let (key, kind) = ("interlock.dev/synced-by", GPUNodePool.kind)
                let dropped: JSONObject = [
                    InterlockKey.changedBy: .null, InterlockKey.changedByGroups: .null,
                    InterlockKey.changedGeneration: .null,
                ]
                let rows: [AdmissionRow] = [
                    .init("an edit", .syncer, Self.edit(), .allowed([InterlockKey.changedBy: "carol"])),
                    .init("a new pool", .syncer, .create(kind, AdmissionObjects.pool("p")), .allowed()),
                    .init("an admitted author is dropped", .syncer, Self.edit(dropped, of: "settled"), .allowed()),
                    .init("the second account", second, Self.edit([key: .string(second.user)]), .allowed()),
                    .init("a person's annotation", .erin, .annotate(kind, "pool", ["a": "b"]), .allowed()),
                ]
                let refused: [(Writer, WriteRequest)] = [
                    (.erin, Self.edit()), (.erin, Self.edit([key: .string(Writer.syncer.user)])),
                    (.erin, .merge(kind, "pool", ["spec": ["replicas": 3]], subresource: "scale")),
                    (.erin, .annotate(kind, "pool", [key: .string(second.user)])),
                    (second, Self.edit()), (.syncer, Self.edit([key: .string(second.user)])),
                    (.syncer, Self.edit([InterlockKey.changedBy: "dana"])),
                    (.syncer, Self.edit([InterlockKey.changedGeneration: "2"])), (.syncer, Self.edit(dropped)),
                ]
                try await fixture.sandbox.server.withoutStamps {
                    try await fixture.with([.syncAccounts: [Writer.syncer.user, second.user]], changing: rows[0]) {
                        for row in rows { try await fixture.check(row) }
                        await expectDenials(by: "interlock-changes", of: refused, fixture)
                    }
                }
            }
        }

        @Test("only the editor groups change policies, whatever the roles of others say, and a halt stays possible")
        func policyEditors() async throws {
            func policy(_ name: String, _ spec: JSONValue) -> WriteRequest {
                let kind = GuardPolicy.kind
                return .create(
                    kind,
                    [
                        "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind),
                        "metadata": ["name": .string(name)], "spec": spec,
                    ])
            }
            try await AdmissionFixture.open { fixture in
                let message = "only members of admins may change guardpolicies in this cluster; ask one of them"
                let refusal = ExpectedResponse.denied("interlock-policy-editors", message)
                let rows: [AdmissionRow] = [
                    .init("another user", .root, policy("edited", [:]), refusal),
                    .init("an editor", Writer("root", "system:masters", "admins"), policy("edited", [:]), .allowed()),
                    .init("a halt", .root, policy("interlock-halt-edited", ["halt": true]), .allowed()),
                    .init(
                        "more than a halt", .root, policy("interlock-halt-edited", ["match": ["kinds": ["ConfigMap"]]]),
                        refusal),
                ]
                try await fixture.with([.policyEditorGroups: ["admins"]], changing: rows[0]) {
                    for row in rows { try await fixture.check(row) }
                }
            }
        }

        @Test("the controller sets the CA bundle and the proof's secret of its webhooks, and nothing else")
        func webhookTrust() async throws {
            func set(_ path: String, _ value: JSONValue) -> WriteRequest {
                .patch(WriteWebhook.kind, WriteWebhook.name, [["op": "add", "path": .string(path), "value": value]])
            }
            try await AdmissionFixture.open { fixture in
                var configuration = try #require(try ProjectFiles.documents("manifests/webhook/writes.yaml").first)
                let never: JSONValue = ["matchConditions": [["name": "never", "expression": "false"]]]
                let webhooks = (configuration["webhooks"]?.arrayValue ?? []).map { $0.merging(patch: never) }
                configuration["webhooks"] = .array(webhooks)
                _ = try await fixture.sandbox.client.create(WriteWebhook.kind, object: configuration)
                let proof = JSONValue.string(WriteWebhook.proofPath + WriteWebhook.newSecret())
                for request in [
                    set("/webhooks/0/clientConfig/caBundle", "Y2E="),
                    set("/webhooks/1/clientConfig/service/path", proof),
                ] {
                    try await fixture.check(AdmissionRow("\(request)", .controller, request, .allowed()))
                }
                let refused = [
                    set("/webhooks/0/clientConfig/service/path", proof),
                    set("/webhooks/0/clientConfig/service/name", "other"),
                    set("/webhooks/0/failurePolicy", "Ignore"), set("/webhooks/0/matchConditions", []),
                    set("/webhooks/0/rules/0/resources", ["secrets"]), set("/webhooks", [webhooks[1]]),
                    set("/metadata/annotations", ["a": "b"]),
                ]
                await expectDenials(by: "interlock-controller-kinds", of: refused.map { (.controller, $0) }, fixture)
                try await fixture.sandbox.client.delete(WriteWebhook.kind, name: WriteWebhook.name)
            }
        }
    }
}
