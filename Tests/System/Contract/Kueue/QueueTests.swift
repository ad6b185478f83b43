import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Kueue
import Providers
import Testing

extension ContractSuite {
    @Suite("Kueue")
    struct Queue {
        /// Writes what Kueue would write.
        private struct StandIn {
            let sandbox: Sandbox
            let kinds: KueueKinds
            var pool: String? = "h100"
            var check: String { sandbox.name("nodes") }
            var client: APIClient { sandbox.client }

            func addCheck() async throws {
                var spec: JSONValue = ["controllerName": "interlock.dev/nodes"]
                if let pool {
                    spec["parameters"] = ["apiGroup": "interlock.dev", "kind": "GPUNodePool", "name": .string(pool)]
                }
                _ = try await client.create(
                    kinds.admissionCheck,
                    object: [
                        "apiVersion": .string(kinds.admissionCheck.apiVersion), "kind": "AdmissionCheck",
                        "metadata": ["name": .string(check)], "spec": spec,
                    ])
            }

            /// A suspended Job with one such pod, and its workload.
            func enqueueJob(_ name: String) async throws -> ObjectKey {
                let container: JSONValue = [
                    "name": "train", "image": "train", "resources": ["limits": ["nvidia.com/gpu": "8"]],
                ]
                let job = try await client.create(
                    .job, namespace: sandbox.namespace,
                    object: [
                        "apiVersion": "batch/v1", "kind": "Job",
                        "metadata": ["name": .string(name), "labels": ["kueue.x-k8s.io/queue-name": "main"]],
                        "spec": [
                            "suspend": true,
                            "template": ["spec": ["restartPolicy": "Never", "containers": [container]]],
                        ],
                    ])
                let owner: JSONValue = [
                    "apiVersion": "batch/v1", "kind": "Job", "name": .string(name), "controller": true,
                    "uid": job[path: "metadata", "uid"] ?? .null,
                ]
                let workload = try await enqueue(name, pods: 1)
                _ = try await client.mergePatch(
                    kinds.workload, namespace: workload.namespace, name: name,
                    patch: ["metadata": ["ownerReferences": [owner]]])
                return workload
            }

            /// A job with pods that need a whole node each.
            func enqueue(_ name: String, pods: Int64) async throws -> ObjectKey {
                _ = try await client.create(
                    kinds.workload, namespace: sandbox.namespace,
                    object: [
                        "apiVersion": .string(kinds.workload.apiVersion), "kind": "Workload",
                        "metadata": ["name": .string(name), "namespace": .string(sandbox.namespace)],
                        "spec": [
                            "queueName": "main",
                            "podSets": [
                                [
                                    "name": "main", "count": .integer(pods),
                                    "template": [
                                        "spec": [
                                            "containers": [
                                                [
                                                    "name": "train", "image": "train",
                                                    "resources": ["limits": ["nvidia.com/gpu": "8"]],
                                                ]
                                            ]
                                        ]
                                    ],
                                ]
                            ],
                        ],
                    ])
                return sandbox.key(name)
            }

            /// Reserves quota, which makes the check pending again, or takes it away.
            func setQuota(_ hasQuota: Bool, of workload: ObjectKey) async throws {
                let now = JSONValue.string("\(Timestamp(seconds: Timestamp.systemNow().microseconds / 1_000_000))")
                try await patch(
                    workload,
                    [
                        "conditions": [
                            [
                                "type": "QuotaReserved", "status": hasQuota ? "True" : "False", "reason": "Test",
                                "message": "", "lastTransitionTime": now,
                            ]
                        ],
                        "admissionChecks": [
                            ["name": .string(check), "state": "Pending", "message": "", "lastTransitionTime": now]
                        ],
                    ])
            }

            func patch(_ workload: ObjectKey, _ status: JSONValue) async throws {
                _ = try await client.mergePatch(
                    kinds.workload, namespace: workload.namespace, name: workload.name, patch: ["status": status],
                    subresource: "status")
            }

            func expect(_ state: String, of workload: ObjectKey) async throws -> JSONValue {
                let found = try await sandbox.cluster.expectObject(kinds.workload, workload, to: "be \(state)") {
                    json in
                    json?[path: "status", "admissionChecks"]?[0]?["state"]?.stringValue == state
                }
                return found?[path: "status", "admissionChecks"]?[0] ?? .null
            }
        }

