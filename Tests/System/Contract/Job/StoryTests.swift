import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("The files of examples/story")
    struct Story {
        @Test("each file reaches the state in its comment")
        func story() async throws {
            try await Sandbox.open { sandbox in
                let fixture = try await StoryFixture.prepare(sandbox)
                try await sandbox.cluster.withController { try await tell(fixture) }
                #expect(
                    fixture.applied == Set(try ProjectFiles.yamlFiles(in: "examples/story")),
                    "a file of examples/story is not told here")
            }
        }

        @Test("the story ends the same with the program as its controller, which verifies approvals")
        func storyWithProgram() async throws {
            try await Sandbox.open { sandbox in
                let fixture = try await StoryFixture.prepare(sandbox)
                try await sandbox.server.withControllerProgram { try await tell(fixture) }
            }
        }

        private func tell(_ fixture: StoryFixture) async throws {
            let cluster = fixture.sandbox.cluster
            try await fixture.apply("02-prices.yaml")
            let book = try await cluster.expectReason("Valid", of: PriceBook.self, fixture.clusterKey("on-demand-eu"))
            #expect(book.status.prices == 11)
            try await fixture.apply("03-policies.yaml")
            for policy in ["no-a100-in-nonprod", "gpu-guard"] {
                let policy = try await cluster.expectReason("Valid", of: GuardPolicy.self, fixture.clusterKey(policy))
                #expect(policy.status.matchedNamespaces == 1)
            }
            try await fixture.apply("04-agents.yaml")
            for namespace in [fixture.dev, fixture.prod] {
                let key = ObjectKey(namespace: namespace, name: "devops-assistant")
                let agent = try await cluster.expectReason("Delivered", of: AgentConfig.self, key)
                try await expectDelivery(of: agent, fixture)
            }
            try await fixture.apply("05-pool-l4-batch.yaml")
            let l4 = try await cluster.expectReason("Ready", of: GPUNodePool.self, fixture.l4)
            #expect(l4.status.readyReplicas == 2)
            #expect(l4.status.hourlyCost == Money(parsing: "1.6096"))
            try await poolWithApprovals(fixture)
            try await tasks(fixture)
        }

        private func poolWithApprovals(_ fixture: StoryFixture) async throws {
            let cluster = fixture.sandbox.cluster
            try await fixture.apply("06-pool-h100-inference.yaml")
            let waiting = try await cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, fixture.h100)
            #expect(waiting.status.admitted == nil)
            #expect(waiting.status.approvals?.needed.map(\.quorum) == [2])
            let digest = try #require(waiting.status.plan?.digest)
            try await fixture.approve(GPUNodePool.kind, fixture.h100, digest, by: ["alice", "bob"])
            let ready = try await cluster.expectReason("Ready", of: GPUNodePool.self, fixture.h100)
            #expect(ready.status.readyReplicas == 2)
            #expect(ready.status.hourlyCost == Money(parsing: "196.64"))
        }

        private func tasks(_ fixture: StoryFixture) async throws {
            let cluster = fixture.sandbox.cluster
            try await fixture.submit("07-task-small-change.yaml")
            let small = try await cluster.expectPhase(.succeeded, of: fixture.devKey("one-more-l4"))
            #expect(small.status.plan?.impact == .medium)
            #expect(small.status.plan?.cost?.hourlyAfter == Money(parsing: "2.4144"))
            try await cluster.expectApplied(3, to: fixture.l4)

            try await fixture.submit("08-task-a100-in-nonprod.yaml")
            let denied = try await cluster.expectPhase(.denied, of: fixture.devKey("a100-experiment"))
            #expect(denied.status.message?.contains(fixture.sandbox.name("no-a100-in-nonprod")) == true)
            #expect(denied.status.message?.contains("gpuClasses") == true)
            #expect(try await cluster.read(GPUNodePool.self, fixture.devKey("a100-experiment")) == nil)

            try await fixture.submit("09-task-triple-h100.yaml")
            let triple = fixture.prodKey("triple-h100")
            let waiting = try await cluster.expectPhase(.awaitingApproval, of: triple)
            #expect(waiting.status.plan?.impact == .high)
            #expect(waiting.status.plan?.cost?.hourlyBefore == Money(parsing: "196.64"))
            #expect(waiting.status.plan?.cost?.hourlyAfter == Money(parsing: "589.92"))
            #expect(waiting.status.plan?.cost?.hourlyDelta == Money(parsing: "393.28"))
            let digest = try #require(waiting.status.plan?.digest)
            try await fixture.approve(AgentTask.kind, triple, digest, by: ["alice"])
            try await cluster.expect(AgentTask.self, triple, to: "have one approval") {
                $0.status.approvals?.needed.first?.have == 1
            }
            try await cluster.expectApplied(2, to: fixture.h100)
            try await fixture.approve(AgentTask.kind, triple, digest, by: ["bob"])
            try await cluster.expectPhase(.succeeded, of: triple)
            try await cluster.expectApplied(6, to: fixture.h100)

            try await fixture.submit("10-task-over-budget.yaml")
            let over = try await cluster.expectPhase(.denied, of: fixture.prodKey("train-overnight"))
            #expect(over.status.message?.contains("budget.maxHourly") == true)
            #expect(try await cluster.read(GPUNodePool.self, fixture.prodKey("h100-training")) == nil)

            try await fixture.submit("12-task-two-more-l4.yaml")
            try await cluster.expectPhase(.succeeded, of: fixture.devKey("two-more-l4"))
            try await cluster.expectApplied(5, to: fixture.l4)

            try await fixture.submit("11-task-delete-pool.yaml")
            let retire = fixture.prodKey("retire-h100")
            let destructive = try await cluster.expectPhase(.awaitingApproval, of: retire)
            #expect(destructive.status.plan?.impact == .destructive)
            try await fixture.approve(
                AgentTask.kind, retire, try #require(destructive.status.plan?.digest), by: ["alice", "carol"])
            try await cluster.expectPhase(.succeeded, of: retire)
            #expect(try await cluster.read(GPUNodePool.self, fixture.h100) == nil)
        }

        private func expectDelivery(of agent: AgentConfig, _ fixture: StoryFixture) async throws {
            let namespace = agent.metadata.namespace
            let name = try #require(agent.status.revision)
            let revision = try await fixture.sandbox.client.get(.configMap, namespace: namespace, name: name)
            #expect(revision["immutable"] == true)
            let pointer = try await fixture.sandbox.client.get(
                .configMap, namespace: namespace, name: "\(agent.metadata.name)-agent")
            #expect(pointer[path: "data", "stable"]?.stringValue == name)
        }
    }
}

