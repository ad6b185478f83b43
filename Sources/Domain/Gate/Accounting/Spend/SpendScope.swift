import InterlockAPI
import KubeCore

/// Whose spending counts. Agents and tasks belong to a namespace.
public enum SpendScope: Sendable, Hashable, Comparable {
    case all
    case team(Team)
    case namespace(String)
    /// A nil name stands for spend that no agent requested.
    case agent(namespace: String, name: String?)
    /// A nil name stands for spend that no task requested.
    case task(namespace: String, name: String?)

    /// The agent or task name of a shared account. All shared account names start with it, and no object name can.
    public static let several = "*"

    /// The task of the shared account to which a task of this name belongs.
    static func several(like task: String) -> String {
        let digits = String(task.nameHash % 256, radix: 16)
        return several + (digits.utf8.count < 2 ? "0" : "") + digits
    }

    /// The scope that a budget with this `per` has for an agent's task in a namespace.
    package init(_ per: BudgetDivision, _ teams: Teams, namespace: String, agent: String?, task: String?) {
        self =
            switch per {
            case .policy: .all
            case .team: .team(teams.team(of: namespace))
            case .namespace: .namespace(namespace)
            case .agent: .agent(namespace: namespace, name: agent)
            case .task: .task(namespace: namespace, name: task)
            }
    }

    /// The `per` of budgets that have such scopes.
    var per: BudgetDivision {
        switch self {
        case .all: .policy
        case .team: .team
        case .namespace: .namespace
        case .agent: .agent
        case .task: .task
        }
    }

    /// Whether a budget limit applies to this scope. Changes without an agent or task have no limit of their own, and
    /// neither do shared accounts.
    var hasOwner: Bool {
        switch self {
        case .all, .team, .namespace: true
        case .agent(_, let name), .task(_, let name): name.map { !$0.hasPrefix(Self.several) } ?? false
        }
    }

    /// Whether this scope counts the spend of an agent's task in a namespace.
    public func counts(namespace: String, agent: String?, task: String?) -> Bool {
        switch self {
        case .all: true
        case .team(let team): team.contains(namespace)
        case .namespace(let name): name == namespace
        case .agent(let place, let name): place == namespace && Self.counts(agent, for: name) { _ in Self.several }
        case .task(let place, let name): place == namespace && Self.counts(task, for: name, Self.several(like:))
        }
    }

    /// The scopes of the accounts that it counts: its own, and the shared ones that it belongs to.
    public var accounts: [SpendScope] {
        switch self {
        case .agent(let place, let name?) where name != Self.several:
            [self, .agent(namespace: place, name: Self.several)]
        case .task(let place, let name?) where !name.hasPrefix(Self.several):
            [
                self, .task(namespace: place, name: Self.several),
                .task(namespace: place, name: Self.several(like: name)),
            ]
        case .all, .team, .namespace, .agent, .task: [self]
        }
    }

    /// A shared account does not record who spent how much, so its full amount counts toward each member.
    private static func counts(_ account: String?, for name: String?, _ group: (String) -> String) -> Bool {
        if account == name { return true }
        guard let account, let name, account.hasPrefix(several) else { return false }
        return account == several || account == group(name)
    }

    /// Whether it can count anything in a namespace.
    func isAbout(_ place: String) -> Bool {
        switch self {
        case .all: true
        case .team(let team): team.contains(place)
        case .namespace(let name), .agent(let name, _), .task(let name, _): name == place
        }
    }

    /// For people; nil for all together.
    public var title: String? {
        switch self {
        case .all: nil
        case .team(let team): team.name.isEmpty ? "the namespaces without a team" : "team \(team.name)"
        case .namespace(let name): "namespace \(name)"
        case .agent(let namespace, let name?): "agent \(namespace)/\(name)"
        case .agent(let namespace, nil): "no agent in namespace \(namespace)"
        case .task(let namespace, let name?): "task \(namespace)/\(name)"
        case .task(let namespace, nil): "no task in namespace \(namespace)"
        }
    }

    public static func < (left: SpendScope, right: SpendScope) -> Bool { (left.title ?? "") < (right.title ?? "") }
}

extension SpendLedgerStatus {
    /// The scope that an account counts toward. The ledger remembers teams, so that deleting a namespace refunds nothing.
    package func scope(of account: SpendAccount, per: BudgetDivision) -> SpendScope {
        SpendScope(per, Teams(teams), namespace: account.namespace, agent: account.agent, task: account.task)
    }

    /// The scopes that have an amount of the budget and have spent something.
    public func scopes(_ per: BudgetDivision) -> Set<SpendScope> {
        if per == .policy { return [.all] }
        let all = accounts.map { scope(of: $0, per: per) }
        return Set(all).filter(\.hasOwner)
    }
}