        /// The service account of `examples/kueue`, with its role and no other.
        private func clientWithShippedRole(on server: ContractServer) async throws -> APIClient {
            for document in try ProjectFiles.documents("examples/kueue/controller.yaml")
            where document["kind"]?.stringValue?.hasPrefix("ClusterRole") == true {
                try await server.applyManifest(document)
            }
            let user = "system:serviceaccount:interlock-system:interlock-kueue"
            try await eventually("its role to be in force") { try await server.isAllowed(user, "list", AgentTask.kind) }
            return server.client(as: user, groups: ["system:serviceaccounts"])
        }

        @Test("on a pool with Karpenter's default sizing, a workload starts before its nodes exist")
        func defaultSizing() async throws {
            // Karpenter makes no node without pods, and Kueue no pod without the answer.
            var supply = SimulatedSupply.plenty
            supply.demand = 0
            try await ProviderFixture.karpenter(supply: supply) { [supply] fixture, karpenter in
                let sandbox = fixture.sandbox
                try await sandbox.cluster.install(ProviderDefinitions.kueue())
                let kinds = try #require(try await KueueKinds.served(by: sandbox.client))
                let kueue = StandIn(sandbox: sandbox, kinds: kinds, pool: "pool")
                try await sandbox.cluster.apply(AgentConfig.make("kueue", in: sandbox.namespace))
                try await sandbox.cluster.expectReason("Delivered", of: AgentConfig.self, sandbox.key("kueue"))
                try await fixture.addKarpenterPool {
                    $0.floor = 0
                    $0.provider.karpenter?.sizing = .limits
                }
                try await sandbox.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                let client = try await clientWithShippedRole(on: sandbox.server)
                let running = Task {
                    await KueueController(client: client, kinds: kinds).run()
                    await client.shutdown()
                }
                defer { running.cancel() }
                try await kueue.addCheck()
                let workload = try await kueue.enqueue("tune", pods: 3)
                try await kueue.setQuota(true, of: workload)
                _ = try await kueue.expect("Ready", of: workload)
                let nodePool = try await sandbox.client.get(.nodePool, name: fixture.nodePool.name)
                #expect(nodePool[path: "spec", "limits", "nvidia.com/gpu"] == "24")
                #expect(try await sandbox.cluster.read(GPUNodePool.self, fixture.pool)?.status.readyReplicas ?? 0 == 0)

                var pods = supply
                pods.demand = 3
                karpenter.set(pods)
                _ = try await sandbox.cluster.expect(GPUNodePool.self, fixture.pool, to: "have its nodes") {
                    $0.status.readyReplicas == 3
                }
                _ = try await sandbox.client.delete(kinds.workload, namespace: workload.namespace, name: workload.name)
                try await sandbox.cluster.expectApplied(0, to: fixture.pool)
            }
        }

        private func letControllerReadJobs(in sandbox: Sandbox) async throws {
            let name: JSONValue = .string(sandbox.name("jobs"))
            try await sandbox.server.applyManifest([
                "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": ["name": name],
                "rules": [["apiGroups": ["batch"], "resources": ["jobs"], "verbs": ["get", "list", "watch"]]],
            ])
            try await sandbox.server.applyManifest([
                "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": ["name": name],
                "roleRef": ["apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": name],
                "subjects": [["kind": "ServiceAccount", "namespace": "interlock-system", "name": "interlock"]],
            ])
        }

