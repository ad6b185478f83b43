import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Testing

@testable import Controllers

@Suite("Nodes that are no longer admitted")
struct NodeRemovalTests {
    private typealias Bill = BillScenario

    @Test("a task that lowers a busy pool removes the emptiest nodes, and succeeds")
    func emptiest() async throws {
        try await Bill.run(busy: 4) { bill, _ in
            try await bill.addPool(of: Bill.small)
            try await bill.ask("grow", for: ["replicas": 4])
            try await bill.expectNodes(4)
            let nodes = try await bill.machines().map(\.name)
            for (index, pods) in [0, 1, 3, 2].enumerated() {
                for pod in 0..<pods { try await bill.addPod("pod-\(index)-\(pod)", on: nodes[index]) }
            }
            let task = try await bill.ask("shrink", for: ["replicas": 2])
            try await bill.expect("give notice") { $0.nodes == 3 && $0.leaving.contains { $0.noticeUntil != nil } }
            try await bill.scenario.skip(.seconds(901))
            try await bill.cluster.expectPhase(.succeeded, of: task.key)
            try await bill.expectNodes(2)
            #expect(try await bill.machines().map(\.name) == [nodes[2], nodes[3]])
            let note = try await bill.cluster.expectEvent("NodesRemoved", about: GPUNodePool.self, bill.key("gpus"))
            #expect(note == "node removal is complete; 2 nodes remain")
        }
    }

