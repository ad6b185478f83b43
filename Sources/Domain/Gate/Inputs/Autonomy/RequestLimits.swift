import Findings
import InterlockAPI
import KubeCore
import Text

/// The request limits for one requester acting as one agent.
///
/// They are checked before a task is planned, so a policy matches only by namespace, agent and requester. See
/// `docs/contributing/decisions/0043`.
package struct RequestLimits: Sendable {
    /// One limit for one account.
    struct Term: Sendable {
        let limit: RequestLimit
        let account: RequestAccount
        let most: Int
        /// Nil for the built-in value.
        let policy: String?
        let enforcement: Enforcement
    }

    /// What one policy sets.
    private struct Setting {
        let policy: CompiledPolicy
        let most: Int
        let isSure: Bool
    }

    private var terms: [Term] = []

    /// - Parameter request: only its requester and agent are used. It has an agent only if the requester may act as
    ///   that agent.
    package init(for request: ChangeRequest, under policies: PolicySet) {
        let accounts = RequestAccount.all(
            in: request.namespace, requester: request.requester, agent: request.agent?.name)
        for limit in RequestLimit.allCases {
            let settings = Self.settings(of: limit, for: request, in: policies)
            let enforced = settings.filter { $0.policy.enforcement == .enforce }
            for account in accounts {
                terms.append(Self.strictest(of: limit, for: account, among: enforced))
                terms += settings.filter { $0.policy.enforcement != .enforce && $0.policy.limits(account) }
                    .map { Self.term(of: limit, for: account, by: $0) }
            }
        }
    }

    /// The limits that one more request would exceed: the enforced ones, and those of policies in Warn and Audit.
    ///
    /// - Parameter openAccounts: the accounts for which the task is open already. It keeps these places.
    package func excesses(in tally: RequestTally, alreadyOpenFor openAccounts: [RequestAccount], at time: Timestamp)
        -> [RequestExcess]
    {
        terms.compactMap { term in
            switch term.limit {
            case .openTasks:
                let open = tally.openTasks(of: term.account)
                return open < term.most || openAccounts.contains(term.account) ? nil : RequestExcess(term, open: open)
            case .requestRate:
                return tally.nextRequest(of: term.account, limitedTo: term.most, at: time)
                    .map { RequestExcess(term, retryAt: $0) }
            }
        }
    }

    private static func settings(of limit: RequestLimit, for request: ChangeRequest, in set: PolicySet) -> [Setting] {
        set.policies.compactMap { policy in
            // A limit below 1 makes the policy invalid, which holds the tasks instead of ending them.
            guard let most = policy.spec?.autonomy?[limit], most >= 1,
                let answer = policy.spec?.match.answer(for: request), answer != .no
            else { return nil }
            return Setting(policy: policy, most: most, isSure: answer == .surely)
        }
    }

    /// The lowest limit among the policies. A policy that is not certain to match cannot raise the built-in limit.
    private static func strictest(of limit: RequestLimit, for account: RequestAccount, among all: [Setting]) -> Term {
        let own = all.filter { $0.policy.limits(account) }
        // A limit that a policy raises for the agent also replaces the built-in limit for its user, and vice versa.
        // Otherwise the built-in limit would still reject the request.
        let raised = all.filter { $0.isSure && $0.most > limit.builtIn }.min { $0.most < $1.most }
        let candidates = own.contains(where: \.isSure) ? own : own + (raised.map { [$0] } ?? [])
        guard let lowest = candidates.min(by: { $0.most < $1.most }),
            lowest.most <= limit.builtIn || candidates.contains(where: \.isSure)
        else { return Term(limit: limit, account: account, most: limit.builtIn, policy: nil, enforcement: .enforce) }
        return term(of: limit, for: account, by: lowest)
    }

    private static func term(of limit: RequestLimit, for account: RequestAccount, by setting: Setting) -> Term {
        Term(
            limit: limit, account: account, most: setting.most, policy: setting.policy.name,
            enforcement: setting.policy.enforcement)
    }
}

extension CompiledPolicy {
    /// A policy for some users does not count the tasks of other users, nor one for some agents those of other agents.
    fileprivate func limits(_ account: RequestAccount) -> Bool {
        guard let match = spec?.match else { return false }
        let namesUsers = !match.users.isEmpty || !match.groups.isEmpty
        return switch account.owner {
        case .agent: !namesUsers
        case .requester: namesUsers || match.agents == nil
        }
    }
}

extension Autonomy {
    package subscript(limit: RequestLimit) -> Int? {
        switch limit {
        case .openTasks: maxOpenTasks
        case .requestRate: maxRequestsPerMinute
        }
    }
}

/// A limit that a request exceeds.
package struct RequestExcess: Sendable, Hashable {
    package let limit: RequestLimit
    package let enforcement: Enforcement
    /// Nil if a task has to end first.
    package let retryAt: Timestamp?
    package let verdict: RuleVerdict

    fileprivate init(_ term: RequestLimits.Term, open: Int) {
        self.init(term, retryAt: nil) {
            .tooManyOpenTasks(
                requester: $0, namespace: term.account.namespace, found: open, limit: term.most,
                isBuiltIn: term.policy == nil)
        }
    }

    fileprivate init(_ term: RequestLimits.Term, retryAt: Timestamp) {
        self.init(term, retryAt: retryAt) {
            .tooManyRequests(
                requester: $0, namespace: term.account.namespace, limit: term.most, retryAt: retryAt,
                isBuiltIn: term.policy == nil)
        }
    }

    private init(_ term: RequestLimits.Term, retryAt: Timestamp?, finding: (_ requester: String) -> Finding) {
        let who =
            switch term.account.owner {
            case .agent(let name): "agent \(name.shown)"
            case .requester(let name?): "user \(name.shown)"
            case .requester(nil): "the group of unverified requesters"
            }
        let rule = "autonomy.\(term.limit.field)"
        (limit, enforcement, self.retryAt) = (term.limit, term.enforcement, retryAt)
        verdict = RuleVerdict(
            policy: term.policy ?? RuleName.baseline, rule: rule, kind: .request, decision: .deny,
            finding: finding(who))
    }
}
