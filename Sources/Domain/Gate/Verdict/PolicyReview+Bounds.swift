import InterlockAPI
import KubeCore

extension PolicyReview {
    /// Checks the request against every bound and every amount of the budget that the policy sets.
    mutating func reviewBounds() {
        let (bounds, changes) = (policy.bounds, changes)
        for set in bounds {
            for case .request(let check) in set.limit.checks {
                if let message = check(input.request, set.title) { deny(set.bound, message) }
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
                let title = set.title
                for check in set.limit.checks {
                    switch check {
                    case .target(let denials):
                        for denial in denials(change, title) {
                            deny(set.bound, denial.message, in: change, value: denial.value)
                        }
                    case .size(let denial):
                        let size = PoolGrowth(of: change, from: 0, at: input.context.now)
                        if let message = size.flatMap({ denial($0, title) }) { deny(set.bound, message, in: change) }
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
            for denial in denials(change, set.title) {
                deny(set.bound, denial.message, in: change, value: denial.value)
            }
        case .size(let denial), .growth(let denial):
            reportUnproven(set, change)
            // One denial by each bound is enough.
            for growth in change.extent.growths {
                if let message = denial(growth, set.title) { return deny(set.bound, message, in: change) }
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
            return deny(
                set.bound.rule, "the change cannot be checked against \(set.title): \(problem.message)", at: place)
        }
        for finding in check.findings(total, set.title) {
            switch finding {
            case .denied(let message): deny(set.bound, message)
            case .held(let message):
                deny(
                    PolicyRule(name: set.bound.rule.name, kind: .unknownWorkload), message, at: set.bound.place(in: nil)
                )
            case .unknown(let message, let isUncounted):
                if isUncounted { uncounted.insert(set.bound.rule) }
                reportUnknown(set.bound, message)
            }
        }
    }

    /// A field of a Terraform plan may be known only after it is applied.
    private mutating func reportUnproven(_ set: SetBound, _ change: DecodedChange) {
        guard !change.change.unproven.isEmpty, let first = change.unproven(set.bound.fields) else { return }
        for field in change.change.unproven where field.field == first.field {
            reportUnknown(
                set.bound, "\(change.title) cannot be checked against \(set.title): \(field.reason)", in: change)
        }
    }

    private mutating func reportUnknown(_ bound: PolicyBound, _ message: String, in change: DecodedChange? = nil) {
        add(bound.rule, input.request.allowsUnproven ? .warn : .deny, message, at: bound.place(in: change))
    }

    private mutating func deny(
        _ bound: PolicyBound, _ message: String, in change: DecodedChange? = nil, value: String? = nil
    ) {
        deny(bound.rule, message, at: bound.place(in: change, value: value))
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
