import InterlockAPI
import KubeCore

/// One bound of a GuardPolicy: its name, the fields that it limits, its checks, and its text for people.
///
/// The gate, the review of admitted objects, the check of policies, `interlock policy explain` and `interlock check` find
/// bounds only in `all`. A new bound needs a field in InterlockAPI and one entry in one of the lists.
public struct PolicyBound: Sendable {
    /// The rule in verdicts: `maxGPUs`, or `budget.maxHourly` for an amount of a budget.
    public let name: String
    public let kind: RuleKind
    /// `interlock check` marks the first of these that a file contains.
    public let fields: [LimitedField]
    /// The policy's field below `spec`: `bounds.maxGPUs`.
    let path: String
    /// Nil if the policy does not set the bound.
    let limit: @Sendable (GuardPolicySpec) -> BoundLimit?

    /// In the order in which the gate checks them.
    public static let all = nameLists + requirements + poolSizes + counts + amounts + jobs

    /// - Parameter limit: makes the checks of the value that a policy sets.
    init<Value: Sendable>(
        _ name: String, _ value: @escaping @Sendable (PolicyBounds) -> Value?, kind: RuleKind = .bound,
        limits fields: [LimitedField],
        limit: @escaping @Sendable (Value, PolicyBounds) -> BoundLimit
    ) {
        self.name = name
        self.kind = kind
        self.fields = fields
        path = "bounds.\(name)"
        self.limit = { spec in
            guard let bounds = spec.bounds, let value = value(bounds) else { return nil }
            return limit(value, bounds)
        }
    }

    /// An amount of the budget, which limits what pools cost.
    init(
        budget field: String, _ amount: @escaping @Sendable (Budget) -> Money?, kind: RuleKind,
        limit: @escaping @Sendable (Money, Budget) -> BoundLimit
    ) {
        name = "budget.\(field)"
        self.kind = kind
        fields = LimitedField.size
        path = name
        self.limit = { spec in
            guard let budget = spec.budget, let amount = amount(budget) else { return nil }
            return limit(amount, budget)
        }
    }

    /// What a policy denies because of this bound, a phrase each; empty if the policy does not set it.
    public func denials(by spec: GuardPolicySpec) -> [String] { limit(spec)?.denies ?? [] }

    /// Whether it is a field of `spec.bounds`, and no amount of the budget.
    var isInBounds: Bool { !kind.isBudget }

    var rule: PolicyRule { PolicyRule(name: name, kind: kind) }

    /// Where a request violates the bound.
    ///
    /// - Parameter change: nil for the request as a whole.
    func place(in change: DecodedChange?, value: String? = nil) -> VerdictPlace {
        var place = VerdictPlace(change: change?.change.stepName, value: value)
        for field in fields {
            switch field {
            case .target(_, let path): place.fields.append(path)
            case .task(let path): place.taskField = place.taskField ?? path
            }
        }
        // `maxLease` limits a field of tasks and a field of pools.
        if change != nil, !place.fields.isEmpty { place.taskField = nil }
        return place
    }

    /// The kinds of targets that have one of the fields.
    var kinds: [TargetKind] {
        TargetKind.allCases.filter { kind in
            fields.contains { if case .target(kind, _) = $0 { true } else { false } }
        }
    }

    /// Whether it limits a field of tasks, too.
    var limitsTasks: Bool { fields.contains { if case .task = $0 { true } else { false } } }
}

/// A bound that a policy sets.
final class SetBound: Sendable {
    let bound: PolicyBound
    let limit: BoundLimit
    private init(_ bound: PolicyBound, limit: BoundLimit) {
        self.bound = bound
        self.limit = limit
    }

    static func all(of spec: GuardPolicySpec) -> [SetBound] {
        PolicyBound.all.compactMap { bound in
            bound.limit(spec).map { SetBound(bound, limit: $0) }
        }
    }
}
