import InterlockAPI

extension PolicySet {
    /// Whether an entry of `spec.allow` opens the kind of a change. A policy that also matches the kind, such as one with a
    /// limit, then lets nothing more pass.
    func needsAction(for change: TargetChange, of request: ChangeRequest) -> Bool {
        let opening: [Allowances] = policies.filter {
            $0.isEnforced && $0.allowances.openKinds.contains(change.kind)
                && $0.answer(for: change, of: request) == .surely
        }.map(\.allowances)
        return opening.contains { !$0.isImplicit }
    }

    /// Whether any policy opens a protected kind, so that its objects may be read for a plan.
    package func opens(protected kind: TargetKind) -> Bool {
        ProtectedKinds.isOpenable(kind) && policies.contains { $0.isEnforced && $0.allowances.names(kind) }
    }

    func isOpen(_ kind: TargetKind, for request: ChangeRequest) -> Bool {
        policies.contains { policy in
            policy.isEnforced && policy.problems.isEmpty && policy.allowances.openKinds.contains(kind)
                && policy.content.match.answer(for: request) == .surely
        }
    }
}
