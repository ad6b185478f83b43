import Differences
import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Text

/// What a form does: the same as the command of that name, as the same user.
struct ConsoleActions: Sendable {
    let session: ClusterSession

    static let incomplete: ClientError = ClientError(.invalid, "the form is incomplete; reload the page")

    func perform(_ path: String, _ form: [String: String]) async throws {
        switch path {
        case "/answer": try await answer(form)
        case "/revoke": try await revoke(form)
        case "/rollback": try await form["writes"] == nil ? rollBack(form) : rollBackWrites(form)
        case "/rollout": try await steerRollout(form)
        case "/halt": try await halt(form)
        case "/resume": try await resume(form)
        default: throw ClientError(.notFound, "there is no such action")
        }
    }

    /// The form names the plan that the user has seen.
    private func answer(_ form: [String: String]) async throws {
        let reason = (form["reason"] ?? "").withoutOuterSpace
        guard !reason.isEmpty else { throw ClientError(.invalid, "a reason is required") }
        let terms: ApproverTerms? = try Self.terms(in: form)
        guard let verb = terms == nil ? AnswerVerb(rawValue: form["verb"] ?? "") : .approve, verb != .breakGlass,
            let kind = PendingList.kinds.first(where: { $0.kind == form["kind"] }), let name = form["name"],
            let digest = form["digest"], DigestText.isComplete(digest)
        else { throw Self.incomplete }
        let place = session.inNamespace(form["namespace"] ?? "")
        let request = AnswerRequest(
            verb: verb, object: GuardedReference(kind: kind, name: name),
            justification: (terms.map { $0.text + " " } ?? "") + reason, digest: digest)
        let check = try await place.check(try await place.draft(request))
        if let reason = check.reason, !check.isWritten { throw ClientError(.conflict, reason) }
        if verb == .approve, !check.draft.isReview {
            try await confirm(check.draft.object, typed: form["confirm"], at: place)
        }
        var draft: AnswerDraft = check.draft
        if let terms { draft = try await place.draft(afterStating: terms, in: draft, request) }
        let given = try await place.write(draft)
        if let message = check.reason ?? given.outdatedMessage { throw ClientError(.conflict, message) }
        // The next page is to say what the answer did. If the controller is slower than that, the page says so.
        _ = try await place.counted(given, limit: .seconds(2))
    }

    private static func terms(in form: [String: String]) throws -> ApproverTerms? {
        func value<Value>(_ name: String, such example: String, _ parse: (String) -> Value?) throws -> Value? {
            let text: String = (form[name] ?? "").withoutOuterSpace
            guard let value = parse(text) else {
                if text.isEmpty { return nil }
                throw ClientError(.invalid, "nothing was approved: \"\(printable(text, limit: 40))\" is not \(example)")
            }
            return value
        }
        guard form["verb"] != AnswerVerb.deny.rawValue else { return nil }
        let actions: DurationString? = try value(
            "actions", such: "a duration such as 2h", DurationString.init(parsing:))
        let terms: ApproverTerms? = try ApproverTerms(
            lease: try value("lease", such: "a duration such as 4h", DurationString.init(parsing:)),
            grantFor: try actions ?? value("for", such: "a duration such as 12h", DurationString.init(parsing:)),
            gpus: try value("gpus", such: "a number of GPUs") { Int($0) },
            budget: try value("budget", such: "an amount such as 300", Money.init(parsing:)),
            isActionsOnly: actions != nil)
        // Values that were typed count whichever button is pressed, so that a request is never approved without its end.
        guard terms != nil || !["lease", "grant"].contains(form["verb"]) else {
            throw ClientError(.invalid, "nothing was approved: enter a duration")
        }
        return terms
    }

    private func revoke(_ form: [String: String]) async throws {
        guard let namespace = form["namespace"], let name = form["name"], let reason = form["reason"] else {
            throw Self.incomplete
        }
        _ = try await session.inNamespace(namespace).revokeGrant(name, because: reason, limit: .seconds(5))
    }

    private func confirm(_ object: GuardedObject, typed: String?, at place: ClusterSession) async throws {
        let names = object.summary.map(DecisionPanel.confirmation) ?? ""
        guard names.isEmpty || (typed ?? "").withoutOuterSpace == names else {
            throw ClientError(.invalid, "nothing was approved: to approve this deletion, type \(names)")
        }
        if let unverified = await place.differences(of: object).first(where: { !$0.isVerified }) {
            throw ClientError(
                .conflict, "nothing was approved: \(unverified.gap ?? "the complete diff cannot be shown")")
        }
    }

    private func rollBackWrites(_ form: [String: String]) async throws {
        var filter = PassedWrites.Filter()
        filter.ids = (form["writes"] ?? "").split(separator: " ").map(String.init)
        let namespaces: [String] = (form["namespace"] ?? "").split(separator: " ").map(String.init)
        guard !filter.ids.isEmpty, !namespaces.isEmpty, namespaces.allSatisfy(NamespaceName.isValid) else {
            throw Self.incomplete
        }
        let steps: [WriteRollback] = try await session.rollback(
            of: try await session.passedWrites(in: namespaces, matching: filter))
        guard steps.digest == form["digest"] else {
            throw ClientError(.conflict, "an object has changed since the page was loaded, so nothing was rolled back")
        }
        var failures: [(title: String, error: ClientError)] = []
        for step in steps {
            do { try await session.apply(step) } catch { failures.append((step.title, ClientError(error))) }
        }
        guard let first = failures.first else { return }
        let others: String = failures.count < steps.count(where: \.hasWork) ? "; the others were rolled back" : ""
        throw ClientError(
            first.error.kind,
            "\(failures.map(\.title).inWords) could not be rolled back completely: \(first.error.message)\(others)")
    }

    private func rollBack(_ form: [String: String]) async throws {
        guard let namespace = form["namespace"], let name = form["name"] else { throw Self.incomplete }
        let task = try AgentTask(
            json: try await session.named(AgentTask.kind, ObjectKey(namespace: namespace, name: name)))
        guard task.status.admission?.digest == form["digest"] else {
            throw ClientError(.conflict, "the task has run again since the page was loaded, so nothing was rolled back")
        }
        for step in try await session.rollback(of: task) { try await session.apply(step, in: namespace) }
    }
}
