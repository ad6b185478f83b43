import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Previews
import Testing

@testable import InterlockReports

@Suite("Plans over time")
struct PlanDocumentTests {
    private let plain = Terminal(isColoured: false, isInteractive: false) { _ in }

    private func preview(_ task: AgentTask, in cluster: PlanCluster) async throws -> PlanPreview {
        try await PlanPreviewer.run(client: cluster.client, requester: .caller("admin")) { previewer in
            try await previewer.preview(task.json)
        }
    }

    @Test("a plan says that a new task would be refused")
    func refusal() async throws {
        try await PlanCluster.run { cluster in
            var policy = GuardPolicy(metadata: ObjectMeta(name: "few"), spec: GuardPolicySpec())
            policy.spec.autonomy = Autonomy()
            policy.spec.autonomy?.maxOpenTasks = 1
            _ = try await cluster.client.create(GuardPolicy.kind, object: policy.json)
            var open = cluster.task(replicas: 3)
            (open.metadata.name, open.spec.suspend) = ("open", true)
            let namespace = open.metadata.namespace
            _ = try await cluster.client.create(AgentTask.kind, namespace: namespace, object: open.json)
            _ = try await cluster.client.mergePatch(
                AgentTask.kind, namespace: namespace, name: "open",
                patch: [
                    "status": [
                        "phase": "Suspended", "observedGeneration": 1,
                        "counted": ["generation": 1, "agent": .string(open.spec.agent)],
                    ]
                ], subresource: "status")
            let preview = try await preview(cluster.task(replicas: 4), in: cluster)
            #expect(preview.verdict?.rules.map(\.name.description) == ["few/autonomy.maxOpenTasks"])
            let words = PolicySummary(PolicySet.compile(policy))?.lines ?? []
            #expect(words.contains("  - when its agent or requester has 1 open task in the namespace (maxOpenTasks)"))
        }
    }

    @Test("a plan has the monthly cost and the money left of each budget")
    func outlook() async throws {
        try await PlanCluster.run { cluster in
            let preview = try await preview(cluster.task(replicas: 4), in: cluster)
            let lines = PlanDocument.lines(preview, plain)
            #expect(lines.contains("  cost      +20.00 USD per hour, +14,600.00 per month"), "\(lines)")
            #expect(
                lines.contains { $0.hasSuffix("dear, per hour: 20.00 → 40.00 of 100.00 USD, 60.00 left") }, "\(lines)")
            #expect(lines.contains { $0.contains("of 25.00 USD") && $0.contains("5.00 left") }, "\(lines)")
            let json = PlanDocument.json(preview)
            #expect(json["summary"]?["sentence"] != nil)
            #expect(json["outlook"]?["monthlyDelta"] == "14600")
            #expect(json["plan"]?["cost"]?["worstCase"] == "80")
            #expect(json["outlook"]?["budgets"]?[0]?["policy"] == "dear")
        }
    }

    @Test("a lease has a length, the approvals that it needs, and no monthly cost")
    func lease() async throws {
        try await PlanCluster.run { cluster in
            let preview = try await preview(cluster.task(replicas: 4) { $0.spec.lease = .hours(6) }, in: cluster)
            let lines = PlanDocument.lines(preview, plain)
            #expect(lines.contains("  lasts     for 6h"), "\(lines)")
            #expect(!lines.contains { $0.contains("per month") })
            #expect(lines.contains("  approvals 0 of 2 from platform-approvers"), "\(lines)")
        }
    }
    @Test("a change that only a freeze denies would be held until the freeze ends")
    func freeze() async throws {
        try await PlanCluster.run { cluster in
            let now = Timestamp.systemNow()
            let end = Timestamp(seconds: now.microseconds / 1_000_000 + 3_600)
            var window = FreezeWindow()
            (window.name, window.start, window.end) = ("close", now, end)
            try await TestCluster(admin: .init(cluster.client)).apply(
                GuardPolicy.make("close") { $0.freeze = [window] })
            let preview = try await preview(cluster.task(replicas: 3) { $0.spec.lease = .hours(6) }, in: cluster)
            let lines = PlanDocument.lines(preview, plain)
            #expect(lines.first?.hasSuffix("would be held until \(end)") == true, "\(lines)")
            #expect(PlanDocument.json(preview)["heldUntil"] == end.json)
            #expect(PlanDocument.exitCode(preview) == .denied)
        }
    }

    @Test("a plan as another user is decided as that user's request")
    func asUser() async throws {
        try await PlanCluster.run { cluster in
            try await TestCluster(admin: .init(cluster.client)).apply(
                GuardPolicy.make("bots") {
                    $0.match.users = ["robot"]
                    $0.bounds = PolicyBounds()
                    $0.bounds?.maxNodesPerPool = 2
                })
            func answer(_ requester: PlanPreviewer.Requester) async throws -> [String] {
                let preview = try await PlanPreviewer.run(client: cluster.client, requester: requester) { previewer in
                    try await previewer.preview(cluster.task(replicas: 4).json)
                }
                return PlanDocument.lines(preview, plain)
            }
            let other = try await answer(.other("robot", groups: ["ai-agents"]))
            #expect(other.contains { $0.contains("maxNodesPerPool") }, "\(other)")
            let own = try await answer(.caller("admin"))
            #expect(!own.contains { $0.contains("maxNodesPerPool") }, "\(own)")
        }
    }
}
