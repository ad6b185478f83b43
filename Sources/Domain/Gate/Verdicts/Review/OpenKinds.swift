import Findings
import InterlockAPI
import JSON
import KubeCore

/// Tasks can change kinds other than Interlock's own only if an enforced policy opens the kind.
///
/// Otherwise an agent could use the controller's permissions to change anything that the controller can write.
enum OpenKinds {
    /// - Parameter scopes: the enforced policies that match.
    static func denials(of input: GateInput, _ scopes: [PolicyScope]) -> [RuleVerdict] {
        input.changes.enumerated().flatMap { index, change -> [RuleVerdict] in
            let kind = change.change.kind
            guard !kind.isOwn, kind != .grant, !input.context.policies.audits(change.change, of: input.request) else {
                return []
            }
            let place = VerdictPlace(change: change.change.stepName)
            let matching = scopes.filter { $0.sure.contains(index) && $0.policy.problems.isEmpty }
            if let finding = problem(with: change, input, matching) {
                return [denial("kind", .closedTarget, finding, at: place)]
            }
            var policy: String? { input.context.policies.placeForAllowance(of: kind, for: input.request) }
            guard matching.contains(where: { $0.policy.allowances.openKinds.contains(kind) }) else {
                if input.request.isManifest { return [] }
                let finding: Finding = input.context.policies.finding(
                    onClosed: kind, of: change.title, through: change.change.through, for: input.request)
                return [denial("kind", .closedTarget, finding, at: place)]
            }
            let allowed: [String] =
                matching.flatMap(\.policy.allowances.entries).filter { $0.applies(to: kind) }
                .flatMap(\.allowance.serviceAccounts)
                + (change.change.state.isGranted ? input.request.grant?.status.terms.serviceAccounts ?? [] : [])
            let earlier = (change.hasAccessOfRepair ? change.pods : change.podsBefore)?.serviceAccounts ?? []
            return (change.pods?.serviceAccounts ?? []).filter { !earlier.contains($0) && !allowed.matchesName($0) }.map
            { account in
                denial(
                    "serviceAccounts", .bound,
                    .serviceAccountNotAllowed(target: change.title, account: account, policy: policy),
                    at: VerdictPlace(taskField: "spec.changes", change: change.change.stepName)
                )
            }
        }
    }

    /// A chart or a generator can choose such a name, so a person decides about a direct write of it.
    static func reservedName(in input: GateInput) -> Finding? {
        input.changes.first { $0.change.takesDeliveryName && $0.change.direct != nil }.map {
            .nameReserved(target: $0.title)
        }
    }

    /// The template of a warm pool can have GPUs and a service account, so a policy has to list the pool.
    static func sandboxDenials(of input: GateInput, _ scopes: [PolicyScope]) -> [RuleVerdict] {
        guard let pool = input.request.warmPool,
            !scopes.filter({ !$0.sure.isEmpty }).flatMap(\.policy.allowances.entries).flatMap(\.allowance.warmPools)
                .matchesName(pool)
        else { return [] }
        let policy: String? = input.changes.first.flatMap {
            input.context.policies.placeForAllowance(of: $0.change.kind, for: input.request)
        }
        return [
            denial(
                "warmPools", .warmPool,
                .warmPoolNotAllowed(warmPool: pool, policy: policy),
                at: VerdictPlace(taskField: "spec.sandbox")
            )
        ]
    }

    private static func problem(with change: DecodedChange, _ input: GateInput, _ scopes: [PolicyScope]) -> Finding? {
        let target = change.change
        if ProtectedKinds.isOpenable(target.kind), target.direct != nil, target.through == nil {
            return problem(withProtected: change, input, scopes)
        }
        if target.kind == .node, target.direct?.verb == .update {
            return change.onlyAction == .cordon || change.onlyAction == .uncordon
                ? nil : .nodeChangeNotAllowed(target: change.title)
        }
        let kinds = input.context.policies.workloadKinds
        if let reason = ActedTarget.all(of: target, kinds).lazy.compactMap({ $0.protection(from: target) }).first {
            return .targetProtected(cause: reason)
        }
        if let reason = kinds.whyTargetIsUnknown(after: target) {
            return .notCheckable(target: change.title, cause: "the workload that it scales is unknown: \(reason)")
        }
        if target.takesDeliveryName, target.direct == nil { return .nameReserved(target: change.title) }
        return ProtectedKinds.reason(
            target.kind, labels: target.labels, namespace: input.request.namespace,
            controllerNamespace: input.context.signers.namespace
        ).map { .targetProtected(cause: "\(change.title): \($0)") }
    }

    /// Only an entry of `spec.allow` opens such a kind. A policy that merely matches it, as released ones can, does not.
    private static func problem(withProtected change: DecodedChange, _ input: GateInput, _ scopes: [PolicyScope])
        -> Finding?
    {
        let (target, kind) = (change.change, change.change.kind)
        var reason: String? = ProtectedKinds.reason(
            toProtect: kind, labels: target.labels, in: input.request.namespace, input.context.signers.namespace)
        if change.differences.contains(where: { $0.to == "kubernetes.io/service-account-token" }) {
            reason = "Kubernetes would fill it with the token of a service account; a human must make this change"
        } else if !scopes.contains(where: { $0.policy.allowances.names(kind) }) {
            reason =
                "\(kind.rawValue) is a protected kind; a human must make this change, unless an administrator lists the kind in spec.allow of an enforced GuardPolicy"
        }
        return reason.map { .targetProtected(cause: "\(change.title): \($0)") }
    }

    private static func denial(_ rule: String, _ kind: RuleKind, _ finding: Finding, at place: VerdictPlace)
        -> RuleVerdict
    {
        RuleVerdict(policy: RuleName.baseline, rule: rule, kind: kind, decision: .deny, finding: finding, place: place)
    }
}

extension PolicySet {
    /// Why a task cannot change a kind at all; nil if a policy may allow it.
    ///
    /// Asked before the target is read: the plan of a change shows values that the requester may not be allowed to read.
    package func denial(of target: ChangeTarget, through actor: String? = nil, for request: ChangeRequest) -> Finding? {
        let (kind, title) = (target.kind, "\(target.kind.name) \(target.name)")
        if kind.isOwn { return nil }
        if let reason = ProtectedKinds.reason(kind) { return .targetProtected(cause: "\(title): \(reason)") }
        if isOpen(kind, for: request) { return nil }
        return finding(onClosed: kind, of: title, through: actor, for: request)
    }

    fileprivate func finding(
        onClosed kind: TargetKind, of target: String, through actor: String?, for request: ChangeRequest
    ) -> Finding {
        let isTask: Bool = request.changes.allSatisfy { $0.direct == nil }
        return .kindNotAllowed(
            target: target, kind: kind.rawValue, through: actor, policy: placeForAllowance(of: kind, for: request),
            auditingPolicy: isTask ? policies.first { $0.audit?.covers(kind, of: request) == true }?.name : nil)
    }
}

extension TargetChange {
    fileprivate var takesDeliveryName: Bool { before == nil && ProtectedKinds.isDeliveryName(target, of: kind) }
}
