import Findings
import InterlockAPI
import KubeCore

extension PolicyReview {
    /// Checks the request against every bound and every amount of the budget that the policy sets.
    mutating func reviewBounds() {
        let (bounds, changes) = (policy.bounds, changes)
        for set in bounds {
            for case .request(let check) in set.limit.checks {
                if let finding = check(input.request) { deny(set.bound, finding) }
            }
        }
        for change in changes where change.extent.leavesTarget {
            for set in bounds {
                for check in set.limit.checks { review(change, check, of: set) }
            }
        }
        // Bounds on the same total are adjacent, so the total is computed once and reused.
        var total: PolicyTotal?
        for set in bounds {
            for case .total(let check) in set.limit.checks { review(check, of: set, changes, latest: &total) }
        }
    }

    /// Checks the state of objects that are already admitted. Bounds on changes and on totals do not apply.
    mutating func reviewAdmittedBounds() {
        for change in scope.changes {
            for set in policy.bounds {
                for check in set.limit.checks {
                    switch check {
                    case .target(let denials):
                        for finding in denials(change) { deny(set.bound, finding, in: change) }
                    case .size(let denial):
                        let size = PoolGrowth(of: change, from: 0, at: input.context.now)
                        if let finding = size.flatMap(denial) { deny(set.bound, finding, in: change) }
                    case .request, .growth, .total: break
                    }
                }
            }
        }
    }

    private mutating func review(_ change: DecodedChange, _ check: BoundCheck, of set: SetBound) {
        switch check {
        case .request, .total: return
        case .target(let denials):
            // A pool that violates a bound may still become smaller.
            if change.extent.onlyRemovesNodes { return }
            reportUnproven(set, change)
            for finding in denials(change) { deny(set.bound, finding, in: change) }
        case .size(let denial), .growth(let denial):
            reportUnproven(set, change)
            // One denial by each bound is enough.
            for growth in change.extent.growths {
                if let finding = denial(growth) { return deny(set.bound, finding, in: change) }
            }
        }
    }

    private mutating func review(
        _ check: TotalCheck, of set: SetBound, _ changes: [DecodedChange], latest: inout PolicyTotal?
    ) {
        // The built-in price rule reports a cost that is not known.
        if check.measure != .cost { for change in changes { reportUnproven(set, change) } }
        // A per-agent or per-task budget does not limit a change that no agent or task requested.
        guard let scope = input.request.scope(check.per, of: policy) else { return }
        if latest?.measure != check.measure || latest?.scope != scope {
            latest = PolicyTotal(of: policy, check.measure, for: scope, input: input)
        }
        guard let total = latest else { return }
        if let problem = total.unknownIncrease {
            var place = set.bound.place(in: nil)
            place.change = problem.change
            return deny(set.bound.rule, .notCheckable(target: nil, cause: problem.message), at: place)
        }
        for outcome in check.findings(total) {
            switch outcome {
            case .denied(let finding): deny(set.bound, finding)
            case .held(let finding):
                deny(
                    PolicyRule(name: set.bound.rule.name, kind: .unknownWorkload), finding, at: set.bound.place(in: nil)
                )
            case .unknown(let finding, let isUncounted):
                if isUncounted { uncounted.insert(set.bound.rule) }
                reportUnknown(set.bound, finding)
            }
        }
    }

    /// A field of a Terraform plan may be known only after it is applied.
    private mutating func reportUnproven(_ set: SetBound, _ change: DecodedChange) {
        guard !change.change.unproven.isEmpty, let first = change.unproven(set.bound.fields) else { return }
        for field in change.change.unproven where field.field == first.field {
            reportUnknown(
                set.bound, .notCheckable(target: change.title, cause: field.reason), in: change)
        }
    }

    private mutating func reportUnknown(_ bound: PolicyBound, _ finding: Finding, in change: DecodedChange? = nil) {
        add(bound.rule, input.request.allowsUnproven ? .warn : .deny, finding, at: bound.place(in: change))
    }

    private mutating func deny(_ bound: PolicyBound, _ finding: Finding, in change: DecodedChange? = nil) {
        // The name in a list that `interlock check` marks.
        let value: String? =
            switch finding {
            case .nameDenied(let name, _, nil, false), .nameNotAllowed(let name, _, _, nil, false),
                .indexNotEncrypted(_, let name):
                name
            default: nil
            }
        deny(bound.rule, finding, at: bound.place(in: change, value: value))
    }
}

extension ChangeRequest {
    /// The budget scope that the request counts toward; nil if the budget is per agent or per task and the request has
    /// none.
    func scope(_ per: BudgetDivision, of policy: CompiledPolicy) -> SpendScope? {
        let scope = SpendScope(per, policy.teams, namespace: namespace, agent: agent?.name, task: taskName)
        return scope.hasOwner ? scope : nil
    }
}
