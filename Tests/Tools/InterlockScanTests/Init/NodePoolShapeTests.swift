import InterlockAPI
import JSON
import Testing

@testable import InterlockScan

private typealias Fixture = StarterFixture

@Suite("init: the pool for a NodePool")
struct NodePoolShapeTests {
    struct Shape: Sendable, CustomTestStringConvertible {
        var name: String
        var requirements: [String]
        var limits: String?
        var nodeClass = StarterFixture.aws
        var region = "us-east-1"
        var running: [String: Int] = [:]
        var size: Int
        /// One of the types that the pool must list, and one that it must not.
        var has: String
        var lacks: String

        var testDescription: String { name }
    }

    private static let aws = "karpenter.k8s.aws/instance"
    private static let bought = "karpenter.sh/capacity-type In"

    static let shapes: [Shape] = [
        Shape(
            name: "one type", requirements: [Fixture.types("p4d.24xlarge"), "\(bought) on-demand"],
            limits: "{nvidia.com/gpu: 16}", size: 16, has: "p4d.24xlarge", lacks: "p5.48xlarge"),
        Shape(
            name: "several families and sizes, spot with a fallback",
            requirements: [
                "\(aws)-family In g4dn g5 g6 g6e", "\(aws)-size In xlarge 2xlarge 4xlarge 12xlarge 48xlarge",
                "\(bought) spot on-demand",
            ], limits: "{nvidia.com/gpu: 24, cpu: 2000}", size: 24, has: "g6e.12xlarge", lacks: "g5.8xlarge"),
        Shape(
            name: "reserved with a fallback",
            requirements: [Fixture.types("p5.48xlarge"), "\(bought) reserved on-demand"],
            limits: "{nvidia.com/gpu: 32}", size: 32, has: "p5.48xlarge", lacks: "p4d.24xlarge"),
        Shape(
            name: "a limit in CPUs only", requirements: [Fixture.types("g5.2xlarge g5.12xlarge")], limits: "{cpu: 100}",
            size: 12, has: "g5.2xlarge", lacks: "g5.xlarge"),
        Shape(
            name: "a limit in CPUs below the one in GPUs", requirements: [Fixture.types("g5.2xlarge")],
            limits: "{cpu: 32, nvidia.com/gpu: 50}", size: 4, has: "g5.2xlarge", lacks: "g5.xlarge"),
        Shape(
            name: "a limit that no mix reaches", requirements: [Fixture.types("g5.12xlarge")],
            limits: "{nvidia.com/gpu: 10}", size: 10, has: "g5.12xlarge", lacks: "g5.xlarge"),
        Shape(
            name: "no limit", requirements: ["\(aws)-family In g5"], size: 8, has: "g5.48xlarge", lacks: "g6.xlarge"),
        Shape(
            name: "categories with a generation", requirements: ["\(aws)-category In g p", "\(aws)-generation Gt 4"],
            limits: "{nvidia.com/gpu: 64}", size: 64, has: "p5.48xlarge", lacks: "g4dn.xlarge"),
        Shape(
            name: "names of GPUs", requirements: ["\(aws)-gpu-name In a10g l40s", "\(aws)-gpu-count In 1"],
            limits: "{nvidia.com/gpu: 6}", size: 6, has: "g6e.xlarge", lacks: "g5.12xlarge"),
        Shape(
            name: "Neuron", requirements: ["\(aws)-family In inf2 trn1"], limits: "{aws.amazon.com/neuron: 32}",
            size: 32,
            has: "inf2.xlarge", lacks: "inf1.xlarge"),
        Shape(
            name: "EKS Auto Mode",
            requirements: ["eks.amazonaws.com/instance-family In g5 g6e", "eks.amazonaws.com/instance-size In xlarge"],
            limits: "{cpu: 40}", nodeClass: "{group: eks.amazonaws.com, kind: NodeClass, name: default}", size: 10,
            has: "g6e.xlarge", lacks: "g5.2xlarge"),
        Shape(
            name: "AKS node auto-provisioning",
            requirements: ["karpenter.azure.com/sku-family In N", "karpenter.azure.com/sku-gpu-name In T4"],
            limits: "{nvidia.com/gpu: 8}", nodeClass: "{group: karpenter.azure.com, kind: AKSNodeClass, name: default}",
            region: "eastus", size: 8, has: "Standard_NC4as_T4_v3", lacks: "Standard_NC24ads_A100_v4"),
        Shape(
            name: "any machine, also one that Karpenter cannot limit", requirements: [], region: "us-west-2",
            running: ["g5.xlarge": 1], size: 16,
            has: "p5.48xlarge", lacks: "m5.large"),
        Shape(
            name: "parts of a GPU, which its limit does not count",
            requirements: [Fixture.types("g6.xlarge g6f.large")],
            limits: "{nvidia.com/gpu: 2, cpu: 40}", size: 2, has: "g6f.large", lacks: "g5.xlarge"),
        Shape(
            name: "closed", requirements: [Fixture.types("g5.xlarge")], limits: "{nvidia.com/gpu: 0}", size: 0,
            has: "g5.xlarge", lacks: "g5.2xlarge"),
    ]

