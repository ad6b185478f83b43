import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@Suite("The record of verdicts")
struct VerdictRecordTests {
    static let seeds: [UInt64] = (0..<4).map { _ in SeededGenerator().seed }

    @Test("it names variables and keys, and has neither their values nor the UID that encrypts them")
    func secrets() throws {
        var audit = try AuditWorld()
        func both(_ make: (JSONValue) -> JSONValue) -> ObjectWrite {
            let uid: JSONValue = ["metadata": ["uid": "hunter0"]]
            return ObjectWrite(from: make("hunter1").merging(patch: uid), to: make("hunter2").merging(patch: uid))
        }
        audit.make(both { WriteWorld.web(container: ["env": [["name": "FEATURE_X", "value": $0]], "args": [$0]]) })
        audit.make(both { WriteWorld.web(["metadata": ["annotations": ["note": $0]]]) })
        audit.make(both { WriteWorld.object("ConfigMap", ["data": ["name": $0], "binaryData": ["key": $0]]) })
        audit.make(both { WriteWorld.object("Secret", ["data": ["password": $0]]) })
        audit.make(both { WriteWorld.object("HelmRelease", in: "example.com/v1", ["spec": ["values": ["key": $0]]]) })
        audit.make(AuditWorld.exec("login", "--password=hunter3"))
        audit.make(AuditWorld.exec("postgres://user:hunter7@db/shop"))
        audit.make(WriteWorld.restart()) { _, request in
            let change: JSONValue = ["target": ["kind": "ConfigMap"], "data": ["a": "hunter4"], "later": "hunter5"]
            request.task = ["spec": ["changes": [change], "verify": [["job": ["args": ["hunter6"]]]]]]
        }
        #expect(audit.status.groups.count == 8 && !audit.status.json.text().contains("hunter"))
        #expect(audit.status.groups.last?.changes.first?.paths.contains { $0.contains("FEATURE_X") } == true)
    }

    @Test("repeats share a group, also with other names and hidden values, and keep their number")
    func repeats() throws {
        var audit = try AuditWorld()
        for index in 0..<200 { audit.make(AuditWorld.job("run-\(index)"), after: .seconds(3_600)) }
        for time in ["one", "two"] { audit.make(WriteWorld.restart(at: time)) }
        #expect(audit.status.groups.map(\.count) == [2, 200])
        #expect(audit.status.groups[1].occurrences.count == VerdictGroup.maximumOccurrences)
        #expect(audit.status.groups[1].narrowed { $0.name == "run-190" }.changes.map(\.name) == ["run-190"])
        #expect(audit.status.since(audit.world.now).groups.map(\.count) == [1])
    }

    @Test("a flood of different changes stays within the limits, displaces only itself, and leaves a mark")
    func flood() throws {
        var audit = try AuditWorld()
        audit.make(AuditWorld.exec("ps"))
        audit.make(WriteWorld.scale(from: 1, to: 2))
        var group = audit.status.groups[0]
        group.sample = String(repeating: "x", count: 4_000)
        for index in 0..<400 {
            group.id = "\(index)"
            audit.add(group)
        }
        #expect(audit.status.groups.count == VerdictRecordStatus.maximumGroups)
        audit.status.fit()
        #expect(audit.status.json.bytes().count < VerdictRecordStatus.maximumBytes + 1_000)
        #expect(audit.status.groups.first?.id == "399" && audit.status.groups.last?.changes.first?.actions == [.exec])
        #expect(audit.status.droppedUntil == audit.world.now)
    }

    @Test(
        "a replay under another policy gives the verdicts that this policy gives to the real writes", arguments: seeds)
    func faithful(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let entries = [
            "{actions: [Restart], maxPerHour: 1}", "{actions: [Scale], maxReplicas: 3}",
            "{actions: [Reconfigure, Label]}",
            "{actions: [SetImage]}", "{actions: [Create, SetResources], upTo: {memory: 20Gi}}",
            "{actions: [Exec], commands: [ps]}",
        ].filter { _ in Bool.random(using: &random) }
        let spec = "allow: [{kinds: [Node]}, \(([AuditWorld.open] + entries).joined(separator: ", "))]"
        var (audit, real) = (try AuditWorld(), try AuditWorld(spec).world)
        var expected: [ReplayedChange.Outcome] = []
        for write in (AuditWorld.harmless + AuditWorld.harmless + AuditWorld.harmful).shuffled(using: &random) {
            audit.make(write, after: .seconds(Int.random(in: 1...900, using: &random)))
            real.now = audit.world.now
            expected.append([.allow: .allowed, .requireApproval: .approvalNeeded][real.make(write)] ?? .denied)
        }
        #expect(try audit.replay(under: spec) == expected, "seed \(seed)")
    }

