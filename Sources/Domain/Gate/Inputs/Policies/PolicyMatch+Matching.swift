import InterlockAPI
import KubeCore

/// Whether a policy matches.
enum MatchAnswer: Int, Sendable, Comparable {
    case no
    /// The match cannot be determined. The policy applies, but does not replace the baseline approval. See
    /// `docs/contributing/decisions/0003`.
    case possibly
    case surely

    static func < (left: MatchAnswer, right: MatchAnswer) -> Bool { left.rawValue < right.rawValue }

    init(_ isMatching: Bool) {
        self = isMatching ? .surely : .no
    }
}

extension CompiledPolicy {
    /// Whether the policy's `match` includes a change. A policy that cannot be read may match every change.
    func answer(for change: TargetChange, of request: ChangeRequest) -> MatchAnswer {
        guard isReadable else { return .possibly }
        return min(content.match.answer(for: request), content.match.answer(for: change))
    }
}

extension PolicyMatch {
    /// By requester and namespace.
    func answer(for request: ChangeRequest) -> MatchAnswer {
        let place = namespaceAnswer(request.namespace, labels: request.namespaceLabels)
        return min(place, requesterAnswer(request), agentAnswer(request.agent))
    }

    func answer(for change: TargetChange) -> MatchAnswer {
        // A grant stands for any change of the kinds that it covers, with any labels.
        guard change.kind != .grant else {
            let covers: Bool = kinds.isEmpty || kinds.contains { TargetKind.grantable.contains($0) || $0 == .daemonSet }
            return min(MatchAnswer(covers), objectSelector == nil ? .surely : .possibly)
        }
        return min(
            MatchAnswer(kinds.isEmpty || kinds.contains(change.kind)),
            MatchAnswer(operations.isEmpty || operations.contains(change.operation)),
            Self.answer(objectSelector, change.labels, unknown: change.unprovenLabels))
    }

    /// Whether the policy is for some requesters only. It then does not apply to existing objects.
    public var isAboutRequesters: Bool { !users.isEmpty || !groups.isEmpty || agents != nil }

    /// Whether it matches an object, for any requester and operation.
    func covers(
        _ kind: TargetKind, labels: [String: String], unknown unproven: UnprovenLabels = UnprovenLabels(),
        namespace: String, namespaceLabels: [String: String]?
    ) -> Bool {
        (kinds.isEmpty || kinds.contains(kind)) && namespaceAnswer(namespace, labels: namespaceLabels) != .no
            && Self.answer(objectSelector, labels, unknown: unproven) != .no
    }

    func namespaceAnswer(_ name: String, labels: [String: String]?) -> MatchAnswer {
        min(MatchAnswer(namespaces.isEmpty || namespaces.matchesName(name)), Self.answer(namespaceSelector, labels))
    }

    package func mayCover(namespace: String, labels: [String: String]?) -> Bool {
        namespaceAnswer(namespace, labels: labels) != .no
    }

    private func requesterAnswer(_ request: ChangeRequest) -> MatchAnswer {
        if users.isEmpty, groups.isEmpty { return .surely }
        var answer = MatchAnswer.no
        if !users.isEmpty {
            answer = request.requester.map { MatchAnswer(users.matchesName($0)) } ?? .possibly
            if request.coEditors.contains(where: users.matchesName) { answer = .surely }
        }
        if !groups.isEmpty {
            let known = request.requesterGroups.map { names in MatchAnswer(names.contains(where: groups.matchesName)) }
            answer = max(answer, known ?? .possibly)
        }
        return answer
    }

    func agentAnswer(_ agent: RequestingAgent?) -> MatchAnswer {
        guard let agents else { return .surely }
        guard let agent else { return .no }
        return MatchAnswer(
            (agents.riskClasses.isEmpty || agents.riskClasses.contains(agent.riskClass))
                && (agents.names.isEmpty || agents.names.matchesName(agent.name)))
    }

    /// A selector with an error may match, so the policy applies until it is corrected.
    private static func answer(
        _ selector: LabelSelector?, _ labels: [String: String]?, unknown unproven: UnprovenLabels = UnprovenLabels()
    ) -> MatchAnswer {
        guard let selector else { return .surely }
        guard let labels, selector.isUsable else { return .possibly }
        if unproven.isEmpty { return MatchAnswer(selector.matches(labels)) }
        return selector.selectorsByKey.map { key, part in
            let isOpen = unproven.keys[key] != nil || (unproven.others != nil && labels[key] == nil)
            return isOpen ? .possibly : MatchAnswer(part.matches(labels))
        }.min() ?? .surely
    }
}

extension LabelSelector {
    /// Whether each expression has values exactly where its operator needs them.
    var isUsable: Bool { matchExpressions.allSatisfy(\.isUsable) }

    /// One selector for each label that it tests.
    fileprivate var selectorsByKey: [(key: String, part: LabelSelector)] {
        matchLabels.map { ($0.key, LabelSelector(matchLabels: [$0.key: $0.value])) }
            + matchExpressions.map { ($0.key, LabelSelector(matchExpressions: [$0])) }
    }
}

extension LabelSelector.Requirement {
    var takesValues: Bool { `operator` == .isIn || `operator` == .isNotIn }
    var isUsable: Bool { takesValues != values.isEmpty }
}
