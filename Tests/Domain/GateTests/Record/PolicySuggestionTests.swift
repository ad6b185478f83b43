import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@Suite("Drafts of an allow list")
struct PolicySuggestionTests {
    static let seeds: [UInt64] = (0..<4).map { _ in SeededGenerator().seed }

    @Test(
        "the enforced draft passes the harmless writes and none of the harmful ones, as its figures say",
        arguments: seeds)
    func enforced(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let harmless = (AuditWorld.harmless + AuditWorld.harmless).filter { _ in Bool.random(using: &random) }
        let writes = (harmless + AuditWorld.harmful).shuffled(using: &random)
        var audit = try AuditWorld()
        for write in writes { audit.make(write) }
        let draft = try #require(try audit.suggestion())
        var real = try AuditWorld(draft.spec.json.text()).world
        for write in writes {
            let decision = real.make(write)
            #expect(decision == (harmless.contains(write) ? .allow : .requireApproval), "seed \(seed)")
        }
        #expect(
            draft.approvalsBefore == writes.count && draft.approvalsAfter == AuditWorld.harmful.count, "seed \(seed)")
        #expect(draft.lines.map(\.saved).reduce(0, +) == harmless.count, "seed \(seed)")
        #expect(Set(draft.remainders.map(\.concern.kind)) == [.dataLost, .accessGained, .unknown], "seed \(seed)")
    }

    @Test("what an agent did during the audit cannot raise a ceiling beyond its limit")
    func ceilings() throws {
        var audit = try AuditWorld()
        audit.make(WriteWorld.scale(from: 1, to: 3, gpus: 1))
        audit.make(WriteWorld.scale(from: 3, to: 12, gpus: 1), after: .seconds(7_200))
        audit.make(WriteWorld.scale(from: 3, to: 2_000), after: .seconds(7_200))
        for _ in 0..<25 { audit.make(WriteWorld.restart()) }
        let draft = try #require(try audit.suggestion())
        #expect(draft.lines.map(\.saved) == [20, 1] && draft.lines.first?.entry.maxPerHour == 20)
        #expect(draft.lines.last?.entry.upTo?.hourly == Money(20) && draft.lines.last?.entry.upTo?.gpus == 3)
        #expect(try audit.suggestion(maximumHourly: 100)?.lines.last?.entry.upTo?.hourly == Money(90))
    }

    @Test("writes without a pause share an approval, except two writes to one object")
    func commands() throws {
        var audit = try AuditWorld()
        for write in [AuditWorld.job("eval"), WriteWorld.scale(from: 3, to: 4), WriteWorld.scale(from: 4, to: 5)] {
            audit.make(write) { group, _ in group.occurrences[0].command = "one" }
        }
        let draft = try #require(try audit.suggestion())
        #expect(draft.stoppedChanges == 3 && draft.approvalsBefore == 2 && draft.approvalsAfter == 0)
    }

    @Test("a new entry keeps the lease of the entry that it widens")
    func lease() throws {
        var audit = try AuditWorld("allow: [{actions: [Scale], upTo: {gpus: 2}, lease: 8h}]")
        audit.make(WriteWorld.scale(from: 2, to: 3, gpus: 1))
        #expect(try audit.suggestion()?.lines.map(\.entry.lease) == [.hours(8)])
    }

    @Test("the retries of a write save one approval, and nothing is suggested that an approver has denied")
    func answered() throws {
        var audit = try AuditWorld()
        for task in ["first", "first", "second"] { audit.make(WriteWorld.restart(), task: task) }
        #expect(try audit.suggestion()?.lines.map(\.saved) == [2])
        var denial = VerdictGroup()
        denial.source = .task
        denial.occurrences = [
            try VerdictOccurrence(json: [
                "at": audit.world.now.json, "count": 1, "name": "second",
                "answers": [
                    ["by": "alice", "answer": ApprovalAnswer.deny.json, "method": ApprovalMethod.unverified.json]
                ],
            ])
        ]
        audit.add(denial)
        let draft = try #require(try audit.suggestion())
        #expect(draft.lines.isEmpty && draft.remainders.first?.concern.kind == .rejected)
    }

    @Test("a ceiling stays below a task that an approver has denied")
    func deniedTask() throws {
        var audit = try AuditWorld()
        var denial = RecordedAnswer()
        denial.answer = .deny
        for size in [3, 5] { audit.make(WriteWorld.scale(from: 1, to: size)) }
        audit.make(WriteWorld.scale(from: 1, to: 4)) { group, _ in
            (group.source, group.outcome, group.isAudited) = (.task, .denied, false)
            group.occurrences[0].answers = [denial]
        }
        #expect(try audit.suggestion()?.lines.map(\.entry.upTo?.pods) == [3])
    }

    @Test(
        "a denial in another namespace or before the period limits a draft, and other changes there do not widen it",
        arguments: ["shop", "other"])
    func deniedElsewhere(namespace: String) throws {
        var earlier = try AuditWorld()
        var denial = RecordedAnswer()
        denial.answer = .deny
        earlier.make(WriteWorld.restart())
        earlier.make(WriteWorld.scale(from: 1, to: 4)) { group, _ in
            (group.source, group.outcome, group.isAudited) = (.task, .denied, false)
            group.occurrences[0].answers = [denial]
        }
        var records = try earlier.records()
        records[0].metadata.namespace = namespace
        var audit = try AuditWorld()
        audit.make(WriteWorld.scale(from: 1, to: 4), after: .seconds(7_200))
        let scope: PolicySuggester.Scope =
            namespace == "shop" ? .init(since: audit.world.now + .seconds(-60)) : .init(namespace: "shop")
        #expect(try audit.suggestion(scope)?.lines.count == 1)
        let draft = try #require(try audit.suggestion(scope, besides: records))
        #expect(draft.lines.isEmpty && draft.remainders.first?.concern.kind == .rejected)
    }

    @Test("a new policy opens the kinds whose changes only waited under the deleted one")
    func waitingKinds() throws {
        var audit = try AuditWorld()
        audit.make(WriteWorld.restart(), task: "restart")
        let replay = RecordReplay(of: try audit.records()) { _, _ in nil }
        let draft = PolicySuggester(
            of: replay, .init(), in: try WriteWorld(policies: [:]).context, maximumHourly: .zero
        )
        .suggestion(for: GuardPolicy(metadata: ObjectMeta(name: "new"), spec: GuardPolicySpec()))
        #expect(draft.lines.map(\.entry.actions) == [[], [.restart]])
    }

    @Test("only the action whose ceiling was exceeded gets an entry")
    func exceeded() throws {
        var audit = try AuditWorld("allow: [{actions: [Reconfigure]}, {actions: [Scale], upTo: {pods: 3}}]")
        audit.make(
            ObjectWrite(from: WriteWorld.web(), to: WriteWorld.web(replicas: 4, container: AuditWorld.env("A", "b"))))
        #expect(try audit.suggestion()?.lines.flatMap(\.entry.actions) == [.scale])
    }

    @Test("no entry is suggested where an approval rule would ask anyway")
    func rule() throws {
        var audit = try AuditWorld(
            "{allow: [\(AuditWorld.open)], approvals: [{name: all, when: 'true', from: {groups: [a]}}]}")
        audit.make(WriteWorld.restart())
        let draft = try #require(try audit.suggestion())
        #expect(draft.lines.isEmpty && draft.approvalsAfter == 1)
    }
}
