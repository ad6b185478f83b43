import InterlockAPI
import JSON
import KubeCore

/// The only way in which a policy that is not enforced lets more through: the direct writes of the agents that it names
/// pass, in the namespaces and for the kinds that it names. See `docs/contributing/decisions/0045`.
package struct AgentAudit: Sendable, Hashable {
    package let policy: String
    /// Users and AgentConfigs.
    package let agents: [String]
    package let kinds: [TargetKind]
    /// The protected kinds that its `spec.allow` opens for Helm charts.
    private let chartKinds: [TargetKind]
    private let match: PolicyMatch

    /// Nil if the policy is enforced, or is only being tried out.
    package init?(policy name: String, _ spec: GuardPolicySpec) {
        let match: PolicyMatch = spec.match
        func exact(_ names: [String]) -> [String] { names.contains { $0.contains("*") } ? [] : names }
        // A requester needs to match only one of `users` and `groups`.
        let agents: [String] = (match.groups.isEmpty ? exact(match.users) : []) + exact(match.agents?.names ?? [])
        guard spec.enforcement != .enforce, spec.matchConditions.isEmpty, !agents.isEmpty,
            (!match.namespaces.isEmpty && !match.namespaces.contains("*"))
                || match.namespaceSelector.map({ $0 != LabelSelector() }) == true
        else { return nil }
        let allowances = Allowances(spec)
        // Its `match.kinds` then say what the restrictions are for.
        let isTrial: Bool =
            spec.allow == nil && !allowances.hasActions
            && (!spec.approvals.isEmpty || spec.rules != nil || spec.bounds != nil || spec.budget != nil
                || !spec.freeze.isEmpty)
        // A policy that has nothing but an empty list restricts nothing, so it can only be meant as an audit.
        var bare = GuardPolicySpec()
        bare.match = match
        bare.enforcement = spec.enforcement
        bare.allow = []
        // The starter policy has such a breaker, and must stay an audit when its list is emptied.
        if let breaker = spec.autonomy?.circuitBreaker, breaker.failedTasks == nil {
            bare.autonomy = Autonomy()
            bare.autonomy?.circuitBreaker = breaker
        }
        let open: [TargetKind] =
            spec != bare
            ? allowances.openKinds
            : match.kinds.isEmpty ? AllowedAction.create.defaultKinds : match.kinds.filter { !$0.isOwn }
        kinds = isTrial ? [] : open.filter { ProtectedKinds.reason($0) == nil }
        chartKinds = open.filter { ProtectedKinds.isOpenable($0) && allowances.names($0) }
        guard !kinds.isEmpty else { return nil }
        (policy, self.agents, self.match) = (name, agents, match)
    }

    func covers(_ change: TargetChange, of request: ChangeRequest) -> Bool {
        (kinds.contains(change.kind) || (!request.isClusterScoped && isOfChart(change))) && covers(request)
            && match.answer(for: change) == .surely
    }

    func covers(_ kind: TargetKind, of request: ChangeRequest) -> Bool { kinds.contains(kind) && covers(request) }

    func covers(_ request: ChangeRequest) -> Bool {
        request.agent?.isEnabled == true && match.answer(for: request) == .surely
    }

    /// Most charts have a service account, and many a kind such as ServiceMonitor. An audit that denied them would fail their releases.
    private func isOfChart(_ change: TargetChange) -> Bool {
        let isOrdinary: Bool = !chartKinds.isEmpty && !change.kind.isOwn && ProtectedKinds.reason(change.kind) == nil
        guard isOrdinary || chartKinds.contains(change.kind), let direct = change.direct, direct.verb != .connect,
            !direct.otherFields.contains(where: { $0.to == "kubernetes.io/service-account-token" })
        else { return false }
        return direct.verb == .create || change.isHelmHook || change.labels["app.kubernetes.io/managed-by"] == "Helm"
    }

    func mayCover(_ kind: TargetKind, in namespace: String) -> Bool {
        kinds.contains(kind) && match.namespaceAnswer(namespace, labels: nil) != .no
    }

    package var namespaces: [String] { match.namespaces }
    package var namespaceSelector: LabelSelector? { match.namespaceSelector }
}