    @Test("each shape becomes a pool that the gate admits without a second person", arguments: shapes)
    func admitted(shape: Shape) throws {
        let object = try Fixture.nodePool("gpu", shape.requirements, limits: shape.limits, nodeClass: shape.nodeClass)
        let starter = try Fixture.starter(Fixture.group(object, in: shape.region, running: shape.running))
        try Fixture.expectUsable(starter)
        let spec = try #require(starter.pools.first).spec
        #expect(spec.desiredReplicas == shape.size)
        #expect(spec.countsGPUs && spec.replicas == nil)
        #expect(spec.allInstanceTypes.contains(shape.has))
        let named = spec.allInstanceTypes + (spec.provider.nodePool?.notSold ?? [])
        #expect(!named.contains(shape.lacks))
    }

    @Test("the pool has the template's taints, capacity types and zones, and those of the nodes that run")
    func places() throws {
        var object = try Fixture.nodePool(
            "gpu", [Fixture.types("g5.xlarge"), "\(Self.bought) spot", "topology.kubernetes.io/zone In us-east-1b"],
            limits: "{nvidia.com/gpu: 4}")
        object["spec"]?["template"]?["spec"]?["taints"] = [["key": "nvidia.com/gpu", "effect": "NoSchedule"]]
        var group = Fixture.group(object, running: ["g4dn.xlarge": 1])
        group.zones = ["us-east-1a"]
        let spec = try #require(try Fixture.starter(group).pools.first).spec
        #expect(Set(spec.allCapacityTypes) == [.spot, .onDemand])
        #expect(spec.taints.map(\.key) == ["nvidia.com/gpu"])
        #expect(spec.zones == ["us-east-1a", "us-east-1b"])
        #expect(spec.instanceTypes == ["g4dn.xlarge", "g5.xlarge"])
    }

    @Test("a pool is never smaller than what runs, and a limit that is new or higher is a warning")
    func running() throws {
        func pool(limits: String?) throws -> GroupPool {
            let object = try Fixture.nodePool("gpu", [Fixture.types("g5.12xlarge")], limits: limits)
            return try #require(try Fixture.starter(Fixture.group(object, running: ["g5.12xlarge": 3])).pools.first)
                .pool
        }
        let (over, unlimited) = (try pool(limits: "{nvidia.com/gpu: 4}"), try pool(limits: nil))
        #expect(over.spec.desiredReplicas == 12 && over.warnings.count == 1)
        #expect(unlimited.spec.desiredReplicas == 24 && unlimited.warnings.joined().contains("NO LIMIT"))
        #expect(try pool(limits: "{nvidia.com/gpu: 16}").warnings == [])
        let group = Fixture.group(
            try Fixture.nodePool("gpu", [Fixture.types("g5.12xlarge")]), running: ["g5.12xlarge": 3])
        #expect(try Fixture.starter(group) { $0.sizes = ["gpu": 40] }.pools.first?.spec.desiredReplicas == 40)
        #expect(try Fixture.starter(group) { $0.sizes = ["gpu": 8] }.isEmpty)
    }

