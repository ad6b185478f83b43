import Gate
import InterlockAPI
import JSON
import Testing

@testable import InterlockScan

@Suite("A scan decides the platform before the hardware")
struct ScanPlatformTests {
    /// A Node with the labels that its platform documents. None is a dump of a real cluster.
    struct Sample: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var id: String
        var type: String
        var region: String = "us-east-1"
        var labels: [String: String] = [:]
        var capacity: Int = 0
        /// The platform, the GPUs, and whether a list price applies; nil for a node without GPUs.
        var expected: String?

        var node: JSONValue {
            let all = labels.merging(["topology.kubernetes.io/region": region]) { own, _ in own }
            var node = ScanFixture.node(testDescription, type, labels: all, capacity: ["nvidia.com/gpu": capacity])
            node["spec"] = ["providerID": .string(id)]
            return node
        }
    }

    private static let a100: [String: String] = [
        "nvidia.com/gpu.product": "NVIDIA-A100-PCIE-40GB", "nvidia.com/gpu.count": "4",
    ]
    private static let openStack = Sample(
        testDescription: "OpenStack", id: "openstack:///1", type: "g3.4xlarge", labels: a100, capacity: 4,
        expected: "openstack 4 nvidia-a100-40gb")

    static let samples: [Sample] = [
        Sample(
            testDescription: "EKS", id: "aws:///us-east-1a/i-1", type: "g3.4xlarge", expected: "aws 1 nvidia-m60 priced"
        ),
        Sample(
            testDescription: "HyperPod", id: "aws:///use1-az1/sagemaker/cluster/a", type: "ml.p5.48xlarge",
            expected: "aws 8 nvidia-h100-80gb"),
        Sample(testDescription: "EKS hybrid node", id: "eks-hybrid:///us-east-1/a/b", type: "g5.xlarge"),
        Sample(
            testDescription: "GKE", id: "gce://a/us-central1-a/b", type: "a3-ultragpu-8g", region: "us-central1",
            expected: "google 8 nvidia-h200-141gb priced"),
        Sample(
            testDescription: "AKS", id: "azure:///subscriptions/a", type: "Standard_NC4as_T4_v3", region: "eastus",
            expected: "azure 1 nvidia-t4 priced"),
        Sample(
            testDescription: "CoreWeave", id: "", type: "gd-8xh100ib-i128",
            labels: ["gpu.nvidia.com/class": "H100_NVLINK_80GB", "gpu.nvidia.com/count": "8"],
            expected: "coreweave 8 nvidia-h100-80gb"),
        Sample(
            testDescription: "OCI", id: "ocid1.instance.oc1.iad.a", type: "BM.GPU4.8",
            expected: "oci 8 nvidia-a100-40gb"),
        Sample(testDescription: "OCI without an ID", id: "", type: "BM.GPU.H100.8", expected: "oci 8 nvidia-h100-80gb"),
        Sample(testDescription: "OCI without GPUs", id: "oci://ocid1.instance.a", type: "VM.Standard2.8"),
        Sample(
            testDescription: "Nebius", id: "nebius://a", type: "gpu-h200-sxm", labels: ["nebius.com/gpu-name": "H200"],
            capacity: 8, expected: "nebius 8 nvidia-h200-141gb"),
        Sample(
            testDescription: "DigitalOcean", id: "digitalocean://1", type: "gpu-l40sx1-48gb",
            labels: ["doks.digitalocean.com/gpu-model": "l40s"], capacity: 1,
            expected: "digitalocean 1 nvidia-l40s-48gb"),
        openStack,
        Sample(testDescription: "Linode", id: "linode://1", type: "g6-standard-4"),
        Sample(testDescription: "an unknown cloud", id: "example://1", type: "g5.xlarge", region: "north"),
        Sample(testDescription: "k3s", id: "k3s://a", type: "k3s", labels: a100, expected: "4 nvidia-a100-40gb"),
        Sample(
            testDescription: "RKE2 on AWS", id: "rke2://a", type: "g6.xlarge", expected: "aws 1 nvidia-l4-24gb priced"),
        Sample(
            testDescription: "labels that contradict the type", id: "", type: "g3.4xlarge", labels: a100,
            expected: "4 nvidia-a100-40gb"),
    ]

    @Test("a node has the hardware and the list price of its own platform only", arguments: samples)
    func hardware(_ sample: Sample) throws {
        let scan = try ScanFixture.scan([sample.node], hasBook: false)
        let found: String? = scan.groups.first.map { group in
            let words: [String?] = [
                group.platform?.name, "\(group.gpus)", group.machines.first?.gpuClass,
                group.hourly.isWhole ? "priced" : nil,
            ]
            return words.compactMap(\.self).joined(separator: " ")
        }
        #expect(found == sample.expected)
        #expect(!scan.problems.contains { $0.kind == .unknownMachine })
    }

    @Test("a PriceBook with AWS's instance types does not describe an OpenStack flavor")
    func importedBook() throws {
        var sample = Self.openStack
        sample.type = "g6.xlarge"
        #expect(try ScanFixture.scan([sample.node]).gpus == 4)
    }

    private func starter(_ scan: ClusterScan) throws -> Starter {
        try Starter(scan, in: StarterCluster(), settings: StarterSettings(namespace: "ml"))
    }

    @Test("the limit and the pool of a MachineDeployment on OpenStack have the hardware of its nodes")
    func machineDeployment() throws {
        let objects: [JSONValue] = try ScanFixture.yaml(
            """
            kind: MachineDeployment
            metadata: {name: gpu, namespace: fleet, annotations: {interlock.dev/instance-type: g3.4xlarge}}
            spec: {replicas: 2, template: {spec: {infrastructureRef: {kind: OpenStackMachineTemplate, name: gpu}}}}
            ---
            kind: Machine
            metadata: {name: gpu-x, namespace: fleet, labels: {cluster.x-k8s.io/deployment-name: gpu}}
            spec: {providerID: "openstack:///1"}
            """)
        let scan = try ScanFixture.scan(objects + [Self.openStack.node])
        #expect(scan.hourlyAtLimits == .exactly("56"))
        let pool = try #require(try starter(scan).pools.first)
        #expect(pool.spec.gpuClass == "nvidia-a100-40gb" && pool.spec.gpusPerNode == 4)
        let unpriced = try starter(ScanFixture.scan(objects + [Self.openStack.node], hasBook: false))
        #expect(unpriced.omissions.first?.reason.hasPrefix("no price") == true)
        let empty = try ScanFixture.scan(objects)
        #expect(empty.groups.isEmpty && empty.problems.map(\.kind) == [.unknownMachine])
    }

    @Test("a NodePool of another platform cannot start the instance types of the built-in tables")
    func nodePool() throws {
        let objects: [JSONValue] = try ScanFixture.yaml(
            """
            kind: NodePool
            metadata: {name: gpu}
            spec:
              limits: {nvidia.com/gpu: 8}
              template: {spec: {nodeClassRef: {group: example.com, kind: OpenStackNodeClass}, requirements: []}}
            """)
        var sample = Self.openStack
        sample.labels["karpenter.sh/nodepool"] = "gpu"
        let scan = try ScanFixture.scan(objects + [sample.node], hasBook: false)
        #expect(scan.gpus == 4 && scan.groups.map(\.limit) == [.unknown(ScannedGroup.unknownForeignTypes)])
        #expect(try starter(scan).omissions.map(\.reason) == [ScannedGroup.unknownForeignTypes])
    }

    @Test("node pools that GKE creates are grouped by compute class, and init points to workload limits")
    func computeClasses() throws {
        func node(_ name: String, pool: String, class computeClass: String?) -> JSONValue {
            var labels: [String: String] = ["cloud.google.com/gke-nodepool": pool]
            labels["cloud.google.com/compute-class"] = computeClass
            return ScanFixture.node(name, "g2-standard-4", labels: labels)
        }
        let scan = try ScanFixture.scan([
            node("a", pool: "nap-1", class: "l4"), node("b", pool: "nap-2", class: "l4"),
            node("gk3-shop-pool-1-a", pool: "pool-1", class: nil), node("d", pool: "manual", class: "l4"),
        ])
        let groups: [String] = scan.groups.map { "\($0.title): \($0.nodes)" }
        #expect(groups == ["ComputeClass l4: 2", "ComputeClass default: 1", "GKE node group manual: 1"])
        #expect(try starter(scan).omissions.map { $0.reason.contains("workloads") } == [true, true, false])
    }
}
