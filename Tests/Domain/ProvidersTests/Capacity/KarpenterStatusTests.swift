import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@Suite("Karpenter: the status of a NodePool")
struct KarpenterStatusTests {
    private static let target = #"""
        {"metadata": {"name": "\#(CapacityFixture.nodePool)", "uid": "np-1", "generation": 2, "annotations": {"interlock.dev/pool-uid": "pool-1"}},
         "spec": {"replicas": 3, "template": {"spec": {"nodeClassRef": {"group": "karpenter.k8s.aws", "kind": "EC2NodeClass"}}}},
         "status": {"conditions": [CONDITIONS]}}
        """#

    private static let accepted = #"{"type": "Ready", "status": "True"}"#

    private static func target(_ conditions: String = accepted, isStatic: Bool = true) -> String {
        let text = target.replacing("CONDITIONS", with: conditions)
        return isStatic ? text : text.replacing(#""replicas": 3, "#, with: "")
    }

    private static func claim(_ name: String, node: String = "", conditions: String = "", more: String = "") -> String {
        #"{"metadata": {"name": "\#(name)", "uid": "c-\#(name)", "creationTimestamp": "2026-11-21T10:00:00Z", "labels": {"karpenter.sh/nodepool": "\#(CapacityFixture.nodePool)", "node.kubernetes.io/instance-type": "p5.48xlarge", "karpenter.sh/capacity-type": "spot"}\#(more)}, "status": {"providerID": "\#(conditions.isEmpty ? "aws:///\(name)" : "")", "nodeName": "\#(node)", "conditions": [\#(conditions)]}}"#
    }

    private static func node(_ name: String, isReady: Bool = true, provider: String = "", more: String = "") -> String {
        #"{"kind": "Node", "metadata": {"name": "\#(name)", "uid": "n-\#(name)", "creationTimestamp": "2026-11-21T10:05:00Z", "labels": {"karpenter.sh/nodepool": "\#(CapacityFixture.nodePool)", "topology.kubernetes.io/region": "eu-west-1"}\#(more)}, "spec": {"providerID": "\#(provider)"}, "status": {"conditions": [{"type": "Ready", "status": "\#(isReady ? "True" : "False")"}]}}"#
    }

    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var target: String? = KarpenterStatusTests.target()
        var claims: [String] = []
        var nodes: [String] = []
        var reason: String
        var ready = 0
        var there = 0
        var missing = 0
        var says = ""
        /// How many seconds nodes have been missing.
        var waited = 0
    }

    private static let going = #", "deletionTimestamp": "2026-11-21T11:00:00Z""#
    private static let noCapacity =
        #"{"type": "Launched", "status": "Unknown", "reason": "InsufficientCapacityError", "message": "no p5 in eu-west-1a"}"#

    static let cases: [Case] = [
        Case(testDescription: "no NodePool yet", target: nil, reason: "Provisioning", missing: 3),
        Case(
            testDescription: "nothing begun for a minute", reason: "Provisioning", missing: 3,
            says: "StaticCapacity feature gate", waited: 60),
        Case(
            testDescription: "no Karpenter runs", target: target("", isStatic: false), reason: "Provisioning",
            says: "check that Karpenter is running"),
        Case(
            testDescription: "Karpenter confirms a changed NodePool again",
            target: target(
                #"{"type": "Ready", "status": "Unknown"}, {"type": "NodeClassReady", "status": "True"}, {"type": "ValidationSucceeded", "status": "True"}"#,
                isStatic: false), reason: "Ready"),
        Case(
            testDescription: "a node of an earlier capacity type",
            claims: [claim("a", node: "a").replacing("spot", with: "on-demand")], nodes: [node("a")],
            reason: "Replacing",
            ready: 1, there: 1, missing: 2, says: "1 node differs from the admitted spec"),
        Case(
            testDescription: "all there",
            claims: [claim("a", node: "a"), claim("b", node: "b"), claim("c", node: "c")],
            nodes: [node("a"), node("b"), node("c")], reason: "Ready", ready: 3, there: 3),
        Case(
            testDescription: "two of three have joined, one of these is not ready",
            claims: [claim("a", node: "a"), claim("b", node: "b"), claim("c")],
            nodes: [node("a"), node("b", isReady: false)], reason: "Provisioning", ready: 1, there: 3, missing: 1),
        Case(
            testDescription: "a Node that joined before its NodeClaim names it counts once",
            claims: [claim("a"), claim("b"), claim("c")],
            nodes: [node("x", provider: "aws:///a"), node("y", provider: "aws:///b"), node("z", provider: "aws:///c")],
            reason: "Ready", ready: 3, there: 3),
        Case(
            testDescription: "Nodes without a NodeClaim count", nodes: [node("a"), node("b"), node("c")],
            reason: "Ready", ready: 3, there: 3),
        Case(
            testDescription: "no capacity", claims: [claim("a", node: "a"), claim("b", conditions: noCapacity)],
            nodes: [node("a")], reason: "InsufficientCapacity", ready: 1, there: 1, missing: 2,
            says: "no p5 in eu-west-1a"),
        Case(
            testDescription: "a condition without a message is no error",
            claims: [
                claim(
                    "a",
                    conditions:
                        #"{"type": "Launched", "status": "Unknown", "reason": "AwaitingReconciliation", "message": "object is awaiting reconciliation"}"#
                )
            ], reason: "Provisioning", missing: 3, says: "0 of 3 nodes are ready"),
        Case(
            testDescription: "one too many",
            claims: [claim("a", node: "a"), claim("b", node: "b"), claim("c", node: "c"), claim("d", node: "d")],
            nodes: [node("a"), node("b"), node("c"), node("d")], reason: "Draining", ready: 4, there: 4,
            says: "4 nodes exist, but 3 are admitted"),
        Case(
            testDescription: "one more drains and still costs",
            claims: [
                claim("a", node: "a"), claim("b", node: "b"), claim("c", node: "c"),
                claim("d", node: "d", more: going),
            ], nodes: [node("a"), node("b"), node("c"), node("d")], reason: "Ready", ready: 3, there: 4,
            says: "1 more node is draining and incurs cost"),
        Case(
            testDescription: "the NodeClass is not ready",
            target: target(
                #"{"type": "NodeClassReady", "status": "False", "reason": "NodeClassNotReady", "message": "SubnetsReady=False"}"#
            ), reason: "NodeClassNotReady", missing: 3, says: "SubnetsReady=False"),
        Case(
            testDescription: "Karpenter rejects the content",
            target: target(
                #"{"type": "ValidationSucceeded", "status": "False", "reason": "x", "message": "invalid", "observedGeneration": 2}"#
            ), reason: "ValidationFailed", missing: 3, says: "invalid"),
        Case(
            testDescription: "a condition of an earlier generation does not count",
            target: target(
                #"{"type": "ValidationSucceeded", "status": "False", "reason": "x", "message": "invalid", "observedGeneration": 1}"#
            ), reason: "Provisioning", missing: 3),
        Case(
            testDescription: "with limits, Karpenter makes nodes for pods, and none is missing",
            target: target(isStatic: false), claims: [claim("a", node: "a")], nodes: [node("a")], reason: "Ready",
            ready: 1, there: 1, says: "1 of at most 3 nodes"),
        Case(
            testDescription: "with limits, replaced nodes still run and cost money",
            target: target(isStatic: false),
            claims: [
                claim("a", node: "a"), claim("b", node: "b"), claim("c", node: "c"),
                claim("d", node: "d", more: going), claim("e", node: "e", more: going),
            ], nodes: ["a", "b", "c", "d", "e"].map { node($0) }, reason: "Ready", ready: 3, there: 5,
            says: "2 more nodes are draining and incur cost"),
        Case(
            testDescription: "limits that Karpenter overran",
            target: target(isStatic: false),
            claims: [claim("a"), claim("b"), claim("c"), claim("d")], reason: "Draining", there: 4),
        Case(
            testDescription: "a NodePool of another pool",
            target: target().replacing("pool-1", with: "pool-2"), nodes: [node("a")], reason: "Conflict", missing: 3),
        Case(
            testDescription: "a NodePool without its annotation still costs money",
            target: target().replacing(
                #""annotations": {"interlock.dev/pool-uid": "pool-1"}"#,
                with: #""labels": {"interlock.dev/pool": "h100", "interlock.dev/pool-namespace": "team"}"#),
            nodes: [node("a")], reason: "Conflict", ready: 1, there: 1, missing: 2),
    ]

    @Test("each state has its reason, its numbers and its message", arguments: cases)
    func status(of item: Case) throws {
        let isStatic = item.target?.contains("replicas") ?? true
        var pool = CapacityFixture.karpenter {
            $0.provider.karpenter?.sizing = isStatic ? .fixed : .limits
            $0.capacityType = .spot
        }
        pool.waitingSince = Timestamp(seconds: 0)
        var observed = CapacityObservation(
            capabilities: CapacityFixture.capabilities(), target: try item.target.map(CapacityFixture.json),
            machines: try item.claims.map(CapacityFixture.json), nodes: try item.nodes.map(CapacityFixture.json))
        observed.now = Timestamp(seconds: Int64(item.waited))
        let status = try CapacityFixture.provider(of: pool).status(of: pool, observed: observed)
        #expect(status.message.contains("StaticCapacity") == (item.waited > 0))
        #expect(status.reason == item.reason)
        #expect(status.isReady == (item.reason == "Ready"))
        #expect(status.replicas == 3)
        #expect(status.readyReplicas == item.ready)
        #expect(status.nodes.count == item.there)
        #expect(status.missing == item.missing)
        #expect(item.says.isEmpty || status.message.contains(item.says), "\(status.message)")
        #expect(status.message.utf8.count <= 1_024)
    }

    @Test("a pool without admitted nodes says what adds some")
    func nothingAdmitted() throws {
        let pool = CapacityFixture.karpenter {
            $0.provider.karpenter?.sizing = .limits
            $0.replicas = nil
            $0.floor = 0
            $0.ceiling = 6
        }
        let observed = CapacityObservation(
            capabilities: CapacityFixture.capabilities(), target: try CapacityFixture.json(Self.target(isStatic: false))
        )
        #expect(
            try CapacityFixture.provider(of: pool).status(of: pool, observed: observed).message
                == "no nodes are admitted, so pods cannot be scheduled; add nodes with a task or spec.replicas, up to the maximum size of 6"
        )
    }

    @Test("labels of the NodeClaim count before labels of the Node")
    func facts() throws {
        let pool = CapacityFixture.karpenter()
        let observed = CapacityObservation(
            capabilities: CapacityFixture.capabilities(), target: try CapacityFixture.json(Self.target()),
            machines: [try CapacityFixture.json(Self.claim("a", node: "a"))],
            nodes: [try CapacityFixture.json(Self.node("a"))])
        let node = try #require(try CapacityFixture.provider(of: pool).status(of: pool, observed: observed).nodes.first)
        let expected = PoolMachine(
            name: "a", uid: "c-a", instanceType: "p5.48xlarge", region: "eu-west-1", capacityType: "Spot",
            created: try #require(Timestamp(parsing: "2026-11-21T10:00:00Z")), isReady: true, isDraining: false)
        #expect(node == expected)
    }
}
