import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

private typealias Mixed = MixedFixture

@Suite("Bounds on pools with several machines")
struct MixedBoundsTests {
    private static func denials(
        from before: GPUNodePoolSpec? = nil, to after: GPUNodePoolSpec, _ edit: (inout PolicyBounds) -> Void
    ) -> [String] {
        Mixed.assess(from: before, to: after, Fixture.bounds(edit)).verdict.rules.map(\.message)
    }

    @Test("lists of names hold for every class, instance type and capacity type")
    func names() {
        let pool = Mixed.pool(8, ["l4.1", "h100.8"]) { $0.capacityTypes = [.onDemand, .spot] }
        #expect(
            Self.denials(to: pool) { $0.gpuClasses = NameBounds(allow: [], deny: ["nvidia-h100-*"]) } == [
                "nvidia-h100-80gb is denied by gpuClasses of policy guard"
            ])
        #expect(Self.denials(to: pool) { $0.gpuClasses = NameBounds(allow: ["nvidia-*"], deny: []) } == [])
        #expect(Self.denials(to: pool) { $0.instanceTypes = NameBounds(allow: ["l4.*"], deny: []) }.count == 1)
        #expect(Self.denials(to: pool) { $0.instanceTypes = NameBounds(allow: ["l4.*", "h100.*"], deny: []) } == [])
        let spot = Self.denials(to: pool) {
            $0.capacityTypes = CapacityTypeBounds()
            $0.capacityTypes?.deny = [.spot]
        }
        #expect(spot == ["Spot is denied by capacityTypes of policy guard"])
    }

    @Test("a denied instance type does not pass as one that is not sold")
    func notSold() {
        let pool = Mixed.pool(8, ["l4.1"]) { $0.provider.nodePool?.notSold = ["b200.8"] }
        #expect(Self.denials(to: pool) { $0.instanceTypes = NameBounds(allow: [], deny: ["b200.*"]) }.count == 1)
    }

    @Test("bounds on nodes count the most nodes that the GPUs can be")
    func nodes() {
        #expect(Self.denials(to: Mixed.pool(16, ["l4.4", "l4.8"])) { $0.maxNodesPerPool = 4 } == [])
        #expect(
            Self.denials(to: Mixed.pool(20, ["l4.4", "l4.8"])) { $0.maxNodesPerPool = 4 } == [
                "5 nodes in GPUNodePool gpu are more than the 4 of maxNodesPerPool of policy guard; its 20 GPUs can be 5 nodes of l4.4"
            ])
        let before = Mixed.pool(16, ["l4.4", "l4.8"])
        #expect(Self.denials(from: before, to: Mixed.pool(24, ["l4.4", "l4.8"])) { $0.maxScaleStep = 2 } == [])
        #expect(Self.denials(from: before, to: Mixed.pool(28, ["l4.4", "l4.8"])) { $0.maxScaleStep = 2 }.count == 1)
    }

    @Test("a smaller instance type adds nodes, even to fewer GPUs")
    func smallerType() {
        let (before, after) = (Mixed.pool(16, ["l4.8"]), Mixed.pool(15, ["l4.1", "l4.8"]))
        #expect(Self.denials(from: before, to: after) { $0.maxNodesPerPool = 4 }.count == 1)
        #expect(Self.denials(from: before, to: after) { $0.maxScaleStep = 4 }.count == 1)
        #expect(Self.denials(from: after, to: Mixed.pool(14, ["l4.1", "l4.8"])) { $0.maxNodesPerPool = 4 } == [])
    }

    @Test("earlier steps count in nodes, too")
    func window() {
        var change = Mixed.change(from: Mixed.pool(24, ["l4.8"]), to: Mixed.pool(32, ["l4.8"]))
        change.scaling.record(from: 8, to: 24, at: Fixture.now)
        for (limit, decision) in [(3, Decision.allow), (2, .deny)] {
            let context = Fixture.context(
                [Mixed.grant(), Fixture.bounds { $0.maxScaleStep = limit }], books: [Mixed.book])
            #expect(Gate.assess(Fixture.request([change]), in: context).verdict.decision == decision)
        }
    }

    @Test("the factor and the limits on GPUs count GPUs")
    func gpus() {
        let before = Mixed.pool(8, ["l4.1", "l4.8"])
        #expect(
            Self.denials(from: before, to: Mixed.pool(17, ["l4.1", "l4.8"])) { $0.maxScaleFactor = FixedDecimal(2) }
                == [
                    "GPUNodePool gpu scales up from 8 to 17 GPUs, but the factor of 2 set by maxScaleFactor of policy guard allows at most 16"
                ])
        #expect(Self.denials(to: Mixed.pool(16, ["l4.8"]) { $0.gpusPerNode = 8 }) { $0.maxGPUs = 16 } == [])
        #expect(Self.denials(to: Mixed.pool(17, ["l4.8"])) { $0.maxGPUs = 16 }.count == 1)
    }
}
