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
                let other: JSONValue = ["key": "nvidia.com/gpu", "effect": "NoSchedule"]
                for (name, labels) in [(own, labels), (foreign, [KarpenterKey.nodePool: "theirs"] as JSONValue)] {
                    let metadata: JSONValue = ["name": .string(name), "labels": labels]
                    _ = try await sandbox.client.create(
                        .node,
                        object: ["apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": ["taints": [other]]])
                }
                let onlyTaint = "the controller may change only the NoSchedule taint interlock.dev/leaving of a Node"
                let evicting: JSONValue = ["key": "interlock.dev/leaving", "effect": "NoExecute"]
                let rows: [(title: String, node: String, taints: [JSONValue], rest: JSONValue, refusal: String?)] = [
                    (
                        "another's node", foreign, [leaving], [:],
                        "the controller may taint only the nodes of GPUNodePools"
                    ),
                    ("a taint that evicts", own, [evicting], [:], onlyTaint),
                    ("another taint", own, [["key": "x", "effect": "NoSchedule"]], [:], onlyTaint),
                    ("a cordon", own, [], ["spec": ["unschedulable": true]], onlyTaint),
                    ("it adopts a node", foreign, [], ["metadata": ["labels": labels]], onlyTaint),
                    ("a taint", own, [leaving], [:], nil),
                ]
                for row in rows {
                    var refusal: String?
                    // Kubernetes' own controllers change the taints of a new Node, too.
                    try await eventually("a patch without a conflict") {
                        let node = try await sandbox.client.get(.node, name: row.node)
                        let taints = (node[path: "spec", "taints"]?.arrayValue ?? []) + row.taints
                        let patch = row.rest.merging(patch: [
                            "metadata": ["resourceVersion": node[path: "metadata", "resourceVersion"] ?? ""],
                            "spec": ["taints": .array(taints)],
                        ])
                        do throws(APIError) {
                            _ = try await sandbox.server.controller.mergePatch(.node, name: row.node, patch: patch)
                        } catch {
                            if error.isConflict { return false }
                            refusal = "\(error.status?.message ?? "\(error)")"
                        }
                        return true
                    }
                    let isExpected = row.refusal.map { refusal?.hasSuffix($0) == true } ?? (refusal == nil)
                    #expect(isExpected, "\(row.title): \(refusal ?? "allowed")")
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
                                GovernedNodePools.onlyLimits("the label interlock.dev/pool"),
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
