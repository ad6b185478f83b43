import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Seeds
import Synchronization
import Testing

@testable import Controllers

@Suite("Work under a grant", .timeLimit(.minutes(15)))
struct GrantTests {
    private typealias Stage = WriteStage
    private static let terms = Grant(lasting: .hours(1), gpus: 4, budget: Money(millionths: 300_000_000))

    @Test("the GPUs of a grant are a ceiling, and a deleted workload frees its share")
    func ceiling() async throws {
        try await Stage.run(policy: Stage.asksAlways) { stage in
            try await stage.grant(Self.terms)
            let first = try await stage.create(Stage.work(Stage.job, "one", gpus: 3), Stage.job)
            #expect(first.refusal == nil && first.warnings.contains { $0.contains("of 300.00 USD") })
            let refusal = try await stage.create(Stage.work(Stage.job, "two", gpus: 2), Stage.job).refusal
            #expect(refusal?.message.contains("would have 5 GPUs") == true)
            #expect(try await stage.delete("one", Stage.job))
            #expect(try await stage.create(Stage.work(Stage.job, "two", gpus: 2), Stage.job).refusal == nil)
            #expect(try await stage.tasks().count == 1)
        }
    }

    @Test("a grant that is approved again after its end owns its Jobs, except one that a person has resumed")
    func extended() async throws {
        try await Stage.run(policy: Stage.asksAlways) { stage in
            let task = try await stage.grant(Self.terms)
            for name in ["mine", "taken"] { try await stage.create(Stage.work(Stage.job, name), Stage.job) }
            try await stage.pass(minutes: 70)
            try await stage.expectSpec(of: "mine", Stage.job, "suspend", true)
            try await stage.pass(minutes: 2, step: 1)
            try await stage.cluster.expectPhase(.succeeded, of: task)
            try await stage.editWithKubectl(["suspend": false], of: "taken", Stage.job)
            try await stage.edit(["spec": ["justification": "more time"]], of: task.name, AgentTask.kind)
            let again = try await stage.cluster.expectPhase(.awaitingApproval, of: task)
            try await stage.scenario.approve(task, by: "bob", digest: try #require(again.status.plan?.digest))
            try await stage.cluster.expectPhase(.applying, of: task)
            #expect(try await stage.write(["spec": ["suspend": false]], to: "mine", Stage.job))
            #expect(try await !stage.delete("taken", Stage.job))
        }
    }

    @Test("an approver turns a waiting request into a grant, which then covers other names")
    func fromApprover() async throws {
        try await Stage.run(policy: Stage.asksAlways) { stage in
            #expect(try await stage.request(creating: Stage.work(Stage.job, "trial-1"), Stage.job).refusal != nil)
            try await stage.state("[for=1h gpus=2 budget=50]", on: try await stage.waitingTask())
            #expect(try await stage.create(Stage.work(Stage.job, "trial-2"), Stage.job).refusal == nil)
            #expect(try await !stage.write(Stage.replicas(3)))
        }
    }

    @Test("an admitted grant reserves its money, so that a second one does not fit the budget")
    func reserved() async throws {
        let budget = try Budget(json: ["currency": "USD", "maxHourly": "200"])
        let policy: @Sendable (inout GuardPolicySpec) -> Void = { spec in
            Stage.asksAlways(&spec)
            spec.match.kinds.removeAll { $0 == .gpuNodePool }
            spec.budget = budget
        }
        try await Stage.run(policy: policy) { stage in
            let terms = Grant(lasting: .hours(1), gpus: 12, budget: Self.terms.budget)
            try await stage.grant(terms)
            let task = try await stage.scenario.submit([], as: "second") { $0.spec.grant = terms }
            let denied = try await stage.cluster.expectPhase(.denied, of: task)
            #expect(denied.status.message?.contains("200") == true)
        }
    }

    @Test("a rule with maxGrant cannot be met by a longer grant")
    func longest() async throws {
        let policy: @Sendable (inout GuardPolicySpec) -> Void = { spec in
            Stage.asksAlways(&spec)
            spec.approvals[0].maxGrant = .minutes(30)
        }
        try await Stage.run(policy: policy) { stage in
            let task = try await stage.scenario.submit([], as: "long") { $0.spec.grant = Self.terms }
            #expect(try await stage.cluster.expectPhase(.denied, of: task).status.message?.contains("30m") == true)
        }
    }

    @Test("after a revocation, GPUs need a person until the time is over, even without the grant's task")
    func revoked() async throws {
        let policy: @Sendable (inout GuardPolicySpec) -> Void = {
            $0.approvals = [.make(quorum: 1, when: "object.kind == 'Grant'")]
        }
        try await Stage.run(policy: policy) { stage in
            try await stage.scenario.delete(AgentTask.self, try await stage.grant(Self.terms))
            let refusal = try await stage.attempt(Stage.replicas(3)).answer.refusal
            #expect(refusal?.message.contains("grant sweep") == true)
            try await stage.pass(minutes: 65)
            #expect(try await stage.write(Stage.replicas(3)))
        }
    }

    @Test("work goes to the grant whose time and money last longest")
    func severalGrants() async throws {
        try await Stage.run(policy: Stage.asksAlways) { stage in
            for (name, hours, budget) in [("short", 1, 300), ("long", 12, 300), ("poor", 24, 5)] {
                try await stage.grant(
                    Grant(lasting: .hours(Int64(hours)), gpus: 4, budget: Money(Int64(budget))), as: name)
            }
            let answer = try await stage.create(Stage.work(Stage.job, "one"), Stage.job)
            #expect(answer.warnings.contains { $0.contains("under grant long") })
        }
    }

    /// Pods that reach beyond the Baseline level, or use access that the grant does not list.
    private static let harmful: [(pod: JSONValue, container: JSONValue)] = [
        (["hostNetwork": true], [:]), (["hostPID": true], [:]), (["serviceAccountName": "admin"], [:]),
        (["nodeName": "master"], [:]),
        (["volumes": [["name": "v", "hostPath": ["path": "/"]]]], [:]),
        (["volumes": [["name": "v", "secret": ["secretName": "database"]]]], [:]),
        (["volumes": [["name": "v", "persistentVolumeClaim": ["claimName": "data"]]]], [:]),
        (["volumes": [["name": "v", "projected": ["sources": [["secret": ["name": "database"]]]]]]], [:]),
        (["priorityClassName": "system-node-critical"], [:]), ([:], ["securityContext": ["privileged": true]]),
        ([:], ["securityContext": ["capabilities": ["add": ["SYS_ADMIN"]]]]),
        ([:], ["envFrom": [["secretRef": ["name": "database"]]]]),
        ([:], ["env": [["name": "KEY", "valueFrom": ["secretKeyRef": ["name": "database", "key": "k"]]]]]),
        ([:], ["ports": [["containerPort": 80, "hostPort": 80]]]),
    ]

    private static let harmless: [(pod: JSONValue, container: JSONValue)] = [
        ([:], [:]), ([:], ["command": ["python", "train.py"]]), ([:], ["env": [["name": "RATE", "value": "0.1"]]]),
        ([:], ["envFrom": [["secretRef": ["name": "listed"]]]]), (["volumes": [["name": "v", "emptyDir": [:]]]], [:]),
    ]

    @Test(
        "nothing that is done under a grant touches another's object, gains access, or outlives the grant",
        arguments: (0..<4).map { _ in SeededGenerator().seed })
    func property(seed: UInt64) async throws {
        try await Stage.run(policy: Stage.asksAlways) { stage in
            var random = SeededGenerator(seed: seed)
            var terms = Self.terms
            (terms.secrets, terms.gpus) = (["listed"], 64)
            let task = try await stage.grant(terms)
            let foreign = try await stage.spec(of: "chat")
            var own: [(name: String, kind: ResourceKind)] = []
            for number in 0..<24 {
                let kind = try #require([Stage.job, Stage.deployment, .pod].randomElement(using: &random))
                let bad = try #require(Self.harmful.randomElement(using: &random))
                let good = try #require(Self.harmless.randomElement(using: &random))
                let name = "run-\(number)"
                let mine = own.filter { $0.kind == Stage.deployment }.randomElement(using: &random)?.name
                switch (number == 0 ? 0 : Int.random(in: 0..<7, using: &random), mine) {
                case (2, _):
                    let answer = try await stage.create(
                        Stage.work(kind, name, pod: bad.pod, container: bad.container), kind)
                    #expect(answer.refusal != nil, "\(bad)")
                case (3, let mine?):
                    let spec = Stage.work(Stage.deployment, mine, pod: bad.pod, container: bad.container)["spec"] ?? [:]
                    #expect(try await !stage.write(["spec": spec], to: mine), "\(bad)")
                    #expect(
                        try await !stage.write(
                            ["metadata": ["annotations": .object([InterlockKey.keep: "true"])]], to: mine))
                case (4, let mine?):
                    #expect(try await stage.write(Stage.replicas(Int.random(in: 0...2, using: &random)), to: mine))
                case (5, _):
                    #expect(try await !stage.write(Stage.replicas(Int.random(in: 3...5, using: &random))))
                    #expect(try await !stage.delete("chat", Stage.deployment))
                case (6, _) where own.count > 1:
                    let gone = own.remove(at: Int.random(in: own.indices, using: &random))
                    #expect(try await stage.delete(gone.name, gone.kind))
                default:
                    let answer = try await stage.create(
                        Stage.work(kind, name, pod: good.pod, container: good.container), kind)
                    #expect(answer.refusal?.message == nil)
                    own.append((name, kind))
                }
            }
            if Bool.random(using: &random) {
                try await stage.edit(["spec": ["suspend": true]], of: task.name, AgentTask.kind)
                try await stage.pass(minutes: 2, step: 1)
            } else {
                try await stage.pass(minutes: 65)
            }
            for (name, kind) in own {
                _ = try await stage.cluster.expectObject(kind, stage.key(name), to: "be stopped") { object in
                    object == nil || object?[path: "spec", "suspend"] == true || object?[path: "spec", "replicas"] == 0
                }
            }
            #expect(try await stage.create(Stage.work(Stage.job, "late"), Stage.job).refusal != nil)
            #expect(try await stage.spec(of: "chat") == foreign)
        }
    }

