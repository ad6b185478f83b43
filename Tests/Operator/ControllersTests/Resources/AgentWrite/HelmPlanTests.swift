import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Planning
import Testing
import Text

@testable import Controllers

@Suite("A Helm command is judged by its release record", .timeLimit(.minutes(10)))
struct HelmPlanTests {
    private static let settings: JSONValue = [
        "apiVersion": "v1", "kind": "ConfigMap",
        "metadata": ["name": "news", "namespace": .string(Scenario.namespace)], "data": ["a": "b"],
    ]

    static func record(_ status: String, _ objects: [JSONValue], release: String? = nil) -> JSONValue {
        let content: JSONValue = [
            "name": "news", "version": 1, "manifest": .string(objects.map { "---\n\($0.text())\n" }.joined()),
        ]
        return [
            "apiVersion": "v1", "kind": "Secret", "type": "helm.sh/release.v1",
            "metadata": [
                "name": "sh.helm.release.v1.news.v1", "namespace": .string(Scenario.namespace),
                "labels": ["status": .string(status)],
            ],
            "data": ["release": .string(release ?? Base64.encode(Base64.encode(content.text().utf8).utf8))],
        ]
    }

    private static func send(_ operation: String, _ parts: JSONValue, on stage: WriteStage) async throws -> WriteAnswer
    {
        try await stage.ask(operation, about: "sh.helm.release.v1.news.v1", .secret, parts)
    }

    @Test("an install stops at its record with one request for all objects, and starts after one approval")
    func install() async throws {
        try await WriteStage.run(policy: WriteStage.asksAlways) { stage in
            let record = Self.record("pending-install", [Self.settings, WriteStage.workload("news", replicas: 1)])
            for _ in 0..<2 {
                #expect(try await Self.send("CREATE", ["object": record], on: stage).refusal?.code == 403)
            }
            let task = try await stage.approve()
            #expect(task.spec.writes.map(\.target.kind.name) == ["ConfigMap", "Deployment"])
            #expect(try await Self.send("CREATE", ["object": record], on: stage).refusal == nil)
            #expect(try await stage.create(Self.settings, .configMap).refusal == nil)
        }
    }

    @Test("hooks with the same generateName are each planned, under the name that their creation will have")
    func generatedHook() throws {
        let hook: JSONValue = [
            "apiVersion": "batch/v1", "kind": "Job",
            "metadata": ["generateName": "migrate-", "annotations": ["helm.sh/hook": "pre-upgrade"]],
        ]
        let hooks = [hook, hook.merging(patch: ["spec": ["parallelism": 2]])].map { HelmDocument(text: $0.text()) }
        let steps = try HelmStep.all(from: [], to: [], failed: nil, hooks: hooks)
        let created = hook.merging(patch: ["metadata": ["name": "migrate-x7k2p"]])
        let target = ObjectWrite(from: nil, to: created).target
        #expect(steps.map { ChangeTarget(ofManifest: $0.manifest) } == [target, target])
    }