        @Test("without a pool, an admitted task lets a Job start, a halt holds it, and Kueue's write completes it")
        func withoutPool() async throws {
            try await ControllerSandbox.open { place in
                let sandbox = place.sandbox
                try await place.cluster.install(ProviderDefinitions.kueue())
                let kinds = try #require(try await KueueKinds.served(by: sandbox.client))
                let kueue = StandIn(sandbox: sandbox, kinds: kinds, pool: nil)
                try await letControllerReadJobs(in: sandbox)
                try await place.cluster.apply(AgentConfig.make("kueue", in: sandbox.namespace))
                try await place.cluster.expectReason("Delivered", of: AgentConfig.self, sandbox.key("kueue"))
                func setPolicy(halts: Bool) async throws {
                    try await place.cluster.apply(
                        GuardPolicy.make(place.policyName) { spec in
                            spec.match.namespaces = [sandbox.namespace]
                            spec.match.kinds = [.job]
                            spec.approvals = [.make(quorum: 1, when: "false")]
                            spec.halt = halts
                        })
                }
                try await setPolicy(halts: false)
                let client = try await clientWithShippedRole(on: sandbox.server)
                let running = Task {
                    await KueueController(client: client, kinds: kinds).run()
                    await client.shutdown()
                }
                defer { running.cancel() }
                try await kueue.addCheck()
                let workload = try await kueue.enqueueJob("train")
                try await kueue.setQuota(true, of: workload)
                _ = try await kueue.expect("Ready", of: workload)
                let tasks = try await sandbox.client.listAll(AgentTask.kind, namespace: sandbox.namespace).objects
                let task = try AgentTask(json: try #require(tasks.first))

                try await setPolicy(halts: true)
                _ = try await kueue.expect("Pending", of: workload)
                try await setPolicy(halts: false)
                _ = try await kueue.expect("Ready", of: workload)

                _ = try await sandbox.client.mergePatch(
                    .job, namespace: sandbox.namespace, name: "train",
                    patch: ["spec": ["suspend": false, "template": ["metadata": ["labels": ["added-by": "kueue"]]]]])
                try await place.cluster.expectPhase(.succeeded, of: task.key)
            }
        }

        @Test("a workload starts when it has its nodes, holds no quota while people decide, and returns the nodes")
        func nodes() async throws {
            try await ControllerSandbox.open { place in
                try await place.cluster.install(ProviderDefinitions.kueue())
                let kinds = try #require(try await KueueKinds.served(by: place.sandbox.client))
                let kueue = StandIn(sandbox: place.sandbox, kinds: kinds)
                try await place.cluster.apply(AgentConfig.make("kueue", in: place.sandbox.namespace))
                try await place.cluster.expectReason(
                    "Delivered", of: AgentConfig.self, place.sandbox.key("kueue"))
                let client = try await clientWithShippedRole(on: place.sandbox.server)
                let running = Task {
                    await KueueController(client: client, kinds: kinds).run()
                    await client.shutdown()
                }
                defer { running.cancel() }
                try await kueue.addCheck()
                _ = try await place.cluster.expectObject(
                    kinds.admissionCheck, ObjectKey(name: kueue.check), to: "be active"
                ) { $0?[path: "status", "conditions"]?[0]?["status"]?.stringValue == "True" }

                // The pool has 2 nodes of its own.
                let small = try await kueue.enqueue("small", pods: 2)
                try await kueue.setQuota(true, of: small)
                _ = try await kueue.expect("Ready", of: small)
                let large = try await kueue.enqueue("large", pods: 3)
                try await place.sandbox.server.withoutStamps {
                    try await kueue.setQuota(true, of: large)
                    _ = try await kueue.expect("Ready", of: large)
                }
                try await place.cluster.expectApplied(5, to: place.pool)

                try await place.policy { $0.approvals = [.make(quorum: 1, when: "true")] }
                let held = try await kueue.enqueue("held", pods: 1)
                try await kueue.setQuota(true, of: held)
                let stopped = try await place.cluster.expectObject(kinds.workload, held, to: "be inactive") {
                    $0?[path: "spec", "active"]?.boolValue == false
                }
                let reason = stopped?["metadata"]?["annotations"]?["interlock.dev/waits-for"]?.stringValue
                #expect(reason?.contains("the approval of 1 of") == true)
                try await kueue.setQuota(false, of: held)
                let task = try #require(
                    try await place.sandbox.client.listAll(AgentTask.kind, namespace: place.sandbox.namespace)
                        .objects.map { try AgentTask(json: $0) }.first { $0.metadata.name.hasPrefix("kueue-held") })
                let waiting = try await place.cluster.expectPhase(.awaitingApproval, of: task.key)
                try await place.answer(
                    by: "alice", digest: waiting.status.plan?.digest ?? "", on: AgentTask.kind, task.key)
                try await place.cluster.expectPhase(.succeeded, of: task.key)
                _ = try await place.cluster.expectObject(kinds.workload, held, to: "start again") {
                    $0?[path: "spec", "active"]?.boolValue == true
                }
                try await kueue.setQuota(true, of: held)
                _ = try await kueue.expect("Ready", of: held)

                for workload in [small, large, held] {
                    _ = try await place.sandbox.client.delete(
                        kinds.workload, namespace: workload.namespace, name: workload.name)
                }
                try await place.cluster.expectApplied(2, to: place.pool)
            }
        }
    }
}
