import InterlockAPI
import KubeCore

/// A compiled policy with its errors. It is compiled once for each version of the policy.
///
/// This is a class, like the other large values that each policy review uses, because copying them takes longer than
/// deciding.
public final class CompiledPolicy: Sendable {
    public let name: String
    /// Nil if the policy could not be decoded.
    public let spec: GuardPolicySpec?
    /// The policy's errors. A policy with any error blocks all matching changes. See `docs/decisions/0003`.
    public let problems: [PolicyProblem]
    /// Entries that can match nothing. They are reported and block nothing, because stored policies must keep working.
    public let ignoredEntries: [PolicyProblem]
    let rules: CompiledRules
    /// The bounds and budget amounts that it sets.
    let bounds: [SetBound]
    let freezes: [Freeze]
    /// For the days and months of the budget; nil without a budget, or where its time zone does not exist.
    public let budgetZone: (any TimeZoneRules)?
    /// Identifies the content. Policies that could not be decoded share one.
    public let contentDigest: String
    /// A policy that cannot be read is enforced.
    public let enforcement: Enforcement
    let isEnforced: Bool
    /// As messages name it: `policy gpu-guard`.
    let title: String
    let isReadable: Bool
    /// The spec or, for a policy that cannot be decoded, an empty spec that matches everything. Prefer this to the
    /// optional `spec`, because reading one field through the optional can copy the whole value.
    let content: GuardPolicySpec
    /// The longest time that a person may take to approve.
    let longestWindow: DurationString
    /// The checks of `bounds` that limit a sum over pools.
    let totalChecks: [TotalCheck]
    package let allowances: Allowances
    /// The kinds that it matches or opens by name. Interlock reads and estimates objects only of named kinds.
    package let namedKinds: [TargetKind]
    let audit: AgentAudit?
    let workloadKinds: [CompiledWorkloadKind]
    /// For a budget per team: the team of each namespace.
    package let teams: Teams
    /// Equal for policies that have the same totals.
    let totalsKey: String

    init(
        name: String, spec: GuardPolicySpec?, bounds: [SetBound] = [], problems: [PolicyProblem], rules: CompiledRules,
        freezes: [Freeze] = [], budgetZone: (any TimeZoneRules)? = nil, workloadKinds: [CompiledWorkloadKind] = [],
        teams: Teams = Teams()
    ) {
        self.workloadKinds = workloadKinds
        self.teams = teams
        self.name = name
        self.spec = spec
        self.problems = problems
        self.rules = rules
        self.freezes = freezes
        self.budgetZone = budgetZone
        self.bounds = bounds
        ignoredEntries = spec.map { EntryCheck($0, bounds).ignored } ?? []
        contentDigest = spec.map { ContentDigest.sha256($0.json) } ?? ""
        totalsKey = teams.names.isEmpty ? contentDigest : contentDigest + ContentDigest.sha256(teams.names.json)
        enforcement = spec?.enforcement ?? .enforce
        isEnforced = enforcement == .enforce
        title = Self.title(of: name)
        isReadable = spec != nil
        content = spec ?? GuardPolicySpec()
        allowances = Allowances(content)
        audit = AgentAudit(policy: name, content)
        namedKinds = (content.match.kinds + allowances.openKinds + (audit?.kinds ?? [])).withoutRepetition
        // A rule with a short `validFor` must not lower the worst case, and so let more through.
        longestWindow = content.approvals.map(\.validFor).reduce(.hours(4), max)
        totalChecks = bounds.flatMap(\.limit.checks).compactMap {
            if case .total(let check) = $0 { check } else { nil }
        }
    }

    /// The label of namespaces that names their team; nil unless the budget is per team.
    package var teamLabel: String? {
        content.budget.flatMap { $0.division == .team ? $0.teamLabel ?? Budget.defaultTeamLabel : nil }
    }

