import FoundationEssentials
import InterlockAPI
import JSON
import KubeCore
import Testing
import YAML

@testable import InterlockClient
@testable import InterlockScan

private typealias Fixture = StarterFixture

@Suite("init: groups and files")
struct StarterFilesTests {
    private func gpu(_ name: String = "gpu") throws -> ScannedGroup {
        let object = try Fixture.nodePool(name, [Fixture.types("g5.xlarge g5.12xlarge")], limits: "{nvidia.com/gpu: 8}")
        return Fixture.group(object, running: ["g5.xlarge": 2])
    }

    private func objects(of starter: Starter) throws -> [JSONValue] {
        try starter.files.filter { $0.path.rawValue.first?.isNumber == true }
            .flatMap { try YAMLParser.documents(in: $0.text, source: "file").map(\.value) }
    }

    @Test("only the policy in Audit has a retention, so applying the files deletes no task")
    func retention() throws {
        let specs: [JSONValue] = try objects(of: Fixture.starter(gpu())).compactMap { $0["spec"] }
        let retaining: [JSONValue] = specs.filter { $0["retention"] != nil }
        #expect(retaining.map { $0["enforcement"]?.stringValue } == ["Audit"])
        #expect(retaining.first?[path: "retention", "endedTasks"] == "720h")
    }

    @Test("a node group and a MachineDeployment get pools in their own namespaces")
    func sized() throws {
        let group = try Fixture.yaml(
            """
            {apiVersion: containerservice.azure.com/v1api20240901, kind: ManagedClustersAgentPool,
             metadata: {name: t4, namespace: azure},
             spec: {vmSize: Standard_NC4as_T4_v3, enableAutoScaling: true, minCount: 1, maxCount: 5}}
            """)
        let deployment = try Fixture.yaml("{metadata: {name: workers, namespace: east}, spec: {replicas: 2}}")
        let starter = try Fixture.starter(
            Fixture.group(group, .nodeGroup(.aks), in: "eastus"),
            Fixture.group(deployment, .machineDeployment, running: ["g5.xlarge": 2]))
        try Fixture.expectUsable(starter)
        #expect(
            starter.pools.map { "\($0.key) \($0.spec.floor)-\($0.spec.desiredReplicas)" } == [
                "azure/t4 1-5", "east/workers 0-2",
            ])
        #expect(starter.pools[1].pool.warnings.joined().contains("interlock.dev/instance-type: g5.xlarge"))
        let kinds = try objects(of: starter).compactMap { $0["kind"]?.stringValue }
        #expect(!kinds.contains("ClusterRole") && !kinds.contains("Namespace"))
    }

    @Test("groups that nothing can govern are named, governed ones are skipped, and the rest gets its files")
    func omissions() throws {
        var governed = try gpu("old")
        governed.pool = ObjectKey(namespace: "ml", name: "old")
        let starter = try Fixture.starter(
            ScannedGroup(maker: .nodeGroup(.eks), name: "managed"), ScannedGroup(maker: .none, name: "g5.xlarge"),
            governed, gpu())
        #expect(starter.pools.map(\.key.name) == ["gpu"])
        #expect(starter.omissions.map(\.group.name) == ["g5.xlarge", "managed"])
        #expect(starter.omissions[1].reason.contains("AWS Controllers for Kubernetes"))
    }

    @Test(
        "only the pools as they were scanned need no second person",
        arguments: [
            ("initialReplicas: 8", "initialReplicas: 9"), ("initialReplicas: 8", "initialReplicas: 8\n  floor: 8"),
            ("initialReplicas: 8", "initialReplicas: 8\n  replicas: 16"), ("\n  name: gpu\n", "\n  name: other\n"),
            ("      name: gpu\n", "      name: other\n"),
        ])
    func waiver(from: String, to: String) throws {
        let verdicts = try Fixture.decisions(on: try Fixture.starter(gpu())) { $0.replacing(from, with: to) }
        #expect(try #require(verdicts.map(\.decision).max()) >= .requireApproval)
    }

    @Test("many pools get several waivers, and names that differ only in dots get different pools")
    func many() throws {
        let groups = try (1...13).flatMap { [try gpu("team.\($0)"), try gpu("team-\($0)")] }
        let starter = try Starter(
            Fixture.scan(groups), in: StarterCluster(), settings: StarterSettings(namespace: "ml"))
        try Fixture.expectUsable(starter)
        #expect(Set(starter.pools.map(\.key)).count == 26)
    }

    @Test("a name cannot add a line to a file, or a condition to the waiver")
    func hostileNames() throws {
        let name = "../x\"||true||\"\n---\nkind: Secret\u{2028}a: b\u{85}#"
        let starter = try Fixture.starter(gpu(name)) { $0.approverUsers = [name] }
        let plain = try Fixture.starter(gpu())
        #expect(try objects(of: starter).map { $0["kind"] } == objects(of: plain).map { $0["kind"] })
        #expect(starter.files.map(\.path) == plain.files.map(\.path))
        let pool = try #require(try objects(of: starter).last)
        #expect(pool[path: "spec", "provider", "nodePool", "name"]?.stringValue == name)
        #expect(pool.objectValue?.keys == ["apiVersion", "kind", "metadata", "spec"])
    }

    @Test("the order of the groups changes no byte, and a second run replaces nothing without the flag")
    func writing() throws {
        let starter = try Fixture.starter(gpu("a"), gpu("b"))
        #expect(try Fixture.starter(gpu("b"), gpu("a")).files == starter.files)
        try Fixture.withFolder { path in
            let folder = StarterFolder(path)
            for _ in 1...2 { #expect(try folder.write(starter, replacing: false) == []) }
            try UserFile.write(Array("mine".utf8), to: folder.place(of: .pools))
            try FileManager.default.removeItem(atPath: folder.place(of: .prices))
            #expect(throws: ClientError.self) { try folder.write(starter, replacing: false) }
            #expect(try UserFile.text(of: folder.place(of: .pools)) == "mine")
            #expect(!FileManager.default.fileExists(atPath: folder.place(of: .prices)))
            _ = try folder.write(starter, replacing: true)
            #expect(try UserFile.text(of: folder.place(of: .pools)) != "mine")
        }
    }

    @Test("the files replace no policy and no agent of the cluster")
    func existing() throws {
        var scan = try Fixture.scan([gpu()])
        scan.policies = [GuardPolicy(metadata: ObjectMeta(name: "starter"), spec: GuardPolicySpec())]
        #expect(throws: ClientError.self) {
            try Starter(scan, in: StarterCluster(), settings: StarterSettings(namespace: "ml"))
        }
        var cluster = StarterCluster()
        (cluster.agents, cluster.hasNamespace) = ([ObjectKey(namespace: "ml", name: "assistant")], true)
        let paths = try Fixture.starter(gpu(), in: cluster).files.map(\.path)
        #expect(!paths.contains(.agent) && !paths.contains(.namespace))
    }

    @Test("a service account that is in no group of agents gets the command that makes it one")
    func serviceAccount() throws {
        let starter = try Fixture.starter(gpu()) { $0.agentUsers = ["system:serviceaccount:agents:bot"] }
        let report = StarterReport(starter, in: StarterFolder("my files"), staleFiles: []).json
        let next = report["next"]?.arrayValue?.compactMap(\.stringValue) ?? []
        #expect(
            next.first?.hasSuffix("install --apply --agent-group ai-agents --agent-group system:serviceaccounts:agents")
                == true)
        #expect(next.contains("kubectl apply -k 'my files'"))
    }
}
