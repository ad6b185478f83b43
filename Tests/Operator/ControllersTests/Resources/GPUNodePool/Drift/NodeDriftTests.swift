import InterlockAPI
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Nodes that were not admitted")
struct NodeDriftTests {
    private static let now = Timestamp(seconds: 1_800_000_000)

    private static func node(
        _ name: String, age: Int64, type: String? = "h100", isDraining: Bool = false
    ) -> PoolMachine {
        PoolMachine(
            name: name, uid: name, instanceType: type, created: now + .seconds(-age), isReady: true,
            isDraining: isDraining)
    }

    private static func record(_ from: Int, _ to: Int, ago: Int64) -> ScaleRecord {
        var record = ScaleRecord()
        record.at = now + .seconds(-ago)
        record.from = from
        record.to = to
        return record
    }

    private static func judge(
        _ nodes: [PoolMachine], replicas: Int = 2, since: Int64 = 7_200, scaling: [ScaleRecord] = []
    ) -> (message: String?, next: Duration?) {
        var spec = GPUNodePoolSpec()
        spec.instanceType = "h100"
        spec.replicas = replicas
        return NodeDrift(
            nodes: nodes, admitted: spec, since: now + .seconds(-since), scaling: scaling, patience: .seconds(1_800)
        ).message(at: now)
    }

    @Test(
        "admitted nodes, replacements and draining nodes are no drift",
        arguments: [
            [node("a", age: 4_000), node("b", age: 4_000)],
            [node("a", age: 4_000), node("b", age: 4_000), node("replacing", age: 600)],
            [node("a", age: 4_000), node("b", age: 4_000), node("draining", age: 9_000, isDraining: true)],
            [node("a", age: 4_000), node("unlabelled", age: 4_000, type: nil)],
            [],
        ])
    func quiet(nodes: [PoolMachine]) {
        #expect(Self.judge(nodes).message == nil)
    }

    @Test("surplus nodes are reported after the time that a provider may take")
    func tooMany() {
        let nodes = ["a", "b", "c"].map { Self.node($0, age: 4_000) }
        #expect(Self.judge(nodes).message?.contains("3 nodes exist, but at most 2") == true)
        // Taken back only just now: the provider is at it.
        let lately = Self.judge(nodes, scaling: [Self.record(3, 2, ago: 60)])
        #expect(lately.message == nil)
        #expect(lately.next == .seconds(60))
        #expect(Self.judge(nodes, scaling: [Self.record(3, 2, ago: 2_000)]).message != nil)
    }

    @Test(
        "a node of another type is reported immediately if it is newer than the admission, and otherwise after some time"
    )
    func anotherType() {
        let older = Self.node("b", age: 4_000, type: "b200")
        #expect(Self.judge([older], since: 300).message == nil)
        #expect(Self.judge([older], since: 300).next == .seconds(60))
        #expect(Self.judge([older], since: 1_900).message?.contains("instanceType b200") == true)
        let newer = Self.node("b", age: 100, type: "b200")
        #expect(Self.judge([newer], since: 300).message?.contains("node b has instanceType b200") == true)
    }
}