    /// The policy with the teams of these namespaces, if its budget is per team.
    ///
    /// - Parameter namespaces: the labels of each namespace.
    package func withTeams(of namespaces: @autoclosure () -> [String: [String: String]]) -> CompiledPolicy {
        guard let teamLabel else { return self }
        return CompiledPolicy(
            name: name, spec: spec, bounds: bounds, problems: problems, rules: rules, freezes: freezes,
            budgetZone: budgetZone, workloadKinds: workloadKinds,
            teams: Teams(namespaces().compactMapValues { $0[teamLabel] }))
    }

    /// The policy as it would be with `enforcement: Enforce`.
    var enforced: CompiledPolicy {
        guard !isEnforced else { return self }
        var spec = content
        spec.enforcement = .enforce
        return CompiledPolicy(
            name: name, spec: spec, bounds: bounds, problems: problems, rules: rules, freezes: freezes,
            budgetZone: budgetZone, workloadKinds: workloadKinds, teams: teams)
    }

    static func title(of name: String) -> String { "policy \(name)" }

    /// Whether both have the same content, and so the same verdicts.
    public func isSame(as other: CompiledPolicy) -> Bool {
        name == other.name && totalsKey == other.totalsKey && problems == other.problems
    }
}

/// All policies of a cluster, sorted.
public struct PolicySet: Sendable {
    public let policies: [CompiledPolicy]
    /// From all policies, whatever they match and whether they are enforced.
    public let identities: [PersonIdentity]
    let hasRules: Bool
    /// The enforced, valid policies that allow an action.
    let allowing: [CompiledPolicy]
    /// Whether an allowance can cover the labels of pods, or may come to: a preview of a longer list needs their effects.
    let needsLabelEffects: Bool
    /// False only if no expression reads `cost`, and no allowance has a ceiling for it.
    let mayReadCost: Bool
    /// From all policies, too.
    package let workloadKinds: WorkloadKinds

    public init(_ policies: [CompiledPolicy]) {
        // Names are unique in a cluster, but not in files for the command line.
        self.policies = policies.sorted { ($0.name, $0.contentDigest) < ($1.name, $1.contentDigest) }
        identities = self.policies.flatMap { $0.spec?.identities ?? [] }
        hasRules = policies.contains { !$0.rules.isEmpty }
        allowing = self.policies.filter { $0.isEnforced && $0.problems.isEmpty && $0.allowances.hasActions }
        needsLabelEffects = policies.contains { $0.audit != nil || $0.content.allow?.isEmpty == false }
        mayReadCost = policies.contains { policy in
            policy.rules.mayReadCost || policy.allowances.entries.contains { $0.allowance.upTo?.hourly != nil }
        }
        workloadKinds = WorkloadKinds(self.policies)
    }

    /// Compiles a policy and finds all its errors.
    ///
    /// - Parameter zones: the time zones for its schedules and its budget.
    public static func compile(
        _ policy: GuardPolicy, zones: any TimeZoneDatabase = SystemTimeZones()
    ) -> CompiledPolicy {
        let bounds = SetBound.all(of: policy)
        var problems = PolicyCheck(policy.spec, bounds).problems
        let rules = CompiledRules(policy.spec, problems: &problems)
        let freezes = freezes(of: policy.spec, zones: zones, problems: &problems)
        let zone = budgetZone(of: policy.spec, zones: zones, problems: &problems)
        let kinds = policy.spec.workloadKinds.enumerated().map {
            CompiledWorkloadKind($1, at: "spec.workloadKinds[\($0)]")
        }
        return CompiledPolicy(
            name: policy.metadata.name, spec: policy.spec, bounds: bounds,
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

    /// A policy that could not be decoded. It blocks everything, because it is not known what it matches.
    public static func undecodable(name: String, failure: DecodingFailure) -> CompiledPolicy {
        CompiledPolicy(
            name: name, spec: nil, problems: [PolicyProblem(field: failure.field, message: failure.message)],
            rules: .none)
    }
}
