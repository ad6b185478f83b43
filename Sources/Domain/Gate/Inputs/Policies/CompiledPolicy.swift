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
    /// The policy's errors. A policy with any error blocks all matching changes. See
    /// `docs/contributing/decisions/0003`.
    public let problems: [PolicyProblem]
    /// Entries that can match nothing. They are reported and block nothing, because stored policies must keep working.
    public let ignoredEntries: [PolicyProblem]
    let rules: CompiledRules
    let limits: PolicyLimits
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
        name: String, spec: GuardPolicySpec?, limits: PolicyLimits = PolicyLimits(), problems: [PolicyProblem],
        rules: CompiledRules,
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
        self.limits = limits
        ignoredEntries = limits.ignoredEntries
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
            name: name, spec: spec, limits: limits, problems: problems, rules: rules, freezes: freezes,
            budgetZone: budgetZone, workloadKinds: workloadKinds,
            teams: Teams(namespaces().compactMapValues { $0[teamLabel] }))
    }

    /// The policy as it would be with `enforcement: Enforce`.
    var enforced: CompiledPolicy {
        guard !isEnforced else { return self }
        var spec = content
        spec.enforcement = .enforce
        return CompiledPolicy(
            name: name, spec: spec, limits: limits, problems: problems, rules: rules, freezes: freezes,
            budgetZone: budgetZone, workloadKinds: workloadKinds, teams: teams)
    }

    static func title(of name: String) -> String { "policy \(name)" }

    /// Whether both have the same content, and so the same verdicts.
    public func isSame(as other: CompiledPolicy) -> Bool {
        name == other.name && totalsKey == other.totalsKey && problems == other.problems
    }
}
