import Evidence
import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// What happened to a task, a pool or an agent, the earliest first.
enum ObjectTimeline {
    /// An agent can report thousands of calls.
    private static let most: Int = 100
    private static let mostOpen: Int = 8

    /// From the journal if the console has it, and else from the status.
    ///
    /// - Parameter more: what only the status of this kind has a time for.
    static func card(of object: GuardedObject, with more: [ObjectAct] = [], _ visit: ConsoleVisit) throws -> HTML {
        let fromStatus = Self.acts(of: object) + more
        guard let journal = visit.journal else { return card(fromStatus, of: object, now: visit.now) }
        var filter = JournalFilter()
        (filter.kind, filter.namespace, filter.name) = (
            object.kind.kind, object.metadata.namespace, object.metadata.name
        )
        var acts = try journal.acts(filter)
        var entries: [JournalEntry] = []
        while let entry = try acts.next()?.entry {
            if entry.object.uid == object.metadata.uid { entries.append(entry) }
        }
        let calls = try journal.calls(of: object)
        let known = Set(entries.map(\.id))
        var readable = ReadableActs()
        let recorded = (entries + calls.calls.filter { !known.contains($0.id) }).compactMap { readable.act(of: $0) }
        return card(
            (entries.isEmpty ? fromStatus : []) + recorded, of: object,
            warning: acts.damage.warning ?? calls.damage.warning, now: visit.now)
    }

    static func card(_ acts: [ObjectAct], of object: GuardedObject, warning: String? = nil, now: Timestamp)
        -> HTML
    {
        let sorted = ObjectAct.inCausalOrder(acts).map(\.moment)
        // A task ends, but a pool or an agent has acts for as long as it lives.
        let earlier = Array(sorted.suffix(most).dropLast(object.task == nil ? mostOpen : most))
        let calls = object.calls.reduce((0, 0)) { ($0.0 &+ $1.models, $0.1 &+ $1.tools) }
        return ConsoleParts.card(
            "Timeline", id: "timeline",
            aside: sorted.count > most ? "Latest \(most) of \(sorted.count.groupedText)" : "",
            [
                warning.map { ConsoleParts.notice(.wait, "Warning: \($0).") } ?? "",
                earlier.isEmpty
                    ? ""
                    : ConsoleParts.more(
                        "Earlier events (\(earlier.count))", [ConsoleParts.timeline(earlier, now: now)]),
                ConsoleParts.timeline(Array(sorted.suffix(most).dropFirst(earlier.count)), now: now),
                calls == (0, 0)
                    ? ""
                    : ConsoleParts.quiet(
                        "The agent reported \(calls.0) model calls and \(calls.1) tool calls for this task."),
            ])
    }

    static func tone(ofAct act: String) -> Tone {
        switch act {
        case ActName.approved, ActName.admitted, ActName.checkPassed, TaskPhase.succeeded.rawValue: .good
        case ActName.taskDenied, ActName.writeRefused, ActName.changeFailed, ActName.checkFailed,
            ConditionReason.halted:
            .danger
        case ActName.changeStarted, ActName.changeApplied: .info
        case ConditionReason.rolloutPaused: .wait
        default: TaskPhase(rawValue: act) == nil ? .plain : ConsoleParts.tone(ofState: act)
        }
    }

    /// The acts that the status has a time for.
    static func acts(of object: GuardedObject) -> [ObjectAct] {
        var acts: [ObjectAct] = []
        func add(_ name: String, at: Timestamp?, by: String? = nil, _ message: String? = nil) {
            if let act = ObjectAct(name, at: at, by: by, message) { acts.append(act) }
        }
        let created = object.metadata.creationTimestamp.flatMap { Timestamp(parsing: $0) }
        if object.task == nil {
            add("Created", at: created)
        } else if var request = ObjectAct(ActName.requested, at: created, by: object.requester) {
            (request.quotation, request.plan) = (object.objective, object.plan)
            acts.append(request)
        }
        for answer in object.decidingAnswers {
            let name =
                answer.answer == .approve
                ? ActName.approved : answer.answer == .deny ? ConditionReason.denied : ObjectAct.breakGlass
            guard var act = ObjectAct(name, at: answer.at, by: answer.by) else { continue }
            (act.quotation, act.digest, act.plan) = (answer.justification, answer.digest, object.plan)
            acts.append(act)
        }
        let source = object.admittedBy
        let message = ReadableActs.admission(ofTask: object.task != nil, by: source?.task)
        if var admission = ObjectAct(ActName.admitted, at: object.admittedAt, message) {
            (admission.digest, admission.task) = (source?.digest, source?.task)
            acts.append(admission)
        }
        for step in object.steps { add(ActName.changeStarted, at: step.startedAt, "Step “\(step.name)”") }
        for check in object.checks where check.phase.isEnd {
            add(check.phase == .passed ? ActName.checkPassed : ActName.checkFailed, at: check.measuredAt, check.name)
        }
        add(ActName.rollingBack, at: object.rollback?.startedAt, object.rollback?.reason)
        if let phase = TaskPhase(rawValue: object.state), object.task != nil, phase.isEnd || phase == .stalled {
            add(object.state, at: object.since, object.message)
        }
        return acts
    }
}