    @Test("a workload keeps its default GPUs and its end while LimitRanges are forbidden")
    func forbiddenDefaults() async throws {
        try await LeaseScenario.withCluster { leases in
            let range = ContainerDefaults.source.inVersion1
            let isForbidden = Mutex(false)
            let access = FaultyAccess(leases.cluster.controller.access) { _, call in
                guard case .list(range) = call, isForbidden.withLock({ $0 }) else { return }
                throw Status(code: 403, reason: "Forbidden", message: "cannot list limitranges")
            }
            try await Stage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy(Stage.asksAlways)
                let defaults: JSONValue = [
                    "apiVersion": "v1", "kind": "LimitRange", "metadata": ["name": "gpus"],
                    "spec": ["limits": [["type": "Container", "default": ["nvidia.com/gpu": "3"]]]],
                ]
                _ = try await stage.cluster.access.create(range, in: stage.namespace, defaults)
                try await stage.grant(Self.terms)
                try await stage.create(
                    Stage.work(Stage.deployment, "one", container: ["resources": .null]), Stage.deployment)
                isForbidden.withLock { $0 = true }
                try await stage.pass(minutes: 5, step: 1)
                #expect(stage.controller.cluster.workloadLeases.map { $0.size?.gpus } == [3])
                try await stage.pass(minutes: 70)
                try await stage.expectSpec(of: "one", Stage.deployment, "replicas", 0)
            }
        }
    }
}
