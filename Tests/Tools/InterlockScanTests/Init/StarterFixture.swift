import Controllers
import FoundationEssentials
import Gate
import InterlockAPI
import JSON
import KubeCore
import Machines
import Planning
import Testing
import YAML

@testable import InterlockCheck
@testable import InterlockClient
@testable import InterlockScan

/// Groups as a scan finds them, and what the gate says about the files for them.
enum StarterFixture {
    static let now = Timestamp(seconds: 1_767_268_800)
    static let aws = "{group: karpenter.k8s.aws, kind: EC2NodeClass, name: default}"

    static func yaml(_ text: String) throws -> JSONValue {
        try #require(try YAMLParser.documents(in: text, source: "test").first).value
    }

    /// - Parameter requirements: each as `key operator value…`.
    static func nodePool(
        _ name: String, _ requirements: [String], limits: String? = nil, nodeClass: String = aws, replicas: Int? = nil
    ) throws -> JSONValue {
        let list = requirements.map { text -> JSONValue in
            let words = text.split(separator: " ").map(String.init)
            return ["key": .string(words[0]), "operator": .string(words[1]), "values": Array(words.dropFirst(2)).json]
        }
        var spec: JSONValue = [
            "template": ["spec": ["nodeClassRef": try yaml(nodeClass), "requirements": .array(list)]]
        ]
        spec["limits"] = try limits.map(yaml)
        spec["replicas"] = replicas?.json
        return ["apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": ["name": .string(name)], "spec": spec]
    }

    static func types(_ names: String) -> String { "node.kubernetes.io/instance-type In \(names)" }

    static func group(
        _ object: JSONValue, _ maker: GroupMaker = .nodePool, in region: String? = "us-east-1",
        running: [String: Int] = [:]
    ) -> ScannedGroup {
        var group = ScannedGroup(maker: maker, name: object[path: "metadata", "name"]?.stringValue ?? "")
        (group.object, group.region) = (object, region)
        group.machines = running.sorted { $0.key < $1.key }.map { type, nodes in
            var machines = ScannedMachines()
            (machines.nodes, machines.instanceType, machines.region) = (nodes, type, region)
            (machines.gpuClass, machines.gpusPerNode) = (MachineType(type)?.gpuClass, MachineType(type)?.gpus)
            return machines
        }
        return group
    }

    /// - Parameter book: the `spec` of the cluster's PriceBook.
    static func scan(_ groups: [ScannedGroup], book: String? = nil) throws -> ClusterScan {
        let books = try book.map {
            [PriceBook(metadata: ObjectMeta(name: "ours"), spec: try PriceBookSpec(json: yaml($0)))]
        }
        let prices = ScanPrices(origin: books == nil ? .builtIn : .cluster, books: books ?? [], at: now)
        var scan = ClusterScan(server: "test", time: now, prices: prices)
        scan.groups = groups
        return scan
    }

    static func starter(
        _ groups: ScannedGroup..., book: String? = nil, in cluster: StarterCluster = StarterCluster(),
        _ change: (inout StarterSettings) -> Void = { _ in }
    ) throws -> Starter {
        var settings = StarterSettings(namespace: "ml")
        change(&settings)
        return try Starter(scan(groups, book: book), in: cluster, settings: settings)
    }

    static func withFolder<Result>(_ body: (String) throws -> Result) throws -> Result {
        let folder = FileManager.default.temporaryDirectory.path + "/init-" + UUID().uuidString
        defer { try? FileManager.default.removeItem(atPath: folder) }
        return try body(folder)
    }

    /// The decisions on the agent and the pools, in a cluster that has the other files.
    ///
    /// - Parameter edit: changes the text of the pools.
    static func decisions(on starter: Starter, edit: (String) -> String = { $0 }) throws -> [VerdictStatus] {
        let texts = starter.files.filter { ![.kustomization, .tests].contains($0.path) }.map {
            SourceText(name: $0.path.rawValue, bytes: Array(($0.path == .pools ? edit($0.text) : $0.text).utf8))
        }
        var set = ManifestSet(defaultNamespace: "default")
        set.add(texts, for: .subjects)
        try #require(set.findings.filter { $0.level == .invalid }.map(\.message) == [])
        var settings = CheckSettings(now: now)
        settings.requester = "admin"
        var judge = CheckJudge(set, live: LiveSide(snapshot: .init()), settings: settings)
        return judge.judgeAll().map(\.verdict)
    }

    /// Expects that the gate admits all objects without an approval, and that the policy's tests pass.
    static func expectUsable(_ starter: Starter, sourceLocation: SourceLocation = #_sourceLocation) throws {
        try #require(starter.omissions.map(\.reason) == [], sourceLocation: sourceLocation)
        let verdicts = try decisions(on: starter)
        #expect(verdicts.count == starter.pools.count + starter.agentNamespaces.count, sourceLocation: sourceLocation)
        #expect(verdicts.flatMap(\.rules).map(\.message) == [], sourceLocation: sourceLocation)
        try withFolder { folder in
            _ = try StarterFolder(folder).write(starter, replacing: false)
            let files = try InputFiles.texts(of: [folder], for: .policyTests).map { try PolicyTestFile($0) }
            let outcomes = try files.flatMap { try PolicyTestRun($0).outcomes() }
            #expect(outcomes.count >= 2, sourceLocation: sourceLocation)
            #expect(outcomes.flatMap(\.failures) == [], sourceLocation: sourceLocation)
        }
    }
}
