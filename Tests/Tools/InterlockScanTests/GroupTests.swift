import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockScan

@Suite("A scan says what the limits allow")
struct ScanGroupTests {
    private typealias Fixture = ScanFixture

    @Test("a NodePool without nodes costs nothing, and its limit allows the dearest mix")
    func dearestMix() throws {
        let pool = Fixture.nodePool(
            "mixed", types: ["g6.xlarge", "g6.4xlarge", "g6.12xlarge", "m5.large"], limits: ["nvidia.com/gpu": 8])
        let group = try #require(try Fixture.scan([pool, Fixture.node("cpu", "m5.large")]).groups.first)
        #expect(group.hourly == .zero && group.region == "us-east-1")
        #expect(group.most?.hourly == .exactly("16") && group.most?.gpus == 8)
        #expect(group.most?.dearestMix.map(\.instanceType) == ["g6.4xlarge"])
    }

    @Test("a limit of processors bounds the GPUs, too")
    func processors() throws {
        let scan = try Fixture.scan([Fixture.nodePool("cpu", types: ["p5.48xlarge"], limits: ["cpu": 400])])
        #expect(scan.groups.first?.most?.gpus == 16)
    }

    @Test("no limit is not a limit of zero")
    func unlimited() throws {
        let scan = try Fixture.scan(Fixture.training + [Fixture.nodePool("open", types: ["g6.xlarge"])])
        #expect(scan.hourlyAtLimits == .atLeast("320"))
        #expect(scan.limitSentence == "NodePool open has no limit, so the cost can grow without bound.")
        let half = Fixture.nodePool("half", types: ["g6.xlarge", "inf2.xlarge"], limits: ["nvidia.com/gpu": 8])
        #expect(
            try Fixture.scan([half]).groups.first?.limit
                == .unlimited("nothing in its spec.limits applies to inf2.xlarge"))
    }

    @Test("a machine without a price makes the limit's cost a lower bound")
    func unpriced() throws {
        let pool = Fixture.nodePool("gpu", types: ["g6.xlarge", "g6e.xlarge"], limits: ["nvidia.com/gpu": 4])
        let scan = try Fixture.scan([pool])
        #expect(scan.hourlyAtLimits == .atLeast("4"))
        #expect(scan.problems.contains { $0.kind == .unknownPrice && $0.message.contains("g6e.xlarge") })
    }

    @Test("a NodePool that can start no accelerator is left out")
    func processorsOnly() throws {
        let scan = try Fixture.scan([Fixture.nodePool("web", types: ["m5.large"])])
        #expect(scan.groups.isEmpty && scan.problems.isEmpty)
    }

    @Test("a broken NodePool is named, and the others are whole")
    func broken() throws {
        let broken: JSONValue = ["kind": "NodePool", "metadata": ["name": "odd"], "spec": 7]
        let scan = try Fixture.scan(Fixture.training + [broken])
        #expect(scan.hourly == .exactly("160") && scan.hourlyAtLimits == .atLeast("320"))
        #expect(Fixture.lines(of: scan).contains { $0.hasPrefix("odd: the limit is unknown: it has no") })
    }

    @Test("a node group has the limit of its operator's object, and an unknown one without it")
    func nodeGroup() throws {
        let labels = ["eks.amazonaws.com/nodegroup": "infer", "eks.amazonaws.com/capacityType": "SPOT"]
        let node = Fixture.node("a", "g6.xlarge", labels: labels)
        let objects = try Fixture.yaml(
            """
            apiVersion: eks.services.k8s.aws/v1alpha1
            kind: Nodegroup
            metadata: {name: infer-object, namespace: ml}
            spec:
              name: infer
              instanceTypes: [g6.xlarge, g6.12xlarge]
              scalingConfig: {minSize: 0, desiredSize: 1, maxSize: 5}
            ---
            kind: GPUNodePool
            metadata: {name: infer, namespace: ml}
            status: {admitted: {provider: {nodeGroup: {kind: Nodegroup, name: infer-object}}}}
            """)
        let alone = try Fixture.scan([node])
        #expect(alone.groups.map(\.maker) == [.nodeGroup(.eks)] && alone.hourly == .exactly("0.25"))
        #expect(alone.limitSentence == "The cost at the limits is unknown.")
        let group = try #require(try Fixture.scan([node] + objects).groups.first)
        #expect(group.nodes == 1 && group.most?.gpus == 20 && group.most?.hourly == .exactly("30"))
        #expect(group.pool == ObjectKey(namespace: "ml", name: "infer"))
    }

    @Test("the object of another cluster's node group of the same name is not taken for this one's")
    func otherCluster() throws {
        let node = Fixture.node("a", "a2-highgpu-1g", labels: ["cloud.google.com/gke-nodepool": "gpu"])
        let object = try Fixture.yaml(
            """
            apiVersion: container.cnrm.cloud.google.com/v1beta1
            kind: ContainerNodePool
            metadata: {name: gpu, namespace: fleet}
            spec: {location: europe-west4-a, nodeCount: 3, nodeConfig: {machineType: a2-highgpu-1g}}
            """)
        let scan = try Fixture.scan([node] + object)
        #expect(scan.groups.map(\.nodes) == [1, 0] && scan.groups.map(\.most?.nodes) == [nil, 3])
        #expect(scan.problems.contains { $0.message.contains("none is in this cluster") })
    }

    private static let deployment = """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineDeployment
        metadata:
          name: gpu
          namespace: fleet
          annotations:
            interlock.dev/instance-type: p5.48xlarge
            cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "4"
        spec: {replicas: 1}
        status: {replicas: 1}
        ---
        kind: Machine
        metadata: {name: gpu-x, namespace: fleet, labels: {cluster.x-k8s.io/deployment-name: gpu}}
        spec: {providerID: "kwok://a"}
        """

    @Test("a MachineDeployment's machines count once, whether their nodes are here or in another cluster")
    func clusterAPI() throws {
        let objects = try Fixture.yaml(Self.deployment)
        let here = try Fixture.scan(objects + [Fixture.node("a", "p5.48xlarge")])
        let elsewhere = try Fixture.scan(objects)
        for scan in [here, elsewhere] {
            #expect(scan.groups.map(\.title) == ["MachineDeployment fleet/gpu"])
            #expect(scan.hourly == .exactly("80") && scan.hourlyAtLimits == .exactly("320"))
        }
        #expect(here.groups.first?.unrequested?.gpus == 8)
        #expect(elsewhere.groups.first?.unrequested == nil)
    }
}
