import Gate
import InterlockAPI
import JSON
import Machines
import Testing
import YAML

@testable import InterlockScan

private typealias Fixture = StarterFixture

@Suite("init: adoption takes nothing away")
struct AdoptionTests {
    private static let azure: String = "{group: karpenter.azure.com, kind: AKSNodeClass, name: default}"

    private func template(_ requirement: String) throws -> NodePoolSpec {
        let nodeClass: String = requirement.hasPrefix("karpenter.azure.com") ? Self.azure : Fixture.aws
        return NodePoolSpec(nodePool: try Fixture.nodePool("any", [requirement], nodeClass: nodeClass))
    }

    private func types(_ requirement: String) throws -> [String] {
        try template(requirement).kinds().compactMap(\.instanceType)
    }

    private func report(_ starter: Starter) -> JSONValue {
        StarterReport(starter, in: StarterFolder("guard"), staleFiles: []).json
    }

    @Test(
        "these templates allow only accelerators",
        arguments: [
            "node.kubernetes.io/instance-type In g6f.large inf2.xlarge",
            "karpenter.k8s.aws/instance-family In g6f trn1",
            "karpenter.k8s.aws/instance-category In g p", "karpenter.k8s.aws/instance-gpu-count Lt 2",
            "karpenter.k8s.aws/instance-gpu-name Exists", "karpenter.azure.com/sku-family In N",
            "karpenter.azure.com/sku-gpu-count Gt 0",
        ])
    func onlyAccelerators(requirement: String) throws {
        #expect(try template(requirement).requiresAccelerators())
    }

    @Test(
        "these templates also allow other instance types",
        arguments: [
            "node.kubernetes.io/instance-type In g6f.large c7g.large", "karpenter.k8s.aws/instance-family In g6 r6i",
            "karpenter.k8s.aws/instance-category NotIn t", "karpenter.k8s.aws/instance-gpu-name NotIn t4",
            "karpenter.k8s.aws/instance-generation Gt 5", "karpenter.azure.com/sku-gpu-count Lt 2",
        ])
    func otherTypes(requirement: String) throws {
        #expect(try !template(requirement).requiresAccelerators())
    }

    @Test("a general NodePool that runs no GPU gets no pool, unless a limit or --size asks for GPUs")
    func general() throws {
        func group(limits: String) throws -> ScannedGroup {
            Fixture.group(try Fixture.nodePool("web", [Fixture.types("c6i.large g6.xlarge")], limits: limits))
        }
        let closed = try Fixture.starter(group(limits: "{cpu: 400, nvidia.com/gpu: 0}"))
        #expect(closed.isEmpty)
        #expect(closed.omissions.first?.reason.contains("--size web=GPUS") == true)
        #expect(try Fixture.starter(group(limits: "{cpu: 400}")).isEmpty)
        #expect(try Fixture.starter(group(limits: "{nvidia.com/gpu: 2}")).pools.count == 1)
        let sized = try Fixture.starter(group(limits: "{cpu: 400}")) { $0.sizes = ["web": 2] }
        #expect(sized.pools.count == 1)
    }

    @Test("a static NodePool that allows nodes without accelerators gets no pool")
    func staticGeneral() throws {
        let object = try Fixture.nodePool("fixed", [Fixture.types("c6i.large g6.xlarge")], replicas: 3)
        #expect(try Fixture.starter(Fixture.group(object, running: ["g6.xlarge": 1])).isEmpty)
    }

    @Test("the report has the limits before and after, and only a NodePool of accelerators gets one on nodes")
    func limits() throws {
        func pool(_ types: String) throws -> JSONValue? {
            let object = try Fixture.nodePool("gpu", [Fixture.types(types)], limits: "{cpu: 40, nvidia.com/gpu: 4}")
            let starter = try Fixture.starter(Fixture.group(object, running: ["g6.xlarge": 1]))
            return report(starter)["pools"]?.arrayValue?.first
        }
        let authored: JSONValue = ["cpu": 40, "nvidia.com/gpu": 4]
        let mixed = try #require(try pool("c6i.large g6.xlarge g6f.large"))
        #expect(mixed["limitsBefore"] == authored)
        #expect(mixed["limitsAfter"] == authored)
        let only = try #require(try pool("g6.xlarge g6f.large"))
        #expect(only[path: "limitsAfter", "nodes"]?.stringValue == "4")
    }

