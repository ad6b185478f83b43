import Controllers
import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore

/// Does the steps of a company as their users, and checks that each reaches its state.
struct CompanyPlayer {
    /// An object that a step is about.
    private struct Subject {
        let kind: ResourceKind
        let key: ObjectKey

        var title: String { printable("\(kind.kind) \(key)") }
    }

    /// A step that takes time gets it in this many jumps, so that checks and rollouts measure in between.
    private static let strides = 8

    let stage: CompanyStage

    func play(_ entry: CompanyScript.Entry) async throws {
        do {
            if let time = entry.time {
                try await stage.travel(to: time)
                try await stage.countSpend()
            }
            try await play(entry.step)
        } catch {
            let failure = ClientError(error)
            throw ClientError(failure.kind, "\(entry.place): \(failure.message)")
        }
    }

    func play(_ step: CompanyStep) async throws {
        stage.prometheus.set(step.metrics)
        if let agent = step.onboard { return try await onboard(agent) }
        if let object = step.write { return try await write(object, in: step) }
        if let object = step.newObject { try await stage.session(of: step.user).create(object) }
        guard let object = step.newObject ?? step.observe,
            let kind = Self.reconciledKinds.first(where: { $0.kind == object["kind"]?.stringValue })
        else { return }
        let subject = Subject(kind: kind, key: try ObjectMeta(json: object["metadata"] ?? .null).key)
        if !step.answers.isEmpty { try await expect(subject, toReach: TaskPhase.awaitingApproval.rawValue) }
        for answer in step.answers { try await give(answer, to: subject) }
        let usual = kind == AgentTask.kind ? TaskPhase.succeeded.rawValue : ConditionReason.ready
        try await expect(subject, toReach: step.reaches ?? usual, in: step.takes?.duration)
    }

    private static let reconciledKinds = [
        AgentTask.kind, GPUNodePool.kind, AgentConfig.kind, GuardPolicy.kind, PriceBook.kind, ScheduledTask.kind,
    ]

    private func give(_ answer: CompanyAnswer, to subject: Subject) async throws {
        guard let verb = AnswerVerb(rawValue: answer.verb) else {
            throw ClientError(
                .invalid, "\(printable(answer.verb)) is not a valid verb; use approve, deny or breakglass")
        }
        if let after = answer.after {
            try await stage.travel(to: stage.time.now + after.duration)
            try await stage.countSpend()
        }
        try await stage.session(of: answer.by).inNamespace(subject.key.namespace).answer(
            verb, to: GuardedReference(kind: subject.kind, name: subject.key.name), digest: nil,
            justification: answer.says)
        // An answer has the time at which the controller saw it.
        try await stage.wait(until: "\(subject.title) has recorded the decision of \(printable(answer.by))") {
            let object = try await read(subject)
            let given = object[path: "status", "approvals", "given"]?.arrayValue ?? []
            return given.contains { $0["by"] == .string(answer.by) }
                || GuardedFacts(object).state(of: subject.kind) != TaskPhase.awaitingApproval.rawValue
        }
    }

    private func expect(_ subject: Subject, toReach state: String, in time: Duration? = nil) async throws {
        var facts = GuardedFacts(.null)
        func hasReached() async throws -> Bool {
            facts = GuardedFacts(try await read(subject))
            return facts.state(of: subject.kind) == state
        }
        if let time {
            // A busy machine needs longer for each stride, and then more strides.
            for stride in 1...(Self.strides * 4) {
                if try await stage.holds(within: .milliseconds(20 * stride), hasReached) { return }
                try await stage.travel(to: stage.time.now + time / Self.strides)
                // A rollback is held while its ledger is out of date.
                try await stage.countSpend()
                stage.controller.reconcile(subject.kind, subject.key)
            }
        }
        if try await stage.holds(within: CompanyStage.patience, hasReached) { return }
        throw ClientError(
            .failed,
            "\(subject.title) did not reach \(printable(state)); its state is \(printable(facts.summary(of: subject.kind)))"
        )
    }

    private func read(_ subject: Subject) async throws -> JSONValue {
        try await stage.admin.named(subject.kind, subject.key)
    }
}
