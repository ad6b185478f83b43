import InterlockAPI
import JSON
import KubeCore

/// Which policies govern the writes that agents make themselves.
extension PolicySet {
    /// The policy whose status counts a direct write; nil if none matches the requester and namespace. It decides nothing.
    package func counting(_ change: TargetChange, of request: ChangeRequest) -> String? {
        if let audit = audit(of: change, of: request) { return audit.policy }
        func rank(_ policy: CompiledPolicy) -> Int {
            let kinds: [TargetKind] = policy.allowances.openKinds
            return (policy.isEnforced ? 4 : 0) + (kinds.contains(change.kind) ? 2 : 0) + (kinds.isEmpty ? 0 : 1)
        }
        let matching = policies.filter { $0.isReadable && $0.content.match.answer(for: request) == .surely }
        return (matching.filter { !$0.allowances.openKinds.isEmpty }.max { rank($0) < rank($1) } ?? matching.first)?
            .name
    }

    /// Whether the change is only audited: rules of enforced policies can still stop it, but the built-in rules cannot.
    package func audits(_ change: TargetChange, of request: ChangeRequest) -> Bool {
        request.changes.contains { $0.direct != nil } && audit(of: change, of: request) != nil
    }

    /// Whether an audit covers the requester, and no enforced policy opens a kind to it.
    package func onlyAudits(_ request: ChangeRequest) -> Bool {
        policies.contains { $0.audit?.covers(request) == true }
            && !policies.contains { policy in
                policy.isEnforced && !policy.allowances.openKinds.isEmpty
                    && policy.content.match.answer(for: request) == .surely
            }
    }

    /// An audit never takes a kind back from a policy that already enforces it.
    private func audit(of change: TargetChange, of request: ChangeRequest) -> AgentAudit? {
        let audit: AgentAudit? = policies.lazy.compactMap(\.audit).first { $0.covers(change, of: request) }
        return audit == nil || isOpen(change.kind, for: request) ? nil : audit
    }

    func audits(_ request: ChangeRequest) -> Bool {
        !request.changes.isEmpty && request.changes.allSatisfy { $0.through != nil || audits($0, of: request) }
    }

    /// The kind that a policy lists for a resource. A review of a subresource names only the kind of that subresource.
    package func listedKind(of resource: ResourceKind) -> TargetKind? {
        policies.lazy.flatMap(\.namedKinds).first {
            $0.group == resource.group
                && [$0.name.lowercased(), $0.name.lowercased() + "s", $0.usualPlural].contains(resource.plural)
        }
    }

    /// A halt stops agents whatever the enforcement of its policy, as it does for their tasks at the API server.
    package func halting(_ request: ChangeRequest) -> CompiledPolicy? {
        policies.first { policy in
            policy.content.halt && request.changes.contains { policy.answer(for: $0, of: request) != .no }
        }
    }

    /// Whether it is worth reading the revisions of the target. A restart alone never is an undo.
    package func mayBeUndo(_ change: TargetChange, in namespace: String) -> Bool {
        guard let before = change.before?["template"], let after = change.after?["template"],
            allows(.undoRollout, on: change.kind)
                || policies.contains(where: { $0.audit?.mayCover(change.kind, in: namespace) == true })
        else { return false }
        return JSONDifference.between(before: before, after: after).contains {
            $0.to == nil || FieldPath($0.path).steps.last != WrittenContent.restartAnnotation
        }
    }

    package func allows(_ action: AllowedAction, on kind: TargetKind) -> Bool {
        policies.contains { $0.allowances.entries.contains { $0.applies(action, to: kind) } }
    }

    /// The same policies as they would be with `enforcement: Enforce`.
    package var enforcingAll: PolicySet { PolicySet(policies.map(\.enforced)) }
}

extension TargetKind {
    /// The name of its resource by the convention that almost all kinds follow.
    package var usualPlural: String {
        let name: String = name.lowercased()
        if name == "endpoints" { return name }
        if ["s", "x", "ch", "sh"].contains(where: name.hasSuffix) { return name + "es" }
        let followsConsonant: Bool = name.dropLast().last.map { !"aeiou".contains($0) } ?? false
        return name.hasSuffix("y") && followsConsonant ? name.dropLast() + "ies" : name + "s"
    }
}
