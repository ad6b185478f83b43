import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("Direct writes with kubectl")
    struct DirectWrites {
        /// The starter policy also matches the agent's own AgentConfig, which must be admitted first.
        private static let isWrite: JSONValue = "plan.changes.all(change, change.kind != 'AgentConfig')"
        private static let alwaysAsks: JSONValue = [
            "approvals": [["name": "always", "when": isWrite, "from": ["groups": ["platform-approvers"]]]]
        ]

        private static func settings(_ mode: String) -> String {
            #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"settings"},"data":{"mode":"\#(mode)"}}"#
        }

        /// Every verb of kubectl that writes a kind of the starter policy, in an order in which each has an effect.
        private static func commands(pod: String, in namespace: String) -> [(command: String, input: String)] {
            let proxy = "get --raw /api/v1/namespaces/\(namespace)"
            let withInput = [
                ("create -f -", settings("a")), ("apply -f -", settings("b")),
                ("apply --server-side --force-conflicts -f -", settings("c")), ("replace -f -", settings("slow")),
            ]
            return withInput
                + [
                    "edit configmap/settings", "label configmap/settings team=shop",
                    "annotate configmap/settings owner=shop", #"patch configmap/settings -p {"data":{"mode":"d"}}"#,
                    #"patch configmap/settings --type json -p [{"op":"remove","path":"/data/mode"}]"#,
                    "delete configmap/settings", "expose deployment/web --port 9090",
                    "\(proxy)/services/web:9090/proxy/api/v1/query", "\(proxy)/services/https:web:9090/proxy/",
                    "\(proxy)/pods/\(pod):9090/proxy/metrics", "exec \(pod) -- printenv secret-argument",
                    "attach \(pod)", "port-forward \(pod) :9090", "cp \(pod):/etc/hosts /dev/null",
                    "debug \(pod) --image example.com/tools -c debugger --profile baseline",
                    "run single --image example.com/web:1.0", "create job once --image example.com/web:1.0",
                    "scale deployment/web --replicas 3", "set image deployment/web web=example.com/web:1.1",
                    "set env deployment/web TOKEN=secret-value", "set resources deployment/web --limits memory=1Gi",
                    "rollout undo deployment/web", "rollout restart deployment/web", "rollout pause deployment/web",
                    "rollout resume deployment/web", "autoscale deployment/web --max 4", "delete deployment/web",
                ].map { ($0, "") }
        }

        private static func runningPod(of agent: GuardedAgent) async throws -> String {
            let pod = try await agent.pods(6)[0]
            try await agent.set("Running", of: pod)
            return pod
        }

        @Test("each verb waits for one approval, passes with it, and leaves no secret in its task")
        func verbs() async throws {
            try await GuardedAgent.open(policy: Self.alwaysAsks) { agent in
                let pod = try await Self.runningPod(of: agent)
                for (command, input) in Self.commands(pod: pod, in: agent.sandbox.namespace) {
                    try await agent.expectUse(of: agent.approved(command, input: input), by: command, input: input)
                }
                let visible = try await agent.admin("get agenttasks,events,guardpolicies -o json")
                #expect(!visible.contains("secret-value") && !visible.contains("secret-argument"))
            }
        }

        @Test("during an audit, no verb is refused, even if the controller cannot read its target")
        func audit() async throws {
            try await GuardedAgent.open(policy: Self.alwaysAsks.merging(patch: ["enforcement": "Audit"])) { agent in
                let (pod, namespace) = (try await Self.runningPod(of: agent), agent.sandbox.namespace)
                try await agent.admin("create secret generic login")
                // The policy does not name Secrets, so the audit does not cover them.
                #expect(try await agent.run("label secret/login a=b").isRefused)
                let unreadable = ["get --raw /api/v1/namespaces/\(namespace)/services/missing:80/proxy/"]
                for (command, input) in unreadable.map({ ($0, "") }) + Self.commands(pod: pod, in: namespace) {
                    let answer = try await agent.run(command, input: input)
                    #expect(!answer.isRefused, "\(command): \(answer.errors)")
                }
                #expect(try await agent.tasks().isEmpty)
            }
        }

        @Test("deleting a pod is routine in every phase, and beyond the rate it takes one approval")
        func podPhases() async throws {
            try await GuardedAgent.open(policy: [
                "allow": [["actions": ["DeletePod"], "maxPerHour": 6], ["actions": ["Scale"]]]
            ]) { agent in
                try await agent.admin("create deployment unscheduled --image example.com/web:1.0 --replicas 2")
                try await agent.admin("scale deployment/web --replicas 7")
                let (bound, unscheduled) = (try await agent.pods(7), try await agent.pods(2, of: "unscheduled"))
                let phases = ["Pending", "Running", "Succeeded", "Failed", "Unknown", "Failed"]
                for (pod, phase) in zip(bound, phases) { try await agent.set(phase, of: pod) }
                // Otherwise the running pod would be the last one that is ready.
                try await agent.set("Running", of: bound[6])
                for pod in bound.prefix(5) + unscheduled.prefix(1) {
                    let answer = try await agent.run("delete pod \(pod) --wait=false")
                    #expect(answer.code == 0, "\(pod): \(answer.errors)")
                }
                #expect(try await agent.tasks().isEmpty)
                for pod in [bound[5], unscheduled[1]] {
                    let command = "delete pod \(pod) --wait=false"
                    try await agent.expectUse(of: agent.approved(command), by: command)
                }
                // The pod is Terminating, and no kubelet confirms its end.
                let forced = "delete pod \(bound[1]) --force --grace-period 0"
                try await agent.expectUse(of: agent.approved(forced), by: forced)
            }
        }

        @Test("a quota does not use up an approval, a disruption budget no rate, and a reverted cordon counts")
        func rejectedElsewhere() async throws {
            try await GuardedAgent.open { agent in
                let pod = try await Self.runningPod(of: agent)
                try await agent.admin("create quota full --hard count/pods=0")
                try await agent.admin("wait quota/full --for jsonpath={.status.used}")
                let create = "run single --image example.com/web:1.0 --labels example.com/unknown=yes"
                let task = try await agent.approved(create)
                #expect(try await agent.run(create).errors.contains("exceeded quota"))
                try await agent.admin("delete quota full")
                try await eventually("the quota to be gone") {
                    try await !agent.run(create + " --dry-run=server").errors.contains("quota")
                }
                try await agent.expectUse(of: task, by: create)

                // Otherwise the evicted pod would be the last one that is ready.
                try await agent.set("Running", of: try await agent.pods(6)[1])
                try await agent.admin("create pdb all --selector app=web --min-available 6")
                let evict = "create --raw /api/v1/namespaces/\(agent.sandbox.namespace)/pods/\(pod)/eviction -f -"
                let eviction = #"{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"\#(pod)"}}"#
                try await agent.admin("wait pdb/all --for jsonpath={.status.currentHealthy}=2")
                for _ in 0..<7 {
                    #expect(try await agent.run(evict, input: eviction).errors.contains("disruption budget"))
                }
                try await agent.admin("delete pdb all")
                let evicted = try await agent.run(evict, input: eviction)
                #expect(evicted.code == 0, "\(evicted.errors)")

                let cordon = "cordon \(agent.node)"
                #expect(try await !agent.run(cordon).isRefused)
                try await agent.admin("uncordon \(agent.node)")
                #expect(try await agent.run(cordon).isRefused)
                let taint = try await agent.run("taint node \(agent.node) a=b:NoSchedule")
                #expect(taint.errors.contains("denied this write"), "\(taint)")
                #expect(try await agent.run("drain \(agent.node) --timeout 5s").isRefused)
            }
        }
    }
}