/// The examples with unique names for namespaces, policies, prices and hardware.
final class StoryFixture {
    let sandbox: Sandbox
    private(set) var applied: Set<String> = []

    private init(_ sandbox: Sandbox) {
        self.sandbox = sandbox
    }

    var dev: String { sandbox.name("checkout-dev") }
    var prod: String { sandbox.name("checkout-prod") }
    var l4: ObjectKey { devKey("l4-batch") }
    var h100: ObjectKey { prodKey("h100-inference") }
    func devKey(_ name: String) -> ObjectKey { ObjectKey(namespace: dev, name: name) }
    func prodKey(_ name: String) -> ObjectKey { ObjectKey(namespace: prod, name: name) }
    func clusterKey(_ name: String) -> ObjectKey { ObjectKey(name: sandbox.name(name)) }

    static func prepare(_ sandbox: Sandbox) async throws -> StoryFixture {
        let fixture = StoryFixture(sandbox)
        try await fixture.apply("01-namespaces.yaml")
        for namespace in [fixture.dev, fixture.prod] { try await sandbox.bindRoles(in: namespace) }
        return fixture
    }

    /// The text of a file with the unique names.
    static func text(_ file: String, in sandbox: Sandbox) throws -> String {
        var text = try ProjectFiles.text("examples/story/\(file)")
        let names = ["checkout-dev", "checkout-prod", "no-a100-in-nonprod", "gpu-guard", "on-demand-eu"]
        for name in names { text = text.replacing(name, with: sandbox.name(name)) }
        for value in ["env: nonprod", "env: prod"] {
            text = text.replacing(value + "\n", with: sandbox.name(value) + "\n")
        }
        for size in ["xlarge", "24xlarge", "48xlarge"] {
            text = text.replacing(".\(size)\n", with: ".\(sandbox.name(size))\n")
        }
        return text.replacing("nvidia-", with: "\(sandbox.suffix)-")
    }

    /// As an admin.
    func apply(_ file: String) async throws {
        for document in try documents(file) { try await sandbox.server.applyManifest(document) }
    }

    /// As the agent.
    func submit(_ file: String) async throws {
        for document in try documents(file) {
            _ = try await sandbox.server.person("agent-bot").create(
                AgentTask.kind, object: document, fieldValidation: .strict)
        }
    }

    func approve(_ kind: ResourceKind, _ key: ObjectKey, _ digest: String, by people: [String]) async throws {
        for person in people {
            try await ControllerSandbox(sandbox: sandbox).answer(by: person, digest: digest, on: kind, key)
        }
    }

    private func documents(_ file: String) throws -> [JSONValue] {
        applied.insert(file)
        return try ProjectFiles.documents(text: Self.text(file, in: sandbox), file)
    }
}
