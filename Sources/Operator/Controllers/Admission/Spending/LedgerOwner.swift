import Gate
import InterlockAPI
import KubeCore

/// The budget that a ledger belongs to, or the whole cluster.
struct LedgerOwner: Sendable, Hashable {
    /// The key under which the whole cluster's ledgers are reconciled. No policy can have this name.
    static let clusterKey = ObjectKey(name: "*")

    /// Nil for the whole cluster.
    var policy: String?
    var currency: String
    var timeZone: String?
    /// Nil for the whole cluster.
    var budget: Budget?
    private var teams: Teams = Teams()

    /// Nil if the policy has no budget, or cannot be read.
    init?(_ policy: CompiledPolicy) {
        guard let budget = policy.spec?.budget else { return nil }
        self.policy = policy.name
        currency = budget.currency
        self.budget = budget
        teams = policy.teams
        // UTC is the default, so a policy that starts to name it explicitly keeps its ledger.
        timeZone = budget.timeZone == "UTC" ? nil : budget.timeZone
    }

    /// - Parameter teams: for reports only.
    init(clusterIn currency: String, teams: Teams = Teams()) {
        self.teams = teams
        self.currency = currency
    }

    /// Notes the team of each namespace with an account. A namespace that is deleted or loses its label keeps its team for the month.
    func recordTeams(in status: inout SpendLedgerStatus) {
        guard budget == nil || budget?.division == .team else { return status.teams = [:] }
        for account in status.accounts {
            status.teams[account.namespace] = teams.names[account.namespace] ?? status.teams[account.namespace]
        }
    }

    /// Nil if the time zone does not exist; the policy's status reports that.
    var zone: (any TimeZoneRules)? {
        guard let timeZone else { return FixedOffset.utc }
        return SystemTimeZones().zone(named: timeZone)
    }

    /// Identifies the ledger for the month that contains `time`.
    func identity(at time: Timestamp) -> LedgerIdentity? {
        guard let zone else { return nil }
        return LedgerIdentity(
            policy: policy, currency: currency, timeZone: timeZone,
            month: BudgetWindow.containing(time, kind: .month, zone: zone), zone: zone)
    }

    /// Whether a ledger of any month belongs to this budget, with its currency and time zone.
    func owns(_ ledger: SpendLedger) -> Bool {
        ledger.spec.policy == policy && ledger.spec.currency == currency && ledger.spec.timeZone == timeZone
    }
}
