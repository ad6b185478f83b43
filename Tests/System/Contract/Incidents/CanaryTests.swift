import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

extension ContractSuite {
    @Suite("A canary by hand")
    struct Canary {
        @Test("weights go from 90/10 to 50/50, the check fails, and they go back to the manager that had them")
        func story() async throws {
            let start = ManualClock().time.microseconds / 1_000_000
            let history =
                "# TYPE shop_error_ratio gauge\n"
                + (0..<1_440).map { "shop_error_ratio 0.04 \(start + Int64($0) * 60)" }.joined(separator: "\n")
            try await PrometheusServer.with(history: history) { prometheus in
                try await IncidentFixture.run(
                    "canary", namespace: "shop", names: ["shop-routes", "interlock-httproutes"],
                    { $0.prometheus = PrometheusAccess(url: prometheus.url) }
                ) { fixture in
                    try await fixture.ticking { try await canary(fixture) }
                }
            }
        }

        private func canary(_ fixture: IncidentFixture) async throws {
            let cluster = fixture.cluster
            try await cluster.expectReason("Delivered", of: AgentConfig.self, fixture.key("release-keeper"))
            try await define(fixture)
            try await fixture.apply("02-role.yaml")
            // A server without the controllers of Kubernetes does not aggregate roles.
            try await fixture.sandbox.bind(
                fixture.sandbox.name("interlock-httproutes"), toUser: ContractServer.controllerUser,
                in: fixture.key("").namespace)
            try await fixture.apply("03-policy.yaml")
            try await cluster.expectReason("Valid", of: GuardPolicy.self, fixture.clusterKey("shop-routes"))
            try await fixture.apply("04-route.yaml")
            let reference = ResourceReference(kind: .httpRoute, key: fixture.key("storefront"))
            let before = try #require(try await cluster.access.get(reference))
            try await fixture.submit("06-task-all.yaml")
            let denied = try await cluster.expectPhase(.denied, of: fixture.key("all"))
            #expect(denied.status.message == "a version may get at most half of the requests in one step")
            try await fixture.submit("05-task-half.yaml")
            let key = fixture.key("half")
            try await cluster.expectPhase(.verifying, of: key)
            #expect(Self.weights(try await cluster.access.get(reference)) == [50, 50])
            for (phase, leap) in [(CheckPhase.pending, Duration.seconds(61)), (.failing, .seconds(961))] {
                try await cluster.expect(AgentTask.self, key, to: "have a check that is \(phase.rawValue)") {
                    $0.status.checks.first?.phase == phase && $0.status.checks.first?.from != nil
                }
                try await fixture.clock.advance(by: leap)
            }
            let task = try await cluster.expectPhase(.rolledBack, of: key)
            #expect(task.status.message == "check errors failed: 0.04 is above 0.01; all changes were rolled back")
            let after = try #require(try await cluster.access.get(reference))
            #expect(Self.weights(after) == [90, 10])
            #expect(Self.owners(after) == Self.owners(before))
        }

        private static func weights(_ route: JSONValue?) -> [Int64] {
            (route?[path: "spec", "rules"]?[0]?["backendRefs"]?.arrayValue ?? []).compactMap {
                $0["weight"]?.integerValue
            }
        }

        private static func owners(_ object: JSONValue) -> [JSONValue] {
            (object[path: "metadata", "managedFields"]?.arrayValue ?? []).map {
                [$0["manager"] ?? .null, $0["operation"] ?? .null, $0["fieldsV1"] ?? .null]
            }
        }

        /// The parts of the Gateway API's definition that the files use. Its list of rules has one owner, too.
        private func define(_ fixture: IncidentFixture) async throws {
            let name = "httproutes.gateway.networking.k8s.io"
            let spec: JSONValue = [
                "type": "object",
                "properties": [
                    "parentRefs": [
                        "type": "array", "items": ["type": "object", "x-kubernetes-preserve-unknown-fields": true],
                    ],
                    "rules": [
                        "type": "array", "x-kubernetes-list-type": "atomic",
                        "items": [
                            "type": "object",
                            "properties": [
                                "backendRefs": [
                                    "type": "array", "x-kubernetes-list-type": "atomic",
                                    "items": [
                                        "type": "object",
                                        "properties": [
                                            "name": ["type": "string"], "port": ["type": "integer"],
                                            "weight": ["type": "integer", "default": 1],
                                        ],
                                    ],
                                ]
                            ],
                        ],
                    ],
                ],
            ]
            let definition: JSONValue = [
                "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                "metadata": [
                    "name": .string(name),
                    "annotations": [
                        "api-approved.kubernetes.io": "https://github.com/kubernetes-sigs/gateway-api/pull/3328"
                    ],
                ],
                "spec": [
                    "group": "gateway.networking.k8s.io", "scope": "Namespaced",
                    "names": [
                        "kind": "HTTPRoute", "listKind": "HTTPRouteList", "plural": "httproutes",
                        "singular": "httproute",
                    ],
                    "versions": [
                        [
                            "name": "v1", "served": true, "storage": true, "subresources": ["status": [:]],
                            "schema": [
                                "openAPIV3Schema": [
                                    "type": "object",
                                    "properties": [
                                        "spec": spec,
                                        "status": ["type": "object", "x-kubernetes-preserve-unknown-fields": true],
                                    ],
                                ]
                            ],
                        ]
                    ],
                ],
            ]
            _ = try await fixture.cluster.access.apply(
                ResourceReference(kind: .customResourceDefinition, key: ObjectKey(name: name)), definition, as: "test",
                mode: ApplyMode(isForced: true))
            _ = try await fixture.cluster.expectObject(
                .customResourceDefinition, ObjectKey(name: name), to: "be established"
            ) {
                ($0?[path: "status", "conditions"]?.arrayValue ?? []).contains {
                    $0["type"] == "Established" && $0["status"] == "True"
                }
            }
        }
    }
}