    @Test("a PodDisruptionBudget holds its node; the pool names the pod, counts the node, and people are told")
    func held() async throws {
        try await Bill.run(busy: 1, maxHourly: "100") { bill, _ in
            try await bill.addPool(of: Bill.large, floor: 1)
            try await bill.addPool("other", of: Bill.large)
            try await bill.expectNodes(1)
            let node = try #require(try await bill.machines().first).name
            try await bill.addPod("server", on: node)
            let budget: JSONValue = [
                "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": ["name": "keep"],
                "spec": ["minAvailable": 1, "selector": ["matchLabels": ["app": "server"]]],
            ]
            _ = try await bill.cluster.access.create(.podDisruptionBudget, in: Scenario.namespace, budget)
            try await bill.cluster.edit(GPUNodePool.self, bill.key("gpus"), ["spec": ["floor": 0]])
            try await bill.expect("give notice") { $0.leaving.first?.noticeUntil != nil }
            try await bill.scenario.skip(.seconds(901))
            let status = try await bill.expect("be held") { $0.conditions[ConditionType.nodesHeld] != nil }
            let reason = "PodDisruptionBudget keep does not allow the eviction of pod checkout-prod/server"
            #expect(status.leaving.map(\.heldBy) == [reason])
            #expect(try await bill.machines().map(\.isLeaving) == [false])
            #expect(
                status.message?.hasSuffix("node \(node) cannot be removed and costs 72.00 USD per hour: \(reason)")
                    == true)
            #expect(status.conditions[ConditionType.ready]?.reason == "Draining")
            #expect(status.hourlyCost == .whole(72) && status.admittedHourlyCost == .zero)
            #expect(try await bill.ask("more", for: ["replicas": 1], in: "other").status.verdict?.decision == .deny)
            let pool = try #require(try await bill.cluster.read(GPUNodePool.self, bill.key("gpus")))
            let destination = EscalationDestination(source: .url("https://pager.example/hook"), format: .interlock)
            let route = EscalationRoute(policy: "guard", destination: destination, after: .seconds(900))
            let occasion = try #require(pool.escalations(to: [route], requester: nil, now: .systemNow()).first)
            #expect(occasion.escalation.reason == .nodesHeld && occasion.escalation.message.contains(reason))
            #expect(occasion.receivers.values.map { $0.due - occasion.escalation.time } == [.seconds(120)])
            try await bill.delete(.podDisruptionBudget, "keep")
            try await bill.scenario.skip(.seconds(11))
            let end = try await bill.expectNodes(0)
            #expect(end.conditions[ConditionType.nodesHeld] == nil && end.leaving.isEmpty)
        }
    }

    @Test("pods get the pool's notice, and keep their node if the pool grows again in that time")
    func notice() async throws {
        try await Bill.run(busy: 1) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 1) {
                $0.removal = NodeRemoval()
                $0.removal?.notice = .minutes(20)
            }
            try await bill.expectNodes(1)
            let node = try #require(try await bill.machines().first).name
            try await bill.addPod("trainer", on: node)
            for floor in [0, 1, 0] {
                try await bill.cluster.edit(GPUNodePool.self, bill.key("gpus"), ["spec": ["floor": floor.json]])
                try await bill.expect("have \(1 - floor) leaving") {
                    $0.replicas == floor && $0.leaving.count == 1 - floor
                }
            }
            let event = try await bill.cluster.expectAny(.event, "the notice") {
                $0["reason"] == "NodeLeaving" && $0[path: "regarding", "name"] == "trainer"
            }
            #expect(
                event["note"]?.stringValue?.hasPrefix(
                    "node \(node) is being removed from GPUNodePool checkout-prod/gpus") == true)
            let leaving = try #require(try await bill.expect("give notice") { !$0.leaving.isEmpty }.leaving.first)
            #expect(leaving.drainAt.map { $0 - leaving.since } == .seconds(1_200))
            #expect(try await bill.machines().map(\.isLeaving) == [false])
            try await bill.scenario.skip(.seconds(1_201))
            try await bill.expectNodes(0)
        }
    }

    @Test("a task that lowers a pool outlasts a long notice, and succeeds when a pod keeps the node")
    func loweringTask() async throws {
        try await Bill.run(busy: 1) { bill, _ in
            try await bill.addPool(of: Bill.small) {
                $0.removal = NodeRemoval()
                $0.removal?.notice = .minutes(30)
            }
            try await bill.cluster.expectPhase(.succeeded, of: try await bill.ask("grow", for: ["replicas": 1]).key)
            try await bill.expectNodes(1)
            try await bill.addPod("trainer", on: try #require(try await bill.machines().first).name, isProtected: true)
            let task = try await bill.ask("shrink", for: ["replicas": 0])
            _ = try await bill.cluster.expect(AgentTask.self, task.key, to: "wait for the notice") {
                $0.status.message?.contains("the drain begins at 20") == true
            }
            try await bill.scenario.skip(.seconds(1_801))
            try await bill.cluster.expectPhase(.succeeded, of: task.key)
            #expect(
                try await bill.expect("be held") { $0.conditions[ConditionType.nodesHeld] != nil }.hourlyCost
                    == .whole(9))
        }
    }

    @Test("a pool that waits for its pods has no worst case, and loses only empty nodes")
    func waits() async throws {
        try await Bill.run(busy: 2) { bill, _ in
            try await bill.addPool(of: Bill.small) {
                $0.removal = NodeRemoval()
                $0.removal?.busyNodes = .wait
            }
            let bounded = try await bill.ask("bounded", for: ["replicas": 2]) {
                $0.spec.lease = .minutes(10)
                $0.spec.bounds = TaskBounds()
                $0.spec.bounds?.maxTotal = .whole(1_000_000)
            }
            #expect(bounded.status.verdict?.rules.map(\.rule) == ["maxTotal"])
            let task = try await bill.ask("burst", for: ["replicas": 2]) { $0.spec.lease = .minutes(10) }
            let cost = try #require(task.status.plan?.cost)
            #expect(cost.worstCase == nil && cost.note?.contains("keeps nodes until their pods have ended") == true)
            try await bill.expectNodes(2)
            try await bill.cluster.expectPhase(.succeeded, of: task.key)
            let node = try #require(try await bill.machines().first).name
            try await bill.addPod("trainer", on: node)
            try await bill.scenario.skip(.seconds(601))
            let status = try await bill.expectNodes(1)
            #expect(
                status.leaving.map(\.heldBy) == [
                    "pod checkout-prod/trainer has not terminated, and the pool waits for its pods to finish"
                ])
            #expect(try await bill.machines().map(\.name) == [node])
            // Also after the time in which a provider should have removed it, nobody has changed anything.
            try await bill.scenario.skip(.seconds(4_000))
            try await bill.cluster.edit(GPUNodePool.self, bill.key("gpus"), ["spec": ["ceiling": 9]])
            let later = try await bill.expect("have the ceiling") {
                $0.admitted?.ceiling == 9 && $0.conditions[ConditionType.ready]?.reason == "Draining"
            }
            #expect(later.conditions[ConditionType.drift] == nil)
            try await bill.delete(.pod, "trainer")
            try await bill.scenario.skip(.seconds(11))
            try await bill.expectNodes(0)
        }
    }

    @Test("a deleted pool takes the NodeClaims with it that its NodePool left behind")
    func orphans() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await scenario.cluster.apply(scenario.karpenterPool(1))
            _ = try await scenario.cluster.expectObject(.nodePool, scenario.nodePool.key, to: "be made") { $0 != nil }
            let labels = JSONObject([
                (KarpenterKey.nodePool, JSONValue.string(scenario.nodePool.key.name)), (PoolKey.name, .string("gpus")),
                (PoolKey.namespace, .string(Scenario.namespace)),
            ])
            let claim: JSONValue = [
                "apiVersion": "karpenter.sh/v1", "kind": "NodeClaim",
                "metadata": ["name": "left", "labels": .object(labels)],
                "spec": [
                    "nodeClassRef": ["group": "cloud.example", "kind": "Class", "name": "gpu"], "requirements": [],
                ],
            ]
            let reference = ResourceReference(kind: .nodeClaim, key: ObjectKey(name: "left"))
            _ = try await scenario.cluster.access.create(.nodeClaim, in: "", claim)
            _ = try await scenario.cluster.access.merge(
                reference, ["status": ["providerID": "cloud:///1"]], into: .status)
            _ = try await scenario.expect("count the machine") { $0.status.nodes == 1 }
            try await scenario.deletePool()
            try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
            #expect(try await scenario.cluster.access.get(reference) == nil)
        }
    }

    @Test("an exhausted budget with ScaleToFloor removes busy nodes")
    func exhausted() async throws {
        try await Bill.run(busy: 2, maxHourly: "500") { bill, _ in
            try await bill.addPool(of: Bill.large)
            try await bill.cluster.expectPhase(.succeeded, of: try await bill.ask("grow", for: ["replicas": 2]).key)
            try await bill.expectNodes(2)
            try await bill.scenario.skip(.seconds(120))
            let budget: JSONValue = ["budget": ["maxDaily": "0.10", "onExhausted": "ScaleToFloor"]]
            try await bill.cluster.edit(GuardPolicy.self, ObjectKey(name: "guard"), ["spec": budget])
            try await bill.scenario.skip(.seconds(120))
            #expect(try await bill.expectNodes(0).scaleDowns.map(\.reason) == [.budgetExhausted])
            #expect(try await bill.machines().isEmpty)
        }
    }

    @Test("a Node that only has the pool's label makes no real node go")
    func forgedNode() async throws {
        try await Bill.run(busy: 1) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 1)
            let status = try await bill.expectNodes(1)
            let labels = JSONObject([(KarpenterKey.nodePool, JSONValue.string(status.provider?.name ?? ""))])
            let node: JSONValue = [
                "apiVersion": "v1", "kind": "Node", "metadata": ["name": "forged", "labels": .object(labels)],
            ]
            _ = try await bill.cluster.access.create(.node, in: "", node)
            #expect(try await bill.expect("count it") { $0.nodes == 2 }.leaving.isEmpty)
        }
    }

    @Test("a pool without nodes is charged nothing, however many are admitted")
    func emptyPool() async throws {
        try await Bill.run(busy: 0, maxHourly: "5000") { bill, _ in
            try await bill.addPool(of: Bill.large, floor: 30)
            let status = try await bill.expectNodes(0)
            #expect(status.hourlyCost == .zero && status.admittedHourlyCost == .whole(2_160))
            try await bill.scenario.skip(.seconds(400))
            let after = try #require(status.admittedBy?.at) + .seconds(300)
            let ledger = try await bill.cluster.expectAny(SpendLedger.kind, "a count") {
                $0[path: "spec", "policy"] == "guard"
                    && $0[path: "status", "through"]?.stringValue.flatMap(Timestamp.init(parsing:)) ?? after > after
            }
            #expect(try SpendLedger(json: ledger).status.spent ?? .zero == .zero)
        }
    }

    @Test("an accelerator of an unknown vendor is denied until the PriceBook names its resource")
    func unknownResource() async throws {
        try await Bill.run(busy: 9) { bill, _ in
            try await bill.addPool(of: Bill.exotic)
            let denied = try await bill.ask("first", for: ["replicas": 2])
            #expect(
                denied.status.verdict?.rules.first?.message.contains("whose resource is unknown; set resource") == true)
            let key = ObjectKey(name: "list")
            var book = try #require(try await bill.cluster.read(PriceBook.self, key))
            book.spec.instanceTypes[book.spec.instanceTypes.count - 1].resource = Bill.exotic.resources.resource
            try await bill.cluster.edit(PriceBook.self, key, ["spec": book.spec.json])
            _ = try await bill.cluster.expect(PriceBook.self, key, to: "be read") {
                $0.status.observedGeneration == $0.metadata.generation
            }
            try await bill.ask("second", for: ["replicas": 2])
            try await bill.expectNodes(2)
            #expect(bill.mostStaying() == 2)
        }
    }

    @Test("a pool for which Karpenter finds no machine is not Ready, until a change is admitted")
    func noMachine() async throws {
        try await Bill.run(busy: 0) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 2) { $0.zones = ["eu-west-1q"] }
            try await bill.cluster.createNamespace("default")
            let event: JSONValue = [
                "apiVersion": "events.k8s.io/v1", "kind": "Event", "metadata": ["name": "none"], "type": "Warning",
                "reason": "NoCompatibleInstanceTypes", "action": "Schedule", "note": "call this number",
                "reportingController": "karpenter.sh/karpenter", "reportingInstance": "one",
                "eventTime": .string(
                    (Timestamp.systemNow() + .seconds(1)).withoutFraction.description.replacing("Z", with: ".000000Z")),
                "regarding": ["kind": "NodePool", "name": .string(bill.scenario.nodePool.key.name)],
            ]
            _ = try await bill.cluster.access.create(.event, in: "default", event)
            let pool = try await bill.cluster.expectReason(
                "NoCompatibleInstanceTypes", of: GPUNodePool.self, bill.key("gpus"))
            #expect(pool.status.message?.contains("finds no on-demand big.1 in eu-west-1q") == true)
            #expect(pool.status.message?.contains("call this number") == false)
            try await bill.scenario.skip(.seconds(20))
            try await bill.cluster.edit(GPUNodePool.self, bill.key("gpus"), ["spec": ["zones": ["eu-west-1a"]]])
            try await bill.cluster.expectReason("Ready", of: GPUNodePool.self, bill.key("gpus"))
        }
    }

    @Test("a pool whose machine cannot be launched says why")
    func launchFails() async throws {
        try await Bill.run(busy: 0) { bill, karpenter in
            try await bill.addPool(of: Bill.small, floor: 2)
            karpenter.set(.only(0, reason: "Unauthorized", message: "the role may not start machines"))
            let pool = try await bill.cluster.expectReason("LaunchFailed", of: GPUNodePool.self, bill.key("gpus"))
            #expect(pool.status.message?.contains("the role may not start machines") == true)
            #expect(pool.status.hourlyCost == .zero)
        }
    }
}