    @Test("a static NodePool has its replicas, in nodes if all types are of one size")
    func staticPool() throws {
        let same = try Fixture.nodePool("same", [Fixture.types("g5.12xlarge g6.12xlarge")], replicas: 3)
        let mixed = try Fixture.nodePool("mixed", [Fixture.types("g5.12xlarge g5.xlarge")], replicas: 3)
        let starter = try Fixture.starter(Fixture.group(same), Fixture.group(mixed))
        try Fixture.expectUsable(starter)
        #expect(starter.pools.map { $0.spec.sizeText($0.spec.desiredReplicas) } == ["12 GPUs", "3 nodes"])
    }

    @Test("a type without any price is in notSold, unless it runs, or the template names it in a region without prices")
    func missingPrices() throws {
        let book = """
            {currency: USD, prices: [{instanceType: g5.xlarge, hourly: "1"}],
             instanceTypes: [{name: g9.xlarge, gpuClass: nvidia-next, gpus: 1}]}
            """
        let object = try Fixture.nodePool("gpu", [Fixture.types("g5.xlarge g9.xlarge")], limits: "{cpu: 16}")
        let listed = try Fixture.starter(Fixture.group(object), book: book)
        #expect(listed.pools.first?.spec.provider.nodePool?.notSold == ["g9.xlarge"])
        try Fixture.expectUsable(listed)
        for group in [Fixture.group(object, running: ["g9.xlarge": 1]), Fixture.group(object, in: "xx-moon-1")] {
            let starter = try Fixture.starter(group, book: book)
            #expect(starter.isEmpty)
            #expect(starter.omissions.first?.reason.contains("{instanceType: g9.xlarge, region: ") == true)
        }
    }

    @Test("prices that the cluster has are left alone, and its on-demand price stands in for spot")
    func existingPrices() throws {
        let book = #"{currency: USD, prices: [{instanceType: g5.xlarge, capacityType: OnDemand, hourly: "0.5"}]}"#
        let object = try Fixture.nodePool("gpu", [Fixture.types("g5.xlarge g5.2xlarge")], limits: "{nvidia.com/gpu: 2}")
        let starter = try Fixture.starter(Fixture.group(object), book: book)
        try Fixture.expectUsable(starter)
        let prices = Dictionary(grouping: starter.books.flatMap(\.spec.prices), by: \.instanceType)
        #expect(prices["g5.xlarge"]?.map(\.capacityType) == [.spot])
        #expect(prices["g5.xlarge"]?.first?.hourly == Money(parsing: "0.5"))
        #expect(prices["g5.2xlarge"]?.map(\.capacityType) == [nil])
        #expect(prices.count == 2)
    }

    @Test("list prices in USD are not mixed into PriceBooks in another currency")
    func otherCurrency() throws {
        let book = #"{currency: EUR, prices: [{gpuClass: nvidia-a10g, hourly: "0.9"}]}"#
        let priced = try Fixture.nodePool("a", [Fixture.types("g5.xlarge")], limits: "{nvidia.com/gpu: 2}")
        let other = try Fixture.nodePool("b", [Fixture.types("p5.48xlarge")], limits: "{nvidia.com/gpu: 8}")
        try Fixture.expectUsable(try Fixture.starter(Fixture.group(priced), book: book))
        #expect(
            try Fixture.starter(Fixture.group(other), book: book).omissions.first?.reason.contains("in EUR") == true)
    }
}
