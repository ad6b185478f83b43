import Findings
import InterlockAPI
import KubeCore

/// Tasks can change kinds other than Interlock's own only if an enforced policy lists the kind.
///
/// Otherwise an agent could use the controller's permissions to change anything that the controller can write.
enum OpenKinds {
    /// - Parameter scopes: the enforced policies that match.
    static func denials(of input: GateInput, _ scopes: [PolicyScope]) -> [RuleVerdict] {
        input.changes.enumerated().flatMap { index, change -> [RuleVerdict] in
            let kind = change.change.kind
            guard !kind.isOwn, !input.context.policies.audits(change.change, of: input.request) else { return [] }
            let place = VerdictPlace(change: change.change.stepName)
            let matching = scopes.filter { $0.sure.contains(index) && $0.policy.problems.isEmpty }
            if let finding = problem(with: change, input) { return [denial("kind", .closedTarget, finding, at: place)] }
            guard matching.contains(where: { $0.policy.spec?.match.kinds.contains(kind) == true }) else {
                if input.request.isManifest { return [] }
                let finding = Finding.kindNotAllowed(
                    target: change.title, kind: kind.rawValue, through: change.change.through)
                return [denial("kind", .closedTarget, finding, at: place)]
            }
            // A deny list alone allows nothing, because it cannot cover service accounts that are created later.
            if matching.contains(where: { $0.policy.spec?.bounds?.serviceAccounts?.allow.isEmpty == false }) {
                return []
            }
            let earlier = change.podsBefore?.serviceAccounts ?? []
            return (change.pods?.serviceAccounts ?? []).filter { !earlier.contains($0) }.map { account in
                denial(
                    "serviceAccounts", .bound,
                    .serviceAccountNotAllowed(target: change.title, account: account),
                    at: VerdictPlace(taskField: "spec.changes", change: change.change.stepName)
                )
            }
        }
    }

    /// The template of a warm pool can have GPUs and a service account, so a policy has to list the pool.
    static func sandboxDenials(of input: GateInput, _ scopes: [PolicyScope]) -> [RuleVerdict] {
        guard let pool = input.request.warmPool,
            !scopes.contains(where: { !$0.sure.isEmpty && $0.policy.spec?.bounds?.warmPools?.allow.isEmpty == false })
        else { return [] }
        return [
            denial(
                "warmPools", .warmPool,
                .warmPoolNotAllowed(warmPool: pool),
                at: VerdictPlace(taskField: "spec.sandbox")
            )
        ]
    }

    private static func problem(with change: DecodedChange, _ input: GateInput) -> Finding? {
        let target = change.change
        if target.kind == .node, target.direct?.verb == .update {
            let operation = change.routine?.onlyOperation(of: change)
            return operation == .cordon || operation == .uncordon
                ? nil : .nodeChangeNotAllowed(target: change.title)
        }
        let kinds = input.context.policies.workloadKinds
        if let reason = ActedTarget.all(of: target, kinds).lazy.compactMap({ $0.protection(from: target) }).first {
            return .targetProtected(cause: reason)
        }
        if let reason = kinds.whyTargetIsUnknown(after: target) {
            return .notCheckable(target: change.title, cause: "the workload that it scales is unknown: \(reason)")
        }
        if target.before == nil, ProtectedKinds.isDeliveryName(target.target, of: target.kind) {
            return .nameReserved(target: change.title)
        }
        return ProtectedKinds.reason(
            target.kind, labels: target.labels, namespace: input.request.namespace,
            controllerNamespace: input.context.signers.namespace
        ).map { .targetProtected(cause: "\(change.title): \($0)") }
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
        let isOpen = policies.contains { policy in
            policy.enforcement == .enforce && policy.problems.isEmpty && policy.spec?.match.kinds.contains(kind) == true
                && policy.spec?.match.answer(for: request) == .surely
        }
        return isOpen ? nil : .kindNotAllowed(target: title, kind: kind.rawValue, through: actor)
    }
}