    @Test("the series and version of AKS select instance types")
    func series() throws {
        #expect(try types("karpenter.azure.com/sku-series In Das_v6 Fs_v2").isEmpty)
        let a100 = try types("karpenter.azure.com/sku-series In NCads_v4")
        #expect(a100.contains("standard_nc24ads_a100_v4") && !a100.contains("standard_nc40ads_h100_v5"))
        let first = try types("karpenter.azure.com/sku-version Lt 3")
        #expect(first.contains("standard_nc6") && first.contains("standard_nc6s_v2"))
        #expect(!first.contains("standard_nc6s_v3"))
        let object = try Fixture.nodePool("web", ["karpenter.azure.com/sku-series In Das_v6"], nodeClass: Self.azure)
        #expect(try ScanFixture.scan([object]).groups.isEmpty)
    }

    @Test("the memory of a GPU selects instance types on AWS")
    func gpuMemory() throws {
        let small = try types("karpenter.k8s.aws/instance-gpu-memory Lt 20000")
        #expect(small.contains("g4dn.xlarge") && small.contains("g6f.4xlarge"))
        #expect(!small.contains("g6.xlarge") && !small.contains("p6-b300.48xlarge"))
        #expect(try template("karpenter.k8s.aws/instance-gpu-memory Lt 20000").unevaluatedLabels.isEmpty)
    }

    @Test("scan and init name a requirement that they do not evaluate")
    func unevaluated() throws {
        let key = "karpenter.k8s.aws/instance-local-nvme"
        let object = try Fixture.nodePool(
            "gpu", [Fixture.types("g6.xlarge"), "\(key) Gt 100"], limits: "{nvidia.com/gpu: 2}")
        let problems: [String] = try ScanFixture.scan([object]).problems.map(\.message)
        #expect(problems.joined().contains(key))
        let starter = try Fixture.starter(Fixture.group(object))
        #expect(starter.pools.first?.pool.warnings.joined().contains(key) == true)
    }

    @Test("a type that the region's list lacks is part of the pool, at its highest price of any region")
    func upperBound() throws {
        let object = try Fixture.nodePool(
            "gpu", [Fixture.types("g6.xlarge g7e.2xlarge")], limits: "{nvidia.com/gpu: 4}")
        let starter = try Fixture.starter(Fixture.group(object, in: "us-west-2"))
        try Fixture.expectUsable(starter)
        let pool = try #require(starter.pools.first).pool
        #expect(pool.spec.instanceTypes == ["g6.xlarge", "g7e.2xlarge"])
        #expect(pool.spec.provider.nodePool?.notSold.isEmpty == true)
        #expect(pool.warnings.joined().contains("upper bound"))
        let price = starter.books.flatMap(\.spec.prices).first { $0.instanceType == "g7e.2xlarge" }
        #expect(price?.hourly == Money(parsing: "3.36312"))
    }

    @Test("a disruption budget of no nodes is a warning", arguments: [("0", true), ("0%", true), ("10%", false)])
    func disruptionBudget(nodes: String, warns: Bool) throws {
        var object = try Fixture.nodePool("gpu", [Fixture.types("g6.xlarge")], limits: "{nvidia.com/gpu: 2}")
        object["spec"]?["disruption"] = try Fixture.yaml("{budgets: [{nodes: '\(nodes)'}]}")
        let pool = try #require(try Fixture.starter(Fixture.group(object)).pools.first).pool
        #expect(pool.warnings.joined().contains("overrides its disruption budget") == warns)
        #expect(!pool.spec.waitsForPods)
    }

    @Test("every object is protected from pruning")
    func pruning() throws {
        let object = try Fixture.nodePool("gpu", [Fixture.types("g6.xlarge")], limits: "{nvidia.com/gpu: 2}")
        let files = try Fixture.starter(Fixture.group(object)).files.filter { $0.path.rawValue.first?.isNumber == true }
        #expect(files.count == 7)
        for file in files {
            for document in try YAMLParser.documents(in: file.text, source: "file") {
                let annotations = document.value[path: "metadata", "annotations"]
                #expect(annotations?["kustomize.toolkit.fluxcd.io/prune"]?.stringValue == "disabled")
                #expect(annotations?["argocd.argoproj.io/sync-options"]?.stringValue == "Prune=confirm,Delete=confirm")
            }
        }
    }
}
