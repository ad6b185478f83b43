import Cryptography
import Evidence
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// One row of the Activity page: a task, an edit, a rollout or a single event, with its steps.
struct ActivityChange {
    struct Key: Hashable {
        let object: JournalObject
        /// Tells the changes of one object apart. Empty for a task, which is one change.
        let part: String
    }

    static let kinds: [(value: String, title: String)] = [
        (AgentTask.kind.kind, "Task"), (GPUNodePool.kind.kind, "Pool"), (AgentConfig.kind.kind, "Agent"),
        (GuardPolicy.kind.kind, "Policy"), (PriceBook.kind.kind, "Price book"),
    ]

    /// An agent can report thousands of calls for one task.
    private static let mostSteps: Int = 40

    let key: Key
    /// Orders changes that have the same time.
    let number: Int
    /// The time of the latest step.
    private(set) var at: Timestamp
    /// The latest plan.
    var plan: PlanStatus?
    private var recorded: [ObjectAct] = []
    private var omitted: Int = 0

    init(_ key: Key, number: Int, at: Timestamp) {
        self.key = key
        self.number = number
        self.at = at
    }

    var object: JournalObject { key.object }

    var steps: [ObjectAct] { ObjectAct.inCausalOrder(recorded) }

    /// False if the part of the journal that was read starts in the middle of this task.
    var hasBeginning: Bool {
        !key.part.isEmpty || recorded.contains { $0.name == ActName.requested || $0.name == "Restored" }
    }

    mutating func add(_ act: ObjectAct) {
        var act = act
        plan = act.plan ?? plan
        act.plan = nil
        at = max(at, act.at)
        recorded.append(act)
        guard recorded.count > Self.mostSteps else { return }
        let call = recorded.firstIndex { $0.name == ActName.modelCalled || $0.name == ActName.toolCalled }
        recorded.remove(at: call ?? Self.mostSteps / 2)
        omitted += 1
    }

    func has(act name: String) -> Bool { recorded.contains { $0.name == name } }

    func matches(_ words: SearchWords) -> Bool {
        let targets: [String?] = (plan?.changes ?? []).map(\.target)
        let texts: [String?] = recorded.flatMap { [$0.name, $0.by, $0.message, $0.quotation] }
        return words.match([object.name, object.namespace] + targets + texts)
    }

    // MARK: The row

    func html(now: Timestamp) -> HTML {
        let steps = steps
        let noun = Self.kinds.first { $0.value == object.kind }?.title ?? object.kind
        let name = "\(noun) \(object.name)"
        let place = object.namespace.isEmpty ? "" : " in \(object.namespace)"
        let headline = headline(steps)
        let about: [String] =
            headline == nil ? [steps.last?.message ?? ""] + people(steps) : [name + place] + people(steps)
        let summary = HTML(
            "summary", [:], Icon.down.html,
            ConsoleParts.lines(
                HTML("strong", [:], ConsoleParts.excerpt(headline ?? name + place)),
                ConsoleParts.dotted(about.map(ConsoleParts.excerpt))),
            HTML("span", ["class": "outcome"], outcome(steps)), ConsoleParts.time(at, now: now))
        let identity = Hexadecimal.text(Digest.sha256("\(object) \(object.uid) \(key.part)".utf8)).prefix(12)
        return HTML(
            "details", ["class": "change", "id": "change-\(identity)"], summary,
            HTML(
                "div", [:], ConsoleParts.timeline(steps.map(\.briefMoment), now: now),
                omitted > 0 ? ConsoleParts.quiet("Not shown: \(NumberText.count(omitted, "more event")).") : "",
                path.map { HTML("p", [:], ConsoleParts.link("View \(noun.lowercased()) \(object.name)", to: $0)) } ?? ""
            ))
    }

    /// What changed; nil if only the message of the last step says it.
    private func headline(_ steps: [ObjectAct]) -> String? {
        if let plan { return PlanSummary(.init(namespace: object.namespace, plan: plan, verdict: nil)).headline }
        guard let last = steps.last else { return nil }
        if let revision = last.revision { return "Roll out revision \(revision)" }
        guard last.name == ObjectAct.scaled, object.kind == GPUNodePool.kind.kind else { return nil }
        return last.message.map { "Scale pool \(object.name): \($0)" }
    }

    private var path: String? {
        if object.kind == GuardPolicy.kind.kind { return PolicyFacts.address(of: object.name) }
        let key = ObjectKey(namespace: object.namespace, name: object.name)
        return PendingList.kinds.first { $0.kind == object.kind }.map { ConsoleSection.path(of: $0, key) }
    }

    /// `requested by bot`, `approved by alice, bob`.
    private func people(_ steps: [ObjectAct]) -> [String] {
        let roles: [(String, [String])] = [
            ("requested by", [ActName.requested, ActName.admitted]), ("approved by", [ActName.approved]),
            ("denied by", [ConditionReason.denied]), ("break-glass by", [ObjectAct.breakGlass]),
        ]
        // The approval of a replaced plan did not approve the change that the row names.
        let current = plan.map { String(DigestText.digits(of: $0.digest).prefix(12)) }
        let counted = steps.filter { $0.counts && (current == nil || $0.planKey == nil || $0.planKey == current) }
        let named: [String] = roles.compactMap { role, acts in
            let users = Set(counted.filter { acts.contains($0.name) }.compactMap(\.by)).sorted()
            return users.isEmpty ? nil : "\(role) \(users.joined(separator: ", "))"
        }
        return named.isEmpty ? counted.compactMap(\.by).suffix(1).map { "by \($0)" } : named
    }

    /// How far the change got, according to its last step that says so.
    private func outcome(_ steps: [ObjectAct]) -> HTML {
        for step in steps.reversed() where step.counts {
            if step.name == ActName.taskDenied { return ConsoleParts.state(TaskPhase.denied.rawValue) }
            if TaskPhase(rawValue: step.name) != nil { return ConsoleParts.state(step.name) }
            if step.name == ActName.admitted { return ConsoleParts.badge("Admitted", key.part.isEmpty ? .info : .good) }
            if step.decision == .requireApproval { return ConsoleParts.badge("Approval required", .wait) }
            if step.decision == .deny { return ConsoleParts.badge("Not admitted", .danger) }
        }
        let name = steps.last { $0.counts }?.name ?? ActName.requested
        return ConsoleParts.badge(ObjectAct.title(of: name), ObjectTimeline.tone(ofAct: name))
    }
}