    @Test(
        "a verdict that depends on a hidden value is unknown, unless the same policy gave it at the time",
        arguments: [
            "allow: [{actions: [SetValue], values: [{field: Env, name: LOG, values: [debug]}]}]",
            """
            allow: [{actions: [Reconfigure]}]
            rules: {validations: [{name: any, expression: "object.spec.template.spec.containers[0].env.all(e, e.all(k, e[k] != 'x'))"}]}
            """,
            """
            allow: [{actions: [Reconfigure]}]
            rules: {validations: [{name: quiet, expression: "object.spec.template.spec.containers[0].env[0].value == 'debug'"}]}
            """,
            """
            allow: [{actions: [Reconfigure]}]
            rules: {validations: [{name: sum, expression: "object.spec.template.spec.containers[0]['e' + 'nv'][0] ['val' + 'ue'] != 'x'"}]}
            """,
        ])
    func unknown(spec: String) throws {
        var (other, same) = (try AuditWorld(), try AuditWorld(spec))
        other.make(AuditWorld.setting(AuditWorld.env("LOG", "debug")))
        same.make(AuditWorld.setting(AuditWorld.env("LOG", "debug")))
        #expect(try other.replay(under: spec).map { if case .unknown = $0 { true } else { false } } == [true])
        #expect(try same.replay(under: spec) == [.allowed])
    }

    @Test(
        "a replay says that a change exceeded a total only if that total was known",
        arguments: [("TooManyGPUs", "it exceeded"), ("TotalGPUsUnknown", "it could not be checked")])
    func earlierTotal(code: String, words: String) throws {
        var audit = try AuditWorld()
        audit.make(WriteWorld.restart()) { group, _ in
            var rule = RuleVerdict()
            (rule.policy, rule.rule, rule.kind, rule.code) = ("shop", "bounds.maxGPUs", .gpuTotal, code)
            rule.decision = .deny
            group.rules = [rule]
        }
        let outcomes = try audit.replay(under: "allow: [{actions: [Restart]}]\nbounds: {maxGPUs: 4}")
        #expect(outcomes.count == 1 && "\(outcomes)".contains(words), "\(outcomes)")
    }

    @Test("a replay selects namespaces by the labels that they have today")
    func relabelled() throws {
        var audit = try AuditWorld()
        audit.make(WriteWorld.restart()) { _, request in request.namespaceLabels = ["env": "dev"] }
        let world = try WriteWorld(policies: [
            "shop": "allow: [{actions: [Restart]}]",
            "prod": """
            match: {namespaceSelector: {matchLabels: {env: prod}}}
            approvals: [{name: all, when: "true", from: {groups: [on-call]}}]
            """,
        ])
        func outcomes(_ labels: [String: [String: String]]) throws -> [ReplayedChange.Outcome] {
            RecordReplay(of: try audit.records(), namespaceLabels: labels) { _, _ in nil }.changes(in: world.context)
                .map(\.outcome)
        }
        #expect(try outcomes([:]) == [.allowed])
        #expect(try outcomes(["shop": ["env": "prod"]]) == [.approvalNeeded])
    }

    @Test("an audit makes the controller read revisions only in its own namespaces")
    func revisions() throws {
        let policies = try AuditWorld("enforcement: Audit\nmatch: {namespaces: [shop], users: [bot]}\nallow: []").world
            .policies
        let change = AuditWorld.setting(["image": "example.com/web:2"]).change(named: "write")
        #expect(policies.mayBeUndo(change, in: "shop") && !policies.mayBeUndo(change, in: "other"))
    }

    @Test("an empty list audits the agent that it names, unless the policy tries out a restriction")
    func emptyList() throws {
        let bare = "enforcement: Audit\nmatch: {namespaces: [shop], users: [bot]}\nallow: []\n"
        #expect(try AuditWorld(bare).world.decide(WriteWorld.restart()) == .allow)
        #expect(try AuditWorld(bare + "bounds: {maxGPUs: 4}").world.decide(WriteWorld.restart()) == .deny)
    }
}
