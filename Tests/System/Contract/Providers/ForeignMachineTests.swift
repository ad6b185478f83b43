import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import Testing

extension ContractSuite {
    @Suite("Machines of others")
    struct ForeignMachines {
        @Test("the controller can taint the nodes of GPUNodePools, and change nothing else of any Node")
        func taints() async throws {
            try await AdmissionFixture.open { fixture in
                let sandbox = fixture.sandbox
                let (own, foreign) = (sandbox.name("own"), sandbox.name("foreign"))
                let labels: JSONValue = [PoolKey.name: "pool", PoolKey.namespace: .string(sandbox.namespace)]
                let leaving: JSONValue = ["key": "interlock.dev/leaving", "effect": "NoSchedule"]
                // A real API server adds this taint to a Node without it.
                let other: JSONValue = ["key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"]
                for (name, labels) in [(own, labels), (foreign, [KarpenterKey.nodePool: "theirs"] as JSONValue)] {
                    let metadata: JSONValue = ["name": .string(name), "labels": labels]
                    _ = try await sandbox.client.create(
                        .node,
                        object: ["apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": ["taints": [other]]])
                }
                let policy = "interlock-controller-nodes"
                let onlyTaint = ExpectedResponse.denied(
                    policy, "the controller may change only the NoSchedule taint interlock.dev/leaving of a Node")
                let evicting: JSONValue = ["key": "interlock.dev/leaving", "effect": "NoExecute"]
                let rows: [(String, String, [JSONValue], JSONValue, ExpectedResponse)] = [
                    ("a taint", own, [leaving], [:], .allowed()),
                    (
                        "another's node", foreign, [leaving], [:],
                        .denied(policy, "the controller may taint only the nodes of GPUNodePools")
                    ),
                    ("a taint that evicts", own, [evicting], [:], onlyTaint),
                    ("another taint", own, [["key": "x", "effect": "NoSchedule"]], [:], onlyTaint),
                    ("a cordon", own, [], ["spec": ["unschedulable": true]], onlyTaint),
                    ("it adopts a node", foreign, [], ["metadata": ["labels": labels]], onlyTaint),
                ]
                for (title, node, added, rest, response) in rows {
                    // The node lifecycle controller of a real cluster changes taints, too.
                    let taints =
                        try await sandbox.client.get(.node, name: node)[path: "spec", "taints"]?.arrayValue ?? []
                    let kept = taints.filter { $0["key"] != leaving["key"] }
                    let patch = rest.merging(patch: added.isEmpty ? [:] : ["spec": ["taints": .array(kept + added)]])
                    try await fixture.check(AdmissionRow(title, .controller, .merge(.node, node, patch), response))
                }
                for name in [own, foreign] { try await sandbox.client.delete(.node, name: name) }
            }
        }

        @Test("the controller can delete the NodeClaims and NodePools of GPUNodePools, and no others")
        func deletion() async throws {
            try await AdmissionFixture.open { fixture in
                let sandbox = fixture.sandbox
                let definitions = try ProviderDefinitions.karpenter().map(PublishedDefinitions.instead)
                try await sandbox.cluster.install(definitions)
                let claim: JSONValue = [
                    "nodeClassRef": ["group": "cloud.example", "kind": "Class", "name": "gpu"], "requirements": [],
                ]
                let objects: [(ResourceKind, JSONValue, String)] = [
                    (.nodeClaim, claim, "the controller may delete only NodeClaims of GPUNodePools, and change none"),
                    (
                        .nodePool, ["template": ["spec": claim]],
                        "the controller may delete only the NodePools that it created"
                    ),
                ]
                let own: JSONValue = [PoolKey.name: "pool", PoolKey.namespace: .string(sandbox.namespace)]
                for (kind, spec, message) in objects {
                    for (name, labels) in [("own", own), ("foreign", [:])] {
                        let object: JSONValue = [
                            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind),
                            "metadata": ["name": .string(name), "labels": labels], "spec": spec,
                        ]
                        try await eventually("\(kind.plural) to be served") {
                            do throws(APIError) {
                                _ = try await sandbox.client.create(kind, object: object)
                                return true
                            } catch {
                                guard error.isNotFound else { throw error }
                                return false
                            }
                        }
                    }
                    let refusal = ExpectedResponse.denied("interlock-controller-machines", message)
                    try await fixture.check(AdmissionRow("its own", .controller, .delete(kind, "own"), .allowed()))
                    try await fixture.check(AdmissionRow("another's", .controller, .delete(kind, "foreign"), refusal))
                    guard kind == .nodePool else { continue }
                    try await fixture.check(
                        AdmissionRow(
                            "it adopts one", .controller, .merge(kind, "foreign", ["metadata": ["labels": own]]),
                            .deniedByAny([
                                GovernedNodePools.refusal(of: "foreign"),
                                GovernedNodePools.onlyLimits("metadata.labels"),
                            ])))
                }
                for kind in [ResourceKind.nodePool, .nodeClaim] {
                    let key = ObjectKey(name: kind.qualifiedPlural)
                    try await sandbox.client.delete(.customResourceDefinition, name: key.name)
                    _ = try await sandbox.cluster.expectObject(.customResourceDefinition, key, to: "go") { $0 == nil }
                }
            }
        }
    }
}
