import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

/// Text in an object cannot control the terminal, change the reading direction, or begin a line.
@Suite("Text from the cluster is safe on a terminal")
struct TerminalSafetyTests {
    static let hostile = [
        "\u{1B}[2J\u{1B}]0;owned\u{07}", "right\u{202E}left", "\u{2066}isolated", "end\n  approved by root", "\rover",
        "\u{9B}31m", "\u{7F}\u{8}", "zero\u{200B}width", "tag\u{E0041}",
    ]

    @Test("even if a command does not escape it", arguments: hostile + ["\u{1B}[8mconcealed"], [false, true])
    func unescaped(text: String, isColoured: Bool) {
        let output = RecordedOutput()
        let terminal = Terminal(isColoured: isColoured, isInteractive: false) { output.take($0) }
        terminal.line(terminal.styled(text, .bold, .red))
        terminal.lines([text, text])
        let safe = printable(text)
        #expect(output.text == "\(terminal.styled(safe, .bold, .red))\n\(safe)\n\(safe)\n")
    }

    @Test("of tasks, in every command", arguments: hostile)
    func tasks(text: String) throws {
        let (json, count) = Infested.document(Self.fullTask().json, with: text) { json in
            // An object that does not wait has other output.
            (try? AgentTask(json: json)).map { GuardedObject($0).isWaiting && $0.metadata.generation == 1 } ?? false
        }
        #expect(count > 40, "only \(count) texts could be anything")
        let object = GuardedObject(try AgentTask(json: json))
        let caller = Caller(user: text, groups: [text])
        let policies = ApprovingFixture.policies()
        let eligibilities: [ApproverEligibility] = [
            .of(caller, on: object, policies: policies, permission: .allowed),
            .of(caller, on: object, policies: nil, permission: .denied),
            .of(caller, on: object, policies: [:], permission: .unknown(text)), .counts([text]), .no(text),
            .signatureNeeded(text), .unknown(text),
        ]
        var lines = WhyReport(terminal: RecordedOutput().terminal).lines(for: object)
        for eligibility in eligibilities {
            let reader = ReportReader(user: text, approval: eligibility, denial: eligibility)
            lines += WhyReport(terminal: RecordedOutput().terminal, reader: reader).lines(for: object)
            lines += try pendingLines(object, eligibility)
            lines += try answerLines(object, caller, eligibility, justification: text)
        }
        lines += ObjectTable.lines(
            [ObjectBrief(object, as: .text)], showsNamespaces: true, now: ApprovingFixture.now,
            on: RecordedOutput().terminal)
        lines += documentLines(WhyDocument.json(for: object, broughtBy: object))
        for phase in [TaskPhase.denied, .planning, .applying] {
            var task = try AgentTask(json: json)
            task.status.phase = phase
            let reader = ReportReader(user: text, approval: .unknown(text), denial: .no(text))
            lines += WhyReport(terminal: RecordedOutput().terminal, reader: reader).lines(for: GuardedObject(task))
            lines += AnswerVerb.allCases.compactMap { AnswerDraft.reasonNot(to: $0, GuardedObject(task)) }
        }
        for line in lines { #expect(Infested.drivers(in: line).isEmpty, "\(line.debugDescription)") }
    }

    private func pendingLines(_ object: GuardedObject, _ eligibility: ApproverEligibility) throws -> [String] {
        let item = try #require(
            PendingItem(object, policies: ApprovingFixture.policies(), eligibility: eligibility))
        var lines = [PendingTable.summary([item])] + documentLines(item.document.value)
        for (isWide, shows) in [(false, false), (false, true), (true, true)] {
            lines += PendingTable(
                isWide: isWide, showsNamespaces: shows, showsCaller: shows, now: ApprovingFixture.now
            ).lines([item], on: RecordedOutput().terminal)
        }
        return lines
    }

    private func answerLines(
        _ object: GuardedObject, _ caller: Caller, _ eligibility: ApproverEligibility, justification: String
    ) throws -> [String] {
        try AnswerVerb.allCases.flatMap { verb in
            let draft = AnswerDraft(
                verb: verb, object: object, digest: try #require(object.plan).digest, caller: caller,
                eligibility: eligibility,
                annotations: AnswerKey.annotations("approve", of: caller.user, existing: [:]))
            let report = AnswerReport(terminal: RecordedOutput().terminal)
            let given = GivenAnswer(draft: draft, currentDigest: "other")
            let check = AnswerCheck(draft: draft, allowsBreakGlass: verb == .deny)
            let text = AnswerDraft.text(verb, digest: justification, justification: justification)
            var lines = report.preview(draft) + report.written(given)
            lines += report.outcome(of: object, digest: draft.digest, now: object)
            return lines + documentLines(given.json) + [check.reason ?? "", text]
        }
    }

    private func documentLines(_ document: JSONValue) -> [String] {
        DocumentText.of(document).split(separator: "\n").map(String.init)
    }

