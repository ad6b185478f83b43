import InterlockAPI
import JSON
import Testing

@testable import InterlockScan

@Suite("A scan finds accelerator nodes")
struct ScanNodeTests {
    private typealias Fixture = ScanFixture

    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var type: String?
        var labels: [String: String] = [:]
        var capacity: [String: Int] = [:]
        var gpus: Int
        var gpuClass: String?
    }

    static let cases: [Case] = [
        Case(
            testDescription: "before the device plugin runs", type: "p5.48xlarge", gpus: 8, gpuClass: "nvidia-h100-80gb"
        ),
        Case(
            testDescription: "time-sliced on a known type", type: "g6.xlarge", capacity: ["nvidia.com/gpu": 10],
            gpus: 1,
            gpuClass: "nvidia-l4-24gb"),
        Case(
            testDescription: "time-sliced in a rack",
            labels: ["nvidia.com/gpu.product": "Tesla-T4-SHARED", "nvidia.com/gpu.replicas": "4"],
            capacity: ["nvidia.com/gpu": 8], gpus: 2, gpuClass: "nvidia-t4"),
        Case(
            testDescription: "MIG with one profile",
            labels: ["nvidia.com/gpu.product": "A100-SXM4-40GB-MIG-1g.5gb", "nvidia.com/gpu.count": "56"],
            capacity: ["nvidia.com/gpu": 56], gpus: 8, gpuClass: "nvidia-a100-40gb"),
        Case(
            testDescription: "MIG with several profiles, and no label",
            capacity: ["nvidia.com/gpu": 1, "nvidia.com/mig-1g.5gb": 7, "nvidia.com/mig-3g.20gb": 2], gpus: 3),
        Case(
            testDescription: "attached and shared on GKE", type: "n1-standard-8",
            labels: [
                "cloud.google.com/gke-accelerator": "nvidia-tesla-t4",
                "cloud.google.com/gke-max-shared-clients-per-gpu": "3",
            ], capacity: ["nvidia.com/gpu": 6], gpus: 2, gpuClass: "nvidia-t4"),
        Case(
            testDescription: "Neuron's devices and cores",
            capacity: ["aws.amazon.com/neuron": 4, "aws.amazon.com/neuroncore": 32], gpus: 4),
        Case(testDescription: "a TPU", type: "ct5lp-hightpu-4t", gpus: 4, gpuClass: "google-tpu-ct5lp"),
        Case(testDescription: "AMD", capacity: ["amd.com/gpu": 8, "rdma/hca": 1000], gpus: 8),
        Case(testDescription: "a vendor that the gate does not know", capacity: ["huawei.com/Ascend910": 8], gpus: 8),
    ]

    @Test("it counts physical devices", arguments: cases)
    func counts(_ sample: Case) throws {
        let scan = try Fixture.scan([Fixture.node("a", sample.type, labels: sample.labels, capacity: sample.capacity)])
        #expect(scan.gpus == sample.gpus)
        #expect(scan.groups.first?.machines.first?.gpuClass == sample.gpuClass)
    }

    @Test("network cards and a wrong label make no accelerator node")
    func others() throws {
        let scan = try Fixture.scan([
            Fixture.node("a", "c5n.18xlarge", capacity: ["vpc.amazonaws.com/efa": 1]),
            Fixture.node("b", "m5.large", labels: ["nvidia.com/gpu.present": "true"]),
            Fixture.node("c", "n1-standard-4", capacity: ["nvidia.com/gpu": 0]),
        ])
        #expect(scan.groups.isEmpty && scan.problems.isEmpty)
        #expect(scan.hourly == .zero)
    }

    @Test("what is not known is named, and the totals say at least")
    func unknown() throws {
        let scan = try Fixture.scan(
            Fixture.training + [
                Fixture.node("new", "p9.48xlarge"), Fixture.node("odd", nil, capacity: ["example.com/dongle": 1]),
            ])
        #expect(scan.hourly == .atLeast("160"))
        #expect(scan.problems.map(\.kind) == [.unknownMachine, .unknownPrice, .uncountedDevices])
        #expect(scan.problems.prefix(2).allSatisfy { $0.message.contains("p9.48xlarge") })
        #expect(scan.costSentence.hasPrefix("At least 16 GPUs on 3 nodes cost at least 160.00 EUR per hour"))
    }

    @Test("a machine whose node has not joined costs money, and one that has joined counts once")
    func claims() throws {
        func claim(_ status: JSONValue) -> JSONValue {
            let labels: JSONValue = [
                "karpenter.sh/nodepool": "training", "node.kubernetes.io/instance-type": "p5.48xlarge",
            ]
            return ["kind": "NodeClaim", "metadata": ["name": "claim", "labels": labels], "status": status]
        }
        let claims = [claim(["providerID": "kwok://a"]), claim(["providerID": "kwok://late"]), claim([:])]
        #expect(try Fixture.scan(Fixture.training + claims).hourly == .exactly("240"))
    }

    @Test("without a PriceBook the list prices count, and the result names their source")
    func listPrices() throws {
        let scan = try Fixture.scan(Fixture.training, hasBook: false)
        #expect(scan.prices.origin == .builtIn && scan.hourly.isWhole && scan.hourly.known > Money(50))
        #expect(scan.priceSentences.first?.contains("old") == true)
        let elsewhere = Fixture.node("a", "p5.48xlarge", labels: ["topology.kubernetes.io/region": "moon-1"])
        #expect(try Fixture.scan([elsewhere], hasBook: false).hourly == .unknown)
    }
}
