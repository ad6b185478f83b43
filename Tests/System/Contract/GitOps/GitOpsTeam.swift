import Controllers
import FoundationEssentials
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import Testing
import YAML

/// A team whose policy, prices, agent, pool and settings are files in a repository, which one tool syncs.
///
/// The tool writes pools and agents as a user with the role of editors. Alice approves with her SSH key alone.
final class GitOpsTeam {
    let fixture: ProviderFixture
    let syncer: Syncer
    let root = FileManager.default.temporaryDirectory.appending(path: "interlock-gitops-\(UUID().uuidString)").path
    private var applied: [ResourceReference] = []

    var sandbox: Sandbox { fixture.sandbox }
    var cluster: TestCluster { fixture.cluster }
    var tool: String { syncer.health == .flux ? "Flux" : "Argo CD" }

    private static let kinds = [PriceBook.kind, GuardPolicy.kind, AgentConfig.kind, GPUNodePool.kind, .configMap]

    private init(_ fixture: ProviderFixture, _ syncer: Syncer) { (self.fixture, self.syncer) = (fixture, syncer) }

    /// Runs `body` after the first sync, which has everything but a pool.
    static func open(_ syncer: Syncer, _ body: (GitOpsTeam) async throws -> Void) async throws {
        try await ProviderFixture.open(try ProviderDefinitions.karpenter(isStatic: true)) { fixture in
            let team = GitOpsTeam(fixture, syncer)
            defer { try? FileManager.default.removeItem(atPath: team.root) }
            var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true)
            configuration.policySettlingTime = .seconds(3_600)
            configuration.clusterName = "production"
            try await SimulatedKarpenter(fixture.cluster).serving {
                try await fixture.cluster.withController(configuration: configuration) {
                    try await team.firstSync()
                    try await body(team)
                }
            }
        }
    }

    private func firstSync() async throws {
        try FileManager.default.createDirectory(atPath: root + "/head", withIntermediateDirectories: true)
        let made = try await InterlockTestKit.Command.run(
            "/usr/bin/ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", root + "/key"], environment: [:], input: "")
        try #require(made.code == 0, "\(made.errors)")
        try await sandbox.bind("interlock-editor", toUser: "carol")
        try await eventually("the role of the tool to be in force") {
            try await sandbox.server.isAllowed(
                "carol", groups: [], "update", GPUNodePool.kind, namespace: sandbox.namespace)
        }
        // Tasks change the settings, so the admin opens the ConfigMaps of this namespace.
        try await sandbox.bind("interlock-delivery", toUser: ContractServer.controllerUser)
        try await eventually("the role of the controller to be in force") {
            try await sandbox.server.isAllowed(
                ContractServer.controllerUser, groups: [], "patch", .configMap, namespace: sandbox.namespace)
        }
        var book = PriceBook.make(sandbox.name("prices"), gpuClass: fixture.gpuClass)
        var facts = InstanceTypeFacts()
        (facts.name, facts.gpuClass, facts.gpus, facts.gpuName) = (fixture.instanceType, fixture.gpuClass, 8, "h100")
        book.spec.instanceTypes = [facts]
        try write("prices", book.json.merging(patch: ["status": .null]).yaml())
        try write(
            "policy",
            """
            apiVersion: interlock.dev/v1alpha1
            kind: GuardPolicy
            metadata: {name: \(sandbox.name("cap"))}
            spec:
              halt: false
              match: {namespaces: [\(sandbox.namespace)], kinds: [GPUNodePool, AgentConfig, ConfigMap]}
              bounds: {maxNodesPerPool: 6}
              rules:
                validations:
                - name: timeout-belongs-to-git
                  expression: "!plan.owners.exists(o, o.restores == 'OnSync' && '/data/timeout' in o.fields)"
              approvals:
              - {name: others, when: "false"}
              - name: growth
                when: plan.changes.exists(c, c.kind == 'GPUNodePool' && (c.operation == 'Delete' || cost.hourlyDelta > 0.0))
                separationOfDuties: false
                from: {signers: [{principal: alice, publicKey: "\(try String(contentsOfFile: root + "/key.pub", encoding: .utf8).dropLast())"}]}
            """)
        let agent = AgentConfig.make("assistant", in: sandbox.namespace) { $0.spec.users = ["agent-bot"] }
        try write("agent", agent.json.merging(patch: ["status": .null]).yaml())
        try write(
            "settings",
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: settings, namespace: \(sandbox.namespace)}
            data:
              rateLimit: "100"   # per second
              timeout: 30s
            """)
        try await sync()
        try await cluster.expectReason("Valid", of: PriceBook.self, book.key)
        // The embedded server has no RBAC, so the agent could write ConfigMaps unchecked, and is not Ready there.
        try await cluster.expect(AgentConfig.self, agent.key, to: "be released") {
            $0.status.rollout?.phase == .completed
        }
    }

    func poolManifest(named name: String = "pool") -> String {
        """
        apiVersion: interlock.dev/v1alpha1
        kind: GPUNodePool
        metadata:
          name: \(name)
          namespace: \(sandbox.namespace)
        spec:
          gpuClass: \(fixture.gpuClass)
          instanceType: \(fixture.instanceType)
          gpusPerNode: 8
          region: eu-west-1
          replicas: 2
          removal: {notice: 0s}
          provider:
            karpenter: {sizing: Static, nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: gpu}}
        """
    }

    // MARK: The repository

    func text(_ file: String) throws -> String {
        try String(contentsOfFile: "\(root)/head/\(file).yaml", encoding: .utf8)
    }
    func write(_ file: String, _ text: String) throws {
        try text.write(toFile: "\(root)/head/\(file).yaml", atomically: true, encoding: .utf8)
    }
    func remove(_ file: String) throws { try FileManager.default.removeItem(atPath: "\(root)/head/\(file).yaml") }

    func edit(_ file: String, _ old: String, to new: String) throws {
        try #require(try text(file).contains(old))
        try write(file, try text(file).replacing(old, with: new))
    }

    /// Merges the branch, and syncs it. Argo CD prunes first, and Flux last.
    ///
    /// - Parameter between: runs after the first of these two phases.
    func sync(between: () async throws -> Void = {}) async throws {
        try? FileManager.default.removeItem(atPath: root + "/main")
        try FileManager.default.copyItem(atPath: root + "/head", toPath: root + "/main")
        let manifests = try FileManager.default.contentsOfDirectory(atPath: root + "/main").flatMap {
            try ProjectFiles.documents(text: try text(String($0.dropLast(5))), $0)
        }
        let wanted = try Self.kinds.flatMap { kind in
            try manifests.filter { $0["kind"] == .string(kind.kind) }.map {
                (
                    reference: ResourceReference(kind: kind, key: try ObjectMeta(json: $0["metadata"] ?? [:]).key),
                    manifest: $0
                )
            }
        }
        let pruned = applied.filter { !wanted.map(\.reference).contains($0) }
        applied = wanted.map(\.reference)
        let prunesFirst = syncer.health == .argo
        for prunes in [prunesFirst, !prunesFirst] {
            for gone in pruned where prunes {
                try await client(for: gone.kind).delete(gone.kind, namespace: gone.key.namespace, name: gone.key.name)
            }
            for (reference, manifest) in wanted where !prunes {
                try await syncer.sync(
                    marked(manifest), as: reference.kind, reference.key, through: try client(for: reference.kind))
            }
            if prunes == prunesFirst { try await between() }
        }
    }

    private func client(for kind: ResourceKind) throws -> APIClient {
        [GPUNodePool.kind, AgentConfig.kind].contains(kind) ? try sandbox.server.person("carol") : sandbox.client
    }

    private func marked(_ manifest: JSONValue) -> JSONValue {
        let flux: JSONValue = [
            "labels": [
                "kustomize.toolkit.fluxcd.io/name": "gpus", "kustomize.toolkit.fluxcd.io/namespace": "flux-system",
            ]
        ]
        let argo: JSONValue = ["annotations": ["argocd.argoproj.io/tracking-id": "gpus:group/Kind:namespace/name"]]
        return manifest.merging(patch: ["metadata": syncer.health == .flux ? flux : argo])
    }

    // MARK: People and agents

    /// Without a user, the command has no cluster.
    @discardableResult
    func run(_ arguments: [String], as user: String? = nil, exitCode: Int32 = 0) async throws -> String {
        let program = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().appending(path: "interlock")
        let kubeconfig = try user.map {
            $0 == "admin" ? sandbox.server.kubeconfig : try sandbox.server.kubeconfig(of: $0)
        }
        let outcome = try await InterlockTestKit.Command.run(
            program.path, arguments + (kubeconfig.map { ["--kubeconfig", $0] } ?? []),
            environment: ["PATH": "/usr/bin:/bin"], input: "")
        try #require(outcome.code == exitCode, "\(arguments): \(outcome.output)\(outcome.errors)")
        return outcome.output
    }

    /// The review digest that CI prints for the branch.
    func check() async throws -> String {
        let report = try JSONValue(
            parsing: try await run(["check", root + "/head", "--base", root + "/main", "-o", "json"], exitCode: 2))
        return try #require(report["changes"]?[0]?["reviewDigest"]?.stringValue, "\(report)")
    }

    func sign(for clusters: String...) async throws {
        try await run(
            [
                "sign", root + "/head", "--base", root + "/main", "--sign-with", root + "/key", "--principal", "alice",
                "-m", "reviewed",
                "--digest", try await check(),
            ] + clusters.flatMap { ["--for-cluster", $0] })
    }

    func request(_ name: String, settings data: JSONObject) async throws -> ObjectKey {
        var change = TaskChange()
        change.name = "settings"
        change.target = ChangeTarget(apiVersion: "v1", kind: "ConfigMap", name: "settings")
        change.content = data
        return try await ControllerSandbox(sandbox: sandbox).submit([change], as: name)
    }

    /// The pool after the controller has seen its present spec.
    @discardableResult
    func pool(_ reason: String, named name: String = "pool") async throws -> GPUNodePool {
        let key = sandbox.key(name)
        let now = try #require(try await cluster.read(GPUNodePool.self, key)).metadata
        return try await cluster.expect(GPUNodePool.self, key, to: "be \(reason)") {
            $0.metadata.uid == now.uid && $0.status.observedGeneration == now.generation
                && $0.status.conditions[ConditionType.ready]?.reason == reason
        }
    }

    func nodes() async throws -> Set<String> {
        Set(try await sandbox.client.listAll(.nodeClaim).objects.compactMap(\.uid))
    }
}