    @Test(
        "a repeated request joins the first one, even if that got its plan after it was looked for",
        arguments: [false, true])
    func plannedMeanwhile(hasHiddenValues: Bool) async throws {
        try await WriteStage.run(policy: WriteStage.asksAlways) { stage in
            let old = try #require(try await stage.cluster.access.get(stage.reference("chat")))
            let (operation, name, kind) =
                hasHiddenValues ? ("CREATE", "news", .configMap) : ("UPDATE", "chat", WriteStage.deployment)
            let parts: JSONValue =
                hasHiddenValues
                ? ["object": Self.settings] : ["oldObject": old, "object": old.merging(patch: WriteStage.replicas(3))]
            _ = try await stage.ask(operation, about: name, kind, parts)
            let task = try await stage.waitingTask()
            try await ControllerCaches.catchUp()
            let judge = stage.controller.writes.judge(through: nil)
            let review = try stage.review(operation, about: name, kind, parts)
            let write = AgentWrite(
                review, try await review.write(through: judge.context.client), in: judge.context.cluster,
                at: judge.context.now())
            #expect(
                try await judge.askForApproval(of: write, WriteVerdict(.approvalNeeded), existing: nil).task
                    == task.key.name)
        }
    }

    @Test("a refused uninstall deletes nothing and keeps the record, although Helm goes on")
    func uninstall() async throws {
        let destructive: @Sendable (inout GuardPolicySpec) -> Void = {
            $0.approvals = [.make(quorum: 1, when: "plan.impact == 'Destructive'")]
        }
        try await WriteStage.run(policy: destructive) { stage in
            _ = try await stage.cluster.access.apply(
                stage.reference("news", .configMap), Self.settings, as: "helm", mode: ApplyMode())
            let objects = [Self.settings, WriteStage.workload("chat", replicas: 2)]
            let deployed = Self.record("deployed", objects)
            let answer = try await Self.send(
                "UPDATE", ["oldObject": deployed, "object": Self.record("uninstalling", objects)], on: stage)
            #expect(answer.refusal != nil && !answer.warnings.isEmpty)
            #expect(try await !stage.delete("news", .configMap))
            #expect(try await !stage.delete("chat", WriteStage.deployment))
            #expect(try await Self.send("DELETE", ["oldObject": deployed], on: stage).refusal != nil)
            #expect(try await stage.waitingTask().spec.writes.count == 2)
            let key = ObjectKey(namespace: Scenario.namespace, name: VerdictRecord.name)
            try await stage.cluster.expect(VerdictRecord.self, key, to: "count the command as a deletion") {
                $0.status.groups.contains { $0.changes.count == 2 && $0.operation == "Delete" }
            }
        }
    }

    @Test(
        "of 500 objects, only the changed one is planned, also if the version of the chart changes", arguments: [1, 2])
    func largeRelease(version: Int) throws {
        func manifest(_ version: Int, last: String) throws -> [HelmDocument] {
            try HelmDocument.all(
                in: (1...500).map {
                    "---\nkind: ConfigMap\nmetadata: {name: c\($0), labels: {helm.sh/chart: v\(version)}}\ndata: {a: x, a: \($0 == 500 ? last : "b")}\n"
                }.joined())
        }
        let steps = try HelmStep.all(
            from: manifest(1, last: "b"), to: manifest(version, last: "c"), failed: nil, hooks: [])
        #expect(steps.map { $0.manifest["data"] } == [["a": "c"]])
    }

    @Test("a record with too many values is not parsed, and the answer says so")
    func manyValues() async throws {
        try await WriteStage.run(policy: WriteStage.asksAlways) { stage in
            let record = Self.record(
                "pending-install", [.array(Array(repeating: 0, count: HelmParser.maximumValues + 1))])
            let answer = try await Self.send("CREATE", ["object": record], on: stage)
            #expect(answer.refusal == nil && answer.warnings.contains { $0.contains("values would have to be read") })
        }
    }

    @Test("JSON inside a string is one value")
    func dashboards() throws {
        let text =
            "kind: ConfigMap\nmetadata: {name: a}\ndata:\n  a.json: |\n"
            + String(repeating: "    {\"a\": [1]},\n", count: 20_000)
        var parser = HelmParser()
        #expect(try parser.objects(in: Array(repeating: HelmDocument(text: text), count: 4)).count == 4)
    }

    @Test("if the API server refuses a read of the history, the objects are judged one at a time")
    func refusedRead() async throws {
        try await LeaseScenario.withCluster { leases in
            let access = FaultyAccess(leases.cluster.controller.access) { _, call in
                guard call.key.name == "sh.helm.release.v1.news.v1" else { return }
                throw Status(code: 400, reason: "BadRequest", message: "a stored value")
            }
            try await WriteStage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy(WriteStage.asksAlways)
                let content: JSONValue = ["name": "news", "version": 2, "manifest": .string(Self.settings.text())]
                let record = Self.record(
                    "pending-upgrade", [], release: Base64.encode(Base64.encode(content.text().utf8).utf8)
                ).merging(patch: ["metadata": ["name": "sh.helm.release.v1.news.v2"]])
                let answer = try await stage.ask(
                    "CREATE", about: "sh.helm.release.v1.news.v2", .secret, ["object": record])
                #expect(answer.refusal == nil && answer.warnings.contains { $0.contains("with status 400") })
                #expect(!answer.warnings.joined().contains("a stored value"))
            }
        }
    }

    @Test(
        "any name of a Role gives a valid name for its task",
        arguments: ["web:leader", "Web Reader", "a..b", "a-.b", "é", ":"])
    func names(name: String) {
        let task = ObjectName.derived(from: ObjectName.stem(of: "create-\(name)"), suffix: "1")
        #expect(task.wholeMatch(of: /[a-z]+(-[a-z0-9]+)+/) != nil)
    }

    @Test(
        "only an error that can pass is temporary", arguments: [(403, true), (422, true), (429, false), (500, false)])
    func permanence(code: Int, isPermanent: Bool) {
        #expect(WriteVerdict(failingWith: Status(code: code, reason: "", message: "")).isPermanent == isPermanent)
    }

    @Test("a record that lies or cannot be read opens nothing", arguments: [nil, "AAAA", "SDRzSUFBQUFBQUFBQQ=="])
    func untrusted(release: String?) async throws {
        try await WriteStage.run(policy: WriteStage.asksAlways) { stage in
            let record = Self.record("pending-install", [], release: release)
            let answer = try await Self.send("CREATE", ["object": record], on: stage)
            #expect(answer.refusal == nil)
            #expect(
                try await stage.create(WriteStage.workload("news", replicas: 1), WriteStage.deployment).refusal != nil)
        }
    }

    @Test("all writes of an approved release pass at their first try, although Helm sends them at once")
    func parallelWrites() async throws {
        try await WriteStage.run(policy: WriteStage.asksAlways) { stage in
            let maps = (0..<30).map { Self.settings.merging(patch: ["metadata": ["name": .string("map-\($0)")]]) }
            _ = try await Self.send("CREATE", ["object": Self.record("pending-install", maps)], on: stage)
            let task = try await stage.approve()
            try await ControllerCaches.catchUp()
            let usual = stage.controller.writes.judge(through: nil)
            let judge = WriteJudge(pipeline: usual.pipeline, clock: LeapingClock(factor: 100_000), link: usual.link)
            try await withThrowingDiscardingTaskGroup { group in
                for (number, map) in maps.enumerated() {
                    let review = try stage.review("CREATE", about: "map-\(number)", .configMap, ["object": map])
                    group.addTask { #expect(await judge.answer(review).refusal == nil) }
                }
            }
            let steps = try await stage.cluster.read(AgentTask.self, task.key)?.status.steps
            #expect(steps?.map(\.attempts) == maps.map { _ in 1 })
        }
    }

    @Test("without a leader, an audit lets a chart's service account pass, but not another one")
    func auditWithoutLeader() async throws {
        let allow = try [Allowance](json: [["actions": ["Create"]], ["kinds": ["ServiceAccount"]]])
        try await WriteStage.run(policy: { _ in }) { stage in
            try await stage.policy {
                ($0.enforcement, $0.allow, $0.match.kinds) = (.audit, allow, [])
                ($0.match.users, $0.match.namespaces) = ([stage.user], [stage.namespace])
            }
            try await ControllerCaches.catchUp()
            let kind = ResourceKind(group: "", version: "v1", kind: "ServiceAccount", plural: "serviceaccounts")
            let plain: JSONValue = ["apiVersion": "v1", "kind": "ServiceAccount", "metadata": ["name": "hook"]]
            let hook = plain.merging(patch: ["metadata": ["annotations": ["helm.sh/hook": "pre-install"]]])
            let writes: [(String, JSONValue)] = [
                ("CREATE", ["object": hook]), ("DELETE", ["oldObject": hook]), ("DELETE", ["oldObject": plain]),
            ]
            let codes = try writes.map {
                try stage.review($0, about: "hook", kind, $1)
                    .answer(undecidedBecause: "no leader", in: stage.controller.cluster).refusal?.code
            }
            #expect(codes == [nil, nil, 503])
        }
    }
}
