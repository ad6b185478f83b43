import InterlockAPI
import KubeCore

extension PolicySet {
    /// Compiles a policy and finds all its errors.
    ///
    /// - Parameter zones: the time zones for its schedules and its budget.
    public static func compile(
        _ policy: GuardPolicy, zones: any TimeZoneDatabase = SystemTimeZones()
    ) -> CompiledPolicy {
        let bounds = SetBound.all(of: policy.spec)
        var problems = PolicyCheck(policy.spec, bounds).problems
        let rules = CompiledRules(policy.spec, problems: &problems)
        let freezes = freezes(of: policy.spec, zones: zones, problems: &problems)
        let zone = budgetZone(of: policy.spec, zones: zones, problems: &problems)
        let kinds = policy.spec.workloadKinds.enumerated().map {
            CompiledWorkloadKind($1, at: "spec.workloadKinds[\($0)]")
        }
        return CompiledPolicy(
            name: policy.metadata.name, spec: policy.spec, limits: PolicyLimits(bounds, of: policy.spec),
            problems: problems + kinds.flatMap(\.problems),
            rules: rules, freezes: freezes, budgetZone: zone, workloadKinds: kinds)
    }

    private static func budgetZone(
        of spec: GuardPolicySpec, zones: any TimeZoneDatabase, problems: inout [PolicyProblem]
    ) -> (any TimeZoneRules)? {
        guard let budget = spec.budget else { return nil }
        let name = budget.timeZone ?? "UTC"
        if let zone = zones.zone(named: name) { return zone }
        problems.append(PolicyProblem(field: "spec.budget.timeZone", message: zones.problem(withZone: name)))
        return nil
    }

    private static func freezes(
        of spec: GuardPolicySpec, zones: any TimeZoneDatabase, problems: inout [PolicyProblem]
    ) -> [Freeze] {
        var names: Set<String> = []
        var freezes: [Freeze] = []
        for (index, window) in spec.freeze.enumerated() {
            let field = "spec.freeze[\(index)]"
            if !names.insert(window.name).inserted {
                problems.append(PolicyProblem(field: field + ".name", message: "\(window.name) is listed twice"))
            }
            do throws(PolicyProblem) {
                freezes.append(try Freeze(window, zones: zones))
            } catch {
                problems.append(PolicyProblem(field: field + error.field, message: error.message))
            }
        }
        return freezes
    }
}

extension PolicyLimits {
    fileprivate init(_ bounds: [SetBound], of spec: GuardPolicySpec) {
        self.init(
            totals: bounds.totalChecks.map { Total(measure: $0.measure, per: $0.per, ceiling: $0.ceiling) },
            ignoredEntries: EntryCheck(spec, bounds).ignored, checks: bounds)
    }
}

extension CompiledPolicy {
    /// The bounds and budget amounts that it sets.
    var bounds: [SetBound] { limits.checks as? [SetBound] ?? SetBound.all(of: content) }
}

extension [SetBound] {
    var totalChecks: [TotalCheck] {
        flatMap(\.limit.checks).compactMap { if case .total(let check) = $0 { check } else { nil } }
    }
}
