import Gate
import InterlockAPI
import InterlockClient
import KubeCore

/// What agents have asked for and spent.
struct AgentFigures {
    struct Tasks {
        var all: Int = 0
        var waiting: Int = 0
        var denied: Int = 0
    }

    private var counts: [ObjectKey: Tasks]?
    private var sums: [ObjectKey: CurrencySums]?
    /// Their ledger has merged accounts, so an agent may have spent more than it names.
    private var merged: Set<String> = []

    /// - Parameters:
    ///   - tasks: nil if the visitor may not read them.
    ///   - ledgers: of any month; nil if the visitor may not read them.
    init(tasks: [TaskOutline]?, ledgers: [SpendLedger]?, now: Timestamp) {
        counts = tasks?.reduce(into: [:]) { counts, task in
            let key = ObjectKey(namespace: task.namespace, name: task.agent)
            counts[key, default: Tasks()].all += 1
            counts[key]?.waiting += task.phase == .awaitingApproval ? 1 : 0
            counts[key]?.denied += task.phase == .denied ? 1 : 0
        }
        let whole = (ledgers ?? []).filter { $0.spec.policy == nil && CostMonth(of: $0.spec) == CostMonth(at: now) }
        guard !whole.isEmpty else { return }
        sums = [:]
        for ledger in whole {
            for account in ledger.status.accounts {
                guard let agent = account.agent else { continue }
                if agent == SpendScope.several { merged.insert(account.namespace) }
                sums?[ObjectKey(namespace: account.namespace, name: agent), default: CurrencySums()]
                    .add(account.month.amount, in: ledger.spec.currency)
            }
        }
    }

    /// Of the tasks that still exist; nil if they are unknown.
    func tasks(of agent: ObjectKey) -> Tasks? { counts.map { $0[agent] ?? Tasks() } }

    /// On GPUs in this month; nil if it is unknown.
    func spend(of agent: ObjectKey) -> CurrencySums? {
        merged.contains(agent.namespace) ? nil : sums.map { $0[agent] ?? CurrencySums() }
    }
}
