import Controllers
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Providers
import Testing

extension ContractSuite {
    @Suite("What the controller may do to a team's NodePool")
    struct GovernedNodePools {
        private static let policy = "interlock-controller-machines"
        private static let takeover = WriteRequest.merge(.nodePool, "gpu", GovernedNodePoolFixture.takeover)

        private static func remedy(for name: String) -> String {
            """
            ; to let it govern NodePool \(name), create a ClusterRole with the label \
            interlock.dev/aggregate-to-controller: "true" and the rule {apiGroups: [karpenter.sh], \
            resources: [nodepools], resourceNames: [\(name)], verbs: [govern]}
            """
        }

        static func refusal(of name: String) -> String {
            "the controller may change only the NodePools of GPUNodePools" + remedy(for: name)
        }

        static func onlyLimits(_ field: String) -> String {
            "the controller may change only the limits of a NodePool that it did not create, and not \(field)"
        }

        private static func row(_ name: String, _ request: WriteRequest, refusal: String? = nil) -> AdmissionRow {
            AdmissionRow(name, .controller, request, refusal.map { .denied(policy, $0) } ?? .allowed())
        }

        private static func claimRefusal(of name: String) -> String {
            "the controller may delete only NodeClaims of GPUNodePools, and change none" + remedy(for: name)
        }

        @Test("with the verb govern it sets the limits and deletes NodeClaims of that NodePool, and nothing else")
        func governing() async throws {
            try await GovernedNodePoolFixture.open { fixture in
                let check = fixture.admission.check
                try await check(Self.row("no verb", Self.takeover, refusal: Self.refusal(of: "gpu")))
                try await check(Self.row("no verb", .delete(.nodeClaim, "gpu"), refusal: Self.claimRefusal(of: "gpu")))
                try await fixture.grant()
                let owner: JSONValue = ["apiVersion": "v1", "kind": "Namespace", "name": "gone", "uid": "1"]
                let edits: [(String, JSONValue)] = [
                    ("spec.weight", ["spec": ["weight": 5]]),
                    ("spec.template", ["spec": ["template": ["metadata": ["labels": [PoolKey.name: "pool"]]]]]),
                    (
                        "the label interlock.dev/pool",
                        ["metadata": ["labels": [PoolKey.name: "pool", PoolKey.namespace: "ml"]]]
                    ),
                    ("metadata.finalizers", ["metadata": ["finalizers": ["example.com/hold"]]]),
                    ("metadata.ownerReferences", ["metadata": ["ownerReferences": [owner]]]),
                    (
                        "the annotation interlock.dev/pool-uid",
                        ["metadata": ["annotations": ["interlock.dev/pool-uid": "1"]]]
                    ),
                ]
                for (field, patch) in edits {
                    try await check(Self.row(field, .merge(.nodePool, "gpu", patch), refusal: Self.onlyLimits(field)))
                }
                let copy: JSONObject = ["kubectl.kubernetes.io/last-applied-configuration": "{}"]
                let rows = [
                    Self.row("limits", Self.takeover),
                    Self.row("kubectl's copy", .annotate(.nodePool, "gpu", copy)),
                    Self.row("its NodeClaim", .delete(.nodeClaim, "gpu")),
                    Self.row(
                        "deletion", .delete(.nodePool, "gpu"),
                        refusal: "the controller may delete only the NodePools that it created"),
                    Self.row(
                        "another NodePool", .merge(.nodePool, "other", GovernedNodePoolFixture.takeover),
                        refusal: Self.refusal(of: "other")),
                    Self.row(
                        "another NodeClaim", .delete(.nodeClaim, "other"), refusal: Self.claimRefusal(of: "other")),
                ]
                for row in rows { try await check(row) }
            }
        }

        @Test("its write may contain the annotations and labels of other webhooks that the installation lists")
        func foreignKeys() async throws {
            try await GovernedNodePoolFixture.open { fixture in
                try await fixture.grant()
                func write(_ part: String, _ key: String) -> WriteRequest {
                    .merge(.nodePool, "gpu", ["metadata": .object([part: .object([key: "a"])])])
                }
                let listed = Self.row("a listed annotation", write("annotations", "example.com/by"))
                try await fixture.admission.with(
                    [.foreignAnnotations: ["example.com/by"], .foreignLabels: ["team"]], changing: listed
                ) {
                    try await fixture.admission.check(listed)
                    try await fixture.admission.check(Self.row("a listed label", write("labels", "team")))
                    let refusal = Self.onlyLimits("the annotation team" + AdmissionRow.foreignKeyRemedy)
                    try await fixture.admission.check(
                        Self.row("another key", write("annotations", "team"), refusal: refusal))
                }
            }
        }

        @Test("after the verb is withdrawn it can put the earlier limits back, and set no others")
        func lettingGo() async throws {
            try await GovernedNodePoolFixture.open { fixture in
                try await fixture.grant()
                try await fixture.takeOver()
                try await fixture.withdraw()
                func release(_ limits: JSONValue, marks: JSONValue = .null) -> WriteRequest {
                    let annotations: JSONValue = [PoolKey.governedBy: .null, PoolKey.limitsBefore: marks]
                    return .merge(
                        .nodePool, "gpu", ["metadata": ["annotations": annotations], "spec": ["limits": limits]])
                }
                let refusal = Self.refusal(of: "gpu")
                let rows = [
                    Self.row("as a number", release(["cpu": 96, "nvidia.com/gpu": .null])),
                    Self.row("as a text", release(["cpu": "96", "nvidia.com/gpu": .null])),
                    Self.row("another value", release(["cpu": 97]), refusal: refusal),
                    Self.row("no limit where one was", release(["cpu": .null]), refusal: refusal),
                    Self.row("the team's own limit", release(["memory": .null]), refusal: refusal),
                    Self.row("a new limit", release(["nodes": 1]), refusal: refusal),
                    Self.row("another past", release([:], marks: "cpu=9600"), refusal: refusal),
                    Self.row("a NodeClaim", .delete(.nodeClaim, "gpu"), refusal: Self.claimRefusal(of: "gpu")),
                ]
                for row in rows { try await fixture.admission.check(row) }
            }
        }
    }
}
