import InterlockAPI
import JSON
import KubeCore

/// Which policies govern the writes that agents make themselves.
extension PolicySet {
    /// The policy that evaluates a direct write and counts it in its status; nil if none matches the requester and
    /// namespace.
    ///
    /// A policy that lists the kind takes priority. Any other kind is denied as soon as one enforced policy lists
    /// kinds, and is only audited while all policies are in Audit or Warn mode. See `docs/decisions/0045`.
    package func governing(_ kind: TargetKind, for request: ChangeRequest) -> CompiledPolicy? {
        let matching = policies.filter { $0.isReadable && $0.content.match.answer(for: request) == .surely }
        let naming = matching.filter { $0.content.match.kinds.contains(kind) }
        return naming.first(where: \.isEnforced) ?? naming.first
            ?? matching.first { $0.isEnforced && $0.content.match.kinds.contains { !$0.isOwn } }
            ?? matching.first { !$0.isEnforced } ?? matching.first
    }

    /// Whether the change is only audited: rules of enforced policies can still stop it, but an unlisted kind or the
    /// baseline approval cannot.
    package func audits(_ change: TargetChange, of request: ChangeRequest) -> Bool {
        request.changes.contains { $0.direct != nil } && governing(change.kind, for: request)?.isEnforced == false
    }

    func audits(_ request: ChangeRequest) -> Bool {
        !request.changes.isEmpty && request.changes.allSatisfy { $0.through != nil || audits($0, of: request) }
    }

    /// The kind that a policy lists for a resource. A review of a subresource names only the kind of that subresource.
    package func listedKind(of resource: ResourceKind) -> TargetKind? {
        policies.lazy.flatMap(\.content.match.kinds).first { kind in
            let name: String = kind.name.lowercased()
            return kind.group == resource.group
                && [name, name + "s", name + "es", name.dropLast() + "ies"].contains(resource.plural)
        }
    }

    /// A halt stops agents whatever the enforcement of its policy, as it does for their tasks at the API server.
    package func halting(_ request: ChangeRequest) -> CompiledPolicy? {
        policies.first { policy in
            policy.content.halt && request.changes.contains { policy.answer(for: $0, of: request) != .no }
        }
    }

    /// Whether it is worth reading the revisions of the target. A restart alone never is an undo.
    package func mayBeUndo(_ change: TargetChange) -> Bool {
        guard let before = change.before?["template"], let after = change.after?["template"],
            policies.contains(where: { $0.content.routine.contains { $0.operation == .undoRollout } })
        else { return false }
        return JSONDifference.between(before: before, after: after).contains {
            $0.to == nil || FieldPath($0.path).steps.last != WrittenContent.restartAnnotation
        }
    }

    /// The same policies as they would be with `enforcement: Enforce`.
    package var enforcingAll: PolicySet { PolicySet(policies.map(\.enforced)) }
}

extension Gate {
    /// The highest replica counts, between those before and after a change, that require no approval and that are not
    /// denied.
    ///
    /// Each is nil if not even one additional replica qualifies, or if the request is not a scale-up of a single
    /// workload.
    package static func largestScale(of request: ChangeRequest, in context: GateContext) -> (
        allowed: Int?, approvable: Int?
    ) {
        guard request.changes.count == 1, let old = request.changes[0].before?["replicas"]?.integerValue,
            let new = request.changes[0].after?["replicas"]?.integerValue, (0..<max(0, new)).contains(old)
        else { return (nil, nil) }
        func largest(upTo worst: Decision) -> Int? {
            var (passing, failing, smaller) = (old, new, request)
            while failing - passing > 1 {
                let middle = passing + (failing - passing) / 2
                smaller.changes[0].after?["replicas"] = .integer(middle)
                if assess(smaller, in: context).verdict.decision <= worst { passing = middle } else { failing = middle }
            }
            return passing > old ? Int(clamping: passing) : nil
        }
        return (largest(upTo: .warn), largest(upTo: .requireApproval))
    }
}
