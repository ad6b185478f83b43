import Findings
import InterlockAPI
import JSON
import KubeCore

/// The entry of `spec.allow` that would let a refused change pass, and nothing wider.
extension PolicySet {
    /// The policy to which an administrator should add an entry for a kind; nil if that takes a new policy.
    ///
    /// An entry applies to all that its policy matches, so only a policy that already allows something qualifies, and the one
    /// that selects by the most criteria is preferred.
    func placeForAllowance(of kind: TargetKind, for request: ChangeRequest) -> String? {
        policies.filter { policy in
            let match: PolicyMatch = policy.content.match
            return policy.isEnforced && policy.problems.isEmpty && policy.content.allow?.isEmpty == false
                && policy.content.matchConditions.isEmpty && match.objectSelector == nil && match.operations.isEmpty
                && policy.matches(kind) && match.answer(for: request) == .surely
        }.max { $0.content.match.criteria < $1.content.match.criteria }?.name
    }
}

extension PolicyMatch {
    fileprivate var criteria: Int {
        [isAboutRequesters, !namespaces.isEmpty, namespaceSelector != nil, !kinds.isEmpty].count { $0 }
    }
}

extension GateInput {
    /// How an administrator can let the request pass without the baseline approval; nil if no entry would do only that, or
    /// if the cause of the impact already names the field of an allowance.
    var allowanceAdvice: String? {
        let high: [DecodedChange] = zip(changes, impacts).filter { $1 >= .high }.map(\.0)
        guard request.agent != nil, high.count == 1, let change = high.first, change.allowances.excess.isEmpty,
            change.harms.isEmpty,
            change.workload?.isSteep(after: change.earlierPods) != true
        else { return nil }
        let missing: [AllowedAction.Found] = change.missingActions
        // The arguments of a command can be secret, so no line can be offered for it.
        guard !missing.isEmpty, !missing.contains(where: { $0.action == .exec }),
            change.fieldsWithoutAction.isEmpty
        else { return nil }
        var entry: String = "actions: [\(missing.map(\.action.rawValue).joined(separator: ", "))]"
        entry += ", kinds: [\(change.change.kind.rawValue)]"
        for (action, fields) in missing { entry += Self.settings(for: action, fields) }
        let kinds: WorkloadKinds = context.policies.workloadKinds
        if missing.contains(where: { [.create, .scale].contains($0.action) }), kinds.mayRunPods(change.change.kind) {
            // Without ceilings, the entry would allow workloads of any size.
            guard let size = LeasedSize(of: change, kinds) else { return nil }
            entry += ", upTo: {\(ceilings(for: size))}"
        }
        let policy: String? = context.policies.placeForAllowance(of: change.change.kind, for: request)
        return FindingSentence.advice(toAllow: entry, in: policy)
    }

    /// The ceilings that just admit a workload of this size.
    private func ceilings(for size: LeasedSize) -> String {
        func whole(_ amount: Double) -> String { max(1, amount.rounded(.up)).factorText }
        let hourly: String = size.gpus > 0 ? "hourly: \"\(whole(estimate.hourlyDelta.approximate))\", " : ""
        return hourly
            + "gpus: \(size.gpus), pods: \(max(1, size.pods)), cpus: \"\(whole(Double(size.milliCPUs) / 1_000))\", "
            + "memory: \(whole(Double(size.memoryMiB) / 1_024))Gi"
    }

    /// What the entry needs besides its action, where the defaults would not admit these fields.
    private static func settings(for action: AllowedAction, _ fields: [FieldDifference]) -> String {
        switch action {
        case .scale: return fields.contains { $0.to == 0 } ? ", minReplicas: 0" : ""
        case .setImage:
            let others: [String] = fields.otherRepositories
            return others.isEmpty ? "" : ", repositories: \(others.json.text())"
        case .setResources:
            let factors: [Double] = fields.compactMap { field in
                guard let old = AllowanceBounds.amount(field.from), let new = AllowanceBounds.amount(field.to)
                else { return nil }
                return max(old, new) / min(old, new)
            }
            guard let factor = factors.max(), factor > 2, factor < 1e6 else { return "" }
            return ", maxFactor: \"\(factor.rounded(.up).factorText)\""
        default: return ""
        }
    }
}

extension DecodedChange {
    /// Its actions that no allowance lists.
    var missingActions: [AllowedAction.Found] {
        // A cleanup comes last, and is the narrower of the two actions for a deletion.
        change.operation == .delete
            ? actions.suffix(1) : actions.filter { $0.fields.contains { unlisted.contains($0.path) } }
    }

    /// The paths of the fields that need an approval whichever actions a policy lists.
    var fieldsWithoutAction: [String] {
        let paths = Set(missingActions.flatMap(\.fields).map(\.path))
        return unlisted.filter { !paths.contains($0) && !isImpliedPolicyType($0) }
    }

    /// The API server derives the types of a new NetworkPolicy from its rules. A type without rules denies traffic, so it counts.
    private func isImpliedPolicyType(_ path: String) -> Bool {
        guard change.before == nil, path.hasPrefix("/spec/policyTypes"),
            let types = change.after?["policyTypes"]?.arrayValue
        else { return false }
        return types.allSatisfy { change.after?[$0.stringValue?.lowercased() ?? ""] != nil }
    }
}

extension [FieldDifference] {
    /// For changed images: the repositories that their containers did not use before.
    var otherRepositories: [String] {
        compactMap { field in
            let new: String = AllowanceBounds.repository(of: field.to)
            return new == AllowanceBounds.repository(of: field.from) ? nil : new
        }.withoutRepetition
    }
}
