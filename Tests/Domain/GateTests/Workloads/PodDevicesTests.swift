import Gate
import InterlockAPI
import JSON
import Testing

@Suite("The accelerators of a pod")
struct PodDevicesTests {
    private static func container(_ limits: JSONValue, sidecar: Bool = false) -> JSONValue {
        var container: JSONValue = ["name": "c", "resources": ["limits": limits]]
        if sidecar { container["restartPolicy"] = "Always" }
        return container
    }

    private static func pod(_ limits: JSONValue) -> JSONValue { ["containers": [container(limits)]] }

    private static func count(
        _ pod: JSONValue, claims: ClaimRequests = [:], on gpuClass: String? = nil, devices: [DeviceFacts] = []
    ) -> Accelerators {
        var book = Fixture.book()
        book.spec.devices = devices
        return PodDevices(pod: pod).accelerators(
            claims: claims, prices: PriceTable(books: [book], at: Fixture.now), gpuClass: gpuClass)
    }

    private static let whole = Accelerators.unitsPerGPU

    static let named: [(JSONValue, Int)] = [
        (["cpu": "4", "hugepages-2Mi": "1Gi"], 0), (["amd.com/gpu": "3"], 3), (["nvidia.com/gpu": "2000m"], 2),
        (["nvidia.com/gpu": "1k"], 1_000), (["nvidia.com/gpu.shared": 2], 2),
        (["nvidia.com/gpu": 2, "nvidia.com/gpumem": 24_000, "nvidia.com/gpucores": 30], 2),
        (["nvidia.com/gpumem": 8_000], 1), (["gpu.intel.com/i915": 1, "gpu.intel.com/millicores": 500], 1),
        (["nvidia.com/gpu": 4, "nvidia.com/mlnxnics": 4, "vpc.amazonaws.com/efa": 32, "rdma/ib": 1], 4),
        (["google.com/tpu": 4], 4), (["aws.amazon.com/neuron": 16], 16), (["aws.amazon.com/neuroncore": 6], 3),
        (["habana.ai/gaudi": 8], 8), (["deviceclass.resource.kubernetes.io/gpu.nvidia.com": 2], 2),
        (["example.com/dongle": 0], 0), (["nvidia.com/mig-3g.71gb": 2], 1), (["nvidia.com/mig-1g.18gb": 14], 2),
        (["nvidia.com/mig-4g.20gb": 1], 1), (["nvidia.com/mig-1g.5gb.me": 1], 1),
    ]

    @Test("accelerators of every vendor count, and their memory and network cards do not", arguments: named)
    func resources(limits: JSONValue, gpus: Int) {
        let count = Self.count(Self.pod(limits))
        #expect(count.total == gpus * Self.whole)
        #expect(count.unknown == nil)
    }

    @Test("a slice that is a seventh of one card and a quarter of another is a quarter, until the card is known")
    func slices() {
        let pod = Self.pod(["nvidia.com/mig-1g.10gb": 1])
        #expect(Self.count(pod, on: "nvidia-a100-80gb").total * 7 == Self.whole)
        #expect(Self.count(pod, on: "nvidia-a100-40gb").total * 4 == Self.whole)
        #expect(Self.count(pod).total * 4 == Self.whole)
    }

    @Test("sidecars add up, init containers do not, and each resource has its own peak")
    func initContainers() {
        func count(_ first: [JSONValue]) -> Int {
            var pod = Self.pod(["nvidia.com/gpu": 2])
            pod["initContainers"] = .array(first)
            return Self.count(pod).total / Self.whole
        }
        let sidecar = Self.container(["nvidia.com/gpu": 1], sidecar: true)
        let step = Self.container(["nvidia.com/gpu": 4])
        #expect(count([sidecar, sidecar]) == 4)
        #expect(count([step, step]) == 4)
        #expect(count([sidecar, step]) == 5)
        #expect(count([step, sidecar]) == 4)
        #expect(count([Self.container(["amd.com/gpu": 1])]) == 3)
    }

    @Test("a resource that nobody has described is unknown, until a PriceBook describes it")
    func unknownResources() {
        let pod = Self.pod(["example.com/npu": 8])
        #expect(
            Self.count(pod).unknown == "example.com/npu may be an accelerator; list it in spec.devices of a PriceBook")
        for (gpus, expected) in [("0", 0), ("0.25", 2), ("1", 8)] {
            let facts = DeviceFacts(name: "example.com/npu", gpus: FixedDecimal(parsing: gpus) ?? .zero)
            let count = Self.count(pod, devices: [facts])
            #expect(count.total == expected * Self.whole)
            #expect(count.unknown == nil)
        }
    }

    static let requested: [(JSONValue?, Int?)] = [
        ([["exactly": ["deviceClassName": "gpu.nvidia.com", "count": 4]]], 4),
        ([["deviceClassName": "gpu.amd.com"], ["deviceClassName": "dra.net", "allocationMode": "All"]], 1),
        ([["exactly": ["deviceClassName": "compute-domain-default-channel.nvidia.com"]]], 0),
        (
            [
                [
                    "firstAvailable": [
                        ["deviceClassName": "mig.nvidia.com"], ["deviceClassName": "gpu.nvidia.com", "count": 2],
                    ]
                ]
            ],
            2
        ),
        ([["exactly": ["deviceClassName": "gpu.nvidia.com", "allocationMode": "All"]]], nil),
        ([["exactly": ["deviceClassName": "fast.example.com"]]], nil), (nil, nil),
    ]

    @Test("a claim counts by its device class, and one that cannot be counted is unknown", arguments: requested)
    func claims(requests: JSONValue?, gpus: Int?) {
        let pod: JSONValue = [
            "containers": [], "resourceClaims": [["name": "d", "resourceClaimTemplateName": "cards"]],
        ]
        let count = Self.count(pod, claims: requests.map { ["ResourceClaimTemplate cards": $0] } ?? [:])
        #expect((count.unknown == nil ? count.total / Self.whole : nil) == gpus)
    }
}
