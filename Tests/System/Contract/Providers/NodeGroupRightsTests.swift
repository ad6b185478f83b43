import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("Who may write a managed node group")
    struct NodeGroupRights {
        struct Case: Sendable, CustomTestStringConvertible {
            let kind: ResourceKind
            let size: JSONValue
            /// Patches of the spec, by the field that the refusal names.
            let others: [String: JSONValue]

            var testDescription: String { kind.kind }
        }

        static let cases: [Case] = [
            Case(
                kind: ResourceKind(
                    group: "eks.services.k8s.aws", version: "v1", kind: "Nodegroup", plural: "nodegroups"),
                size: ["scalingConfig": ["desiredSize": 2, "minSize": 1, "maxSize": 3]],
                others: ["spec.instanceTypes": ["instanceTypes": ["p5.48xlarge"]], "spec.count": ["count": 2]]),
            Case(
                kind: ResourceKind(
                    group: "container.cnrm.cloud.google.com", version: "v1", kind: "ContainerNodePool",
                    plural: "containernodepools"),
                size: ["nodeCount": 2, "autoscaling": ["totalMinNodeCount": 1, "totalMaxNodeCount": 3]],
                others: ["spec.autoscaling.locationPolicy": ["autoscaling": ["locationPolicy": "ANY"]]]),
            Case(
                kind: ResourceKind(
                    group: "containerservice.azure.com", version: "v1", kind: "ManagedClustersAgentPool",
                    plural: "managedclustersagentpools"),
                size: ["count": 2, "minCount": 1, "maxCount": 3, "enableAutoScaling": true],
                others: ["spec.kept": ["kept": .null]]),
        ]

        private static func definition(of kind: ResourceKind) -> JSONValue {
            let schema: JSONValue = [
                "openAPIV3Schema": ["type": "object", "x-kubernetes-preserve-unknown-fields": true]
            ]
            return [
                "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                "metadata": ["name": .string(kind.qualifiedPlural)],
                "spec": [
                    "group": .string(kind.group), "scope": "Namespaced",
                    "names": ["kind": .string(kind.kind), "plural": .string(kind.plural)],
                    "versions": [["name": "v1", "served": true, "storage": true, "schema": schema]],
                ],
            ]
        }

        private static func rows(of test: Case) -> [AdmissionRow] {
            let (kind, policy) = (test.kind, "interlock-controller-machines")
            func refused(_ field: String, _ request: WriteRequest) -> AdmissionRow {
                let message = "the controller may change only the size of a managed node group, and not \(field)"
                return AdmissionRow(field, .controller, request, .denied(policy, message))
            }
            let resize = WriteRequest.merge(kind, "group", ["spec": test.size])
            let agent =
                "agent-bot is an agent and may not write \(kind.qualifiedPlural); agents request changes with AgentTasks"
            return [
                AdmissionRow("its size", .controller, resize, .allowed()),
                AdmissionRow(
                    "its pool", .controller, .annotate(kind, "group", ["interlock.dev/pool-uid": "1"]), .allowed()),
                refused(
                    "the annotation interlock.dev/instance-type",
                    .annotate(kind, "group", ["interlock.dev/instance-type": "cheap"])),
                refused(
                    "the label a" + AdmissionRow.foreignKeyRemedy,
                    .merge(kind, "group", ["metadata": ["labels": ["a": "b"]]])),
                AdmissionRow(
                    "deletion", .controller, .delete(kind, "group"),
                    .deniedByRoles(policy, "the controller may neither create nor delete a managed node group")),
                AdmissionRow("an agent", .adminAgent, resize, .denied("interlock-agents", agent)),
            ] + test.others.map { refused($0.key, .merge(kind, "group", ["spec": $0.value])) }
        }

        @Test("the controller changes only its size, and an agent nothing", arguments: cases)
        func rights(_ test: Case) async throws {
            try await AdmissionFixture.open { fixture in
                let (sandbox, kind) = (fixture.sandbox, test.kind)
                try await sandbox.cluster.install([Self.definition(of: kind)])
                let object: JSONValue = [
                    "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind), "metadata": ["name": "group"],
                    "spec": ["kept": "as it is"],
                ]
                try await eventually("\(kind.plural) to be served") {
                    do throws(APIError) {
                        _ = try await sandbox.client.create(kind, namespace: sandbox.namespace, object: object)
                        return true
                    } catch {
                        guard error.isNotFound else { throw error }
                        return false
                    }
                }
                for row in Self.rows(of: test) { try await fixture.check(row) }
                try await sandbox.client.delete(kind, namespace: sandbox.namespace, name: "group")
                let key = ObjectKey(name: kind.qualifiedPlural)
                try await sandbox.client.delete(.customResourceDefinition, name: key.name)
                _ = try await sandbox.cluster.expectObject(.customResourceDefinition, key, to: "go") { $0 == nil }
            }
        }
    }
}