    @Test("of halted policies", arguments: hostile)
    func policies(text: String) throws {
        var policy = GuardPolicy.make("gpu-guard") { $0.halt = true }
        policy.spec.match.namespaces = ["shop"]
        policy.spec.match.users = ["agent-bot"]
        policy.spec.match.namespaceSelector = LabelSelector(matchLabels: ["env": "prod"])
        policy.metadata.annotations = ["interlock.dev/halt-reason": "why", "interlock.dev/halted-by": "alice"]
        let (json, count) = Infested.document(policy.json, with: text) { (try? GuardPolicy(json: $0)) != nil }
        #expect(count >= 6)
        let infested = try GuardPolicy(json: json)
        var situation = HaltSituation(caller: Caller(user: text), policy: infested)
        situation.others = [text]
        let report = HaltReport(terminal: RecordedOutput().terminal)
        var lines = report.halting(situation, name: text) + report.resuming(situation, HaltState(infested))
        lines += report.status([HaltState(infested)], isEnforcedByServer: nil, writeGuard: nil)
        lines += documentLines(HaltState(infested).json)
        for line in lines { #expect(Infested.drivers(in: line).isEmpty, "\(line.debugDescription)") }
    }

    @Test("a JSON document has the same value, and is safe on a terminal", arguments: hostile)
    func documents(text: String) throws {
        let document: JSONValue = ["text": .string(text), "other": ["ü", "\u{1F600}", .string(text)]]
        let printed = DocumentText.of(document)
        #expect(try JSONValue(parsing: printed) == document)
        #expect(Infested.drivers(in: printed.replacing("\n", with: "")).isEmpty)
    }

    /// A task with a value in every member that reports show.
    private static func fullTask() -> AgentTask {
        ApprovingFixture.task { task in
            task.metadata.annotations["interlock.dev/requested-by"] = "agent-bot"
            task.metadata.annotations["approvals.interlock.dev/alice"] = "approve 3f2a9c01 earlier"
            var reference = ContextReference()
            reference.name = "prompt"
            reference.uri = "https://example.com"
            task.spec.context = [reference]
            task.status.plan?.changes[0].differences = [
                FieldDifference(path: "/spec/replicas", from: "two", to: ["a": "six"])
            ]
            task.status.plan?.previous = [PreviousPlan(digest: "sha256:77aa", reason: "moved", at: nil)]
            task.status.verdict?.warnings = [
                RuleVerdict(policy: "soft", rule: "rule", decision: .deny, message: "would deny")
            ]
            task.status.approvals?.given = [
                ApprovingFixture.approval(by: "alice", counts: false) {
                    $0.reason = "expired"
                    $0.justification = "because"
                    $0.person = "Alice"
                    $0.key = "SHA256:x"
                },
                ApprovingFixture.approval(by: "bob", counts: false) { $0.outdated = "moved" },
                ApprovingFixture.approval(by: "carol", .deny),
            ]
            task.status.approvals?.needed[0].seat = "seat"
            var record = BreakGlassRecord()
            record.by = "dave"
            record.policy = "gpu-guard"
            record.digest = "sha256:77"
            record.justification = "down"
            record.reviewed = BreakGlassReview()
            record.reviewed?.by = "erin"
            task.status.breakGlass = [record]
            var step = StepStatus(name: "scale")
            step.message = "waits"
            task.status.steps = [step]
        }
    }
}

/// Documents with hostile text.
enum Infested {
    /// Replaces every string, if the document stays readable.
    static func document(
        _ document: JSONValue, with text: String, isReadable: (JSONValue) -> Bool
    ) -> (JSONValue, count: Int) {
        var (result, count) = (document, 0)
        for path in texts(in: document) {
            var next = result
            set(&next, path[...], text + " " + path.joined(separator: "/"))
            guard isReadable(next) else { continue }
            result = next
            count += 1
        }
        return (result, count)
    }

    /// Characters in `text` that would control a terminal or mislead the reader.
    static func drivers(in text: String) -> [String] {
        text.unicodeScalars.filter { scalar in
            switch scalar.properties.generalCategory {
            case .control, .format, .surrogate, .privateUse, .lineSeparator, .paragraphSeparator: true
            default: false
            }
        }.map { String($0.value, radix: 16) }
    }

    private static func texts(in value: JSONValue, at path: [String] = []) -> [[String]] {
        switch value {
        case .object(let object): object.flatMap { texts(in: $0.value, at: path + [$0.key]) }
        case .array(let array): array.enumerated().flatMap { texts(in: $1, at: path + [String($0)]) }
        case .string: [path]
        default: []
        }
    }

    private static func set(_ value: inout JSONValue, _ path: ArraySlice<String>, _ text: String) {
        guard let first = path.first else {
            value = .string(text)
            return
        }
        switch value {
        case .object(var object):
            if var member = object[first] {
                set(&member, path.dropFirst(), text)
                object[first] = member
            }
            value = .object(object)
        case .array(var array):
            if let index = Int(first), array.indices.contains(index) { set(&array[index], path.dropFirst(), text) }
            value = .array(array)
        default: break
        }
    }
}
