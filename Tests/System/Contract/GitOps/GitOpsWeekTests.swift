import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("A week with a GitOps tool")
    struct GitOpsWeek {
        @Test(
            "first sync, self-heal, a commit that waits, a revert, a prune, a rename and a halt", arguments: Syncer.all)
        func week(syncer: Syncer) async throws {
            try await GitOpsTeam.open(syncer) { team in
                try team.write("pool", team.poolManifest())
                try await team.sign()
                try await team.sync()
                let first = try await team.pool("Ready")
                #expect(first.status.approvals?.given.map(\.by) == ["alice"])
                #expect(first.status.admittedBy?.source?.syncedBy?.hasPrefix(team.tool) == true)
                let nodes = try await team.nodes()
                #expect(nodes.count == 2)

                try await selfHeal(team)
                try await waitAndRevert(team)
                try await pruneAndRevert(team)
                try await rename(team)
                try await halt(team)
                #expect(try await team.nodes() == nodes)
            }
        }

        private func selfHeal(_ team: GitOpsTeam) async throws {
            let denied = try await team.cluster.expectPhase(
                .denied, of: try await team.request("wait-longer", settings: ["timeout": "60s"]))
            #expect(denied.status.verdict?.rules.map(\.rule).contains("timeout-belongs-to-git") == true)

            let key = try await team.request("slow-down", settings: ["rateLimit": "10"])
            let task = try await team.cluster.expectPhase(.succeeded, of: key)
            #expect(task.status.plan?.changes.first?.owners.map(\.tool) == [team.tool])
            #expect(try await team.run(["why", "task/\(key)"], as: "alice").contains("until \(team.tool) reverts it"))
            try await team.sync()
            _ = try await team.cluster.expect(AgentTask.self, key, to: "report the reversal") {
                $0.status.conditions[ConditionType.reverted]?.reason == "Reverted"
            }
            _ = try await team.cluster.expectEvent(EventReason.reverted, about: AgentTask.self, key)

            try await team.run(["patch", "task/\(key)", "--write", team.root + "/head"], as: "agent-bot")
            #expect(try team.text("settings").contains(#"rateLimit: "10"   # per second"#))
            try await team.sync()
        }

        private func waitAndRevert(_ team: GitOpsTeam) async throws {
            try team.edit("pool", "replicas: 2", to: "replicas: 5")
            let digest = try await team.check()
            try await team.sync()
            let waiting = try await team.pool("AwaitingApproval")
            #expect(waiting.status.plan?.reviewDigest == digest)
            #expect(try await team.syncer.health.isSettled(waiting.json), "the tool must take the next commit")
            try team.edit("pool", "replicas: 5", to: "replicas: 2")
            try await team.sync()
            #expect(try await team.pool("Ready").status.plan == nil)
        }

        private func pruneAndRevert(_ team: GitOpsTeam) async throws {
            let manifest = try team.text("pool")
            try team.remove("pool")
            try await team.sync()
            try team.write("pool", manifest)
            try await team.sync()
            #expect(try await !team.syncer.health.isSettled(try await team.pool("AwaitingApproval").json))
            try await team.run(
                ["undelete", "pool/\(team.fixture.pool)", "--yes", "--backup", team.root + "/pool.json"], as: "admin")
            try await team.sync()
            let back = try await team.pool("Ready")
            #expect(!back.metadata.isBeingDeleted)
            #expect(try await team.syncer.health.isSettled(back.json))
        }

        private func rename(_ team: GitOpsTeam) async throws {
            try team.edit("policy", "maxNodesPerPool: 6", to: "maxNodesPerPool: 2")
            try team.edit("pool", "replicas: 2", to: "replicas: 3")
            try await team.sync()
            try await team.pool("Denied")
            try team.edit("policy", team.sandbox.name("cap"), to: team.sandbox.name("limits"))
            try await team.sync { try await team.pool(team.syncer.health == .argo ? "Waiting" : "Denied") }
            #expect(try await team.pool("Denied").status.admitted?.desiredReplicas == 2)
        }

        private func halt(_ team: GitOpsTeam) async throws {
            try await team.run(["halt", team.sandbox.name("limits"), "-m", "INC-1", "--yes"], as: "admin")
            try await team.sync()
            var attempt = 0
            // The API server reads policies from a cache.
            try await eventually("the halt to refuse the agent") {
                attempt += 1
                do {
                    _ = try await team.request("halted-\(attempt)", settings: ["rateLimit": "5"])
                    return false
                } catch let error as APIError {
                    return error.status?.message.contains("GuardPolicy interlock-halt-limits") == true
                }
            }
        }

        @Test("a pull request needs one approval, and its signature admits no other change")
        func oneReview() async throws {
            try await GitOpsTeam.open(.flux) { team in
                try team.write("pool", team.poolManifest())
                try await team.sign()
                try await team.sync()
                try await team.pool("Ready")

                try team.edit("pool", "replicas: 2", to: "replicas: 4")
                try await team.sign()
                try team.edit("pool", "replicas: 4", to: "replicas: 5")
                try await team.sync()
                try await team.pool("AwaitingApproval")

                try team.edit("pool", "replicas: 5", to: "replicas: 4")
                try await team.sync()
                #expect(try await team.pool("Ready").status.approvals?.given.filter(\.counts).map(\.by) == ["alice"])
                #expect(try await team.nodes().count == 4)

                try team.edit("pool", "replicas: 4", to: "replicas: 2")
                try await team.sync()
                try await team.pool("Ready")
                try team.edit("pool", "replicas: 2", to: "replicas: 4")
                try await team.sync()
                #expect(try await team.pool("AwaitingApproval").status.admitted?.desiredReplicas == 2)
            }
        }

        @Test("a signature counts only in the clusters that it names, and stays proven after its use")
        func namedClusters() async throws {
            try await GitOpsTeam.open(.flux) { team in
                try team.write("pool", team.poolManifest())
                try await team.sign(for: "staging")
                try await team.sync()
                #expect(try await team.pool("AwaitingApproval").status.approvals?.given.map(\.counts) == [false])

                try team.remove("pool")
                try await team.sync()
                try team.write("other", team.poolManifest(named: "other"))
                try await team.sign(for: "staging", "production")
                try await team.sync()
                try await team.pool("Ready", named: "other")

                try team.edit("other", "replicas: 2", to: "replicas: 1")
                try await team.sync()
                try await team.pool("Ready", named: "other")
                let history = try await team.run(
                    ["history", "-n", team.sandbox.namespace], as: "admin")
                #expect(history.contains("alice") && !history.contains("unverified"), "\(history)")
            }
        }

        @Test("the signature of a new pool counts neither for a copy nor for a later pool of the same name")
        func createdAgain() async throws {
            try await GitOpsTeam.open(.flux) { team in
                let manifest = team.poolManifest(named: "plain").split(separator: "\n").dropLast(3)
                try team.write("plain", manifest.joined(separator: "\n") + "\n  provider: {none: {}}\n")
                try await team.sign()
                try team.write("copy", try team.text("plain").replacing("name: plain", with: "name: copy"))
                try await team.sync()
                try await team.pool("Ready", named: "plain")
                try await team.pool("AwaitingApproval", named: "copy")

                try await team.sandbox.client.delete(GPUNodePool.kind, namespace: team.sandbox.namespace, name: "plain")
                try await team.sync()
                let again = try await team.pool("AwaitingApproval", named: "plain")
                #expect(again.status.approvals?.given.first?.reason.contains("an earlier object") == true)
            }
        }

        @Test("Helm's server-side apply has no conflict after tasks, and each plan names Helm")
        func helm() async throws {
            try await GitOpsTeam.open(.flux) { team in
                func upgrade() async throws -> JSONValue {
                    try await team.sandbox.client.apply(
                        .configMap, namespace: team.sandbox.namespace, name: "settings",
                        object: ["data": ["workers": "2"]], fieldManager: "helm")
                }
                _ = try await upgrade()
                for workers in ["3", "4"] {
                    let key = try await team.request("workers-\(workers)", settings: ["workers": .string(workers)])
                    let task = try await team.cluster.expectPhase(.succeeded, of: key)
                    #expect(task.status.plan?.changes.first?.owners.map(\.tool) == ["Helm"])
                }
                #expect(try await upgrade()[path: "data", "workers"] == "2")
            }
        }

        @Test("a size that a ClusterClass manages is denied before admission, with the field to change")
        func topology() async throws {
            try await ProviderFixture.clusterAPI { fixture, _ in
                try await fixture.addMachines(spec: ["replicas": 3], as: "capi-topology")
                try await fixture.addClusterAPIPool { $0.replicas = 3 }
                try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                try await fixture.scale(to: 2)
                let pool = try await fixture.cluster.expectReason("Denied", of: GPUNodePool.self, fixture.pool)
                #expect(pool.status.admitted?.desiredReplicas == 3)
                #expect(
                    pool.status.message?.contains("spec.topology.workers.machineDeployments of Cluster east") == true)

                try await fixture.addMachines(as: "capi-topology")
                _ = try await fixture.client.mergePatch(
                    GPUNodePool.kind, namespace: fixture.sandbox.namespace, name: "pool", patch: ["spec": ["floor": 1]])
                _ = try await fixture.cluster.expectApplied(2, to: fixture.pool)
            }
        }
    }
}
