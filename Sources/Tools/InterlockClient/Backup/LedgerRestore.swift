import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// Combines the status of a ledger in a backup with the one in the cluster. It never lowers spend, and never adds the
/// two amounts of one pool or workload, because the new ledger may have counted the same time again.
struct LedgerRestore {
    private let json: (saved: JSONValue, live: JSONValue)
    private let saved: SpendLedgerStatus
    private let live: SpendLedgerStatus
    private let mergedNamespaces: Set<String>

    init(saved: JSONValue, live: JSONValue) throws {
        // Reservations belong to running tasks, and no restored task runs.
        var whole: JSONValue = saved
        for field in ["reservations", "reserved"] { whole[field] = live[field] }
        json = (whole, live)
        (self.saved, self.live) = (try SpendLedgerStatus(json: whole), try SpendLedgerStatus(json: live))
        mergedNamespaces = Set((self.saved.accounts + self.live.accounts).filter(\.pool.isEmpty).map(\.namespace))
    }

    var hasCountedLess: Bool { (saved.spent ?? .zero) > (live.spent ?? .zero) }

    /// Whether the cluster's ledger lacks something that an earlier ledger with its name had.
    var lacksEntries: Bool {
        func isBlank(_ status: JSONValue) -> Bool {
            (status.objectValue ?? [:]).allSatisfy {
                ["observedGeneration", "workloads"].contains($0.key) || $0.value == []
            }
        }
        return !missingWorkloads.isEmpty || !missingLeases.isEmpty || !largerPlaces.isEmpty
            || isBlank(json.live) && !isBlank(json.saved)
    }

    /// The backup's whole status. The controller counts the time since then again.
    var replaced: JSONValue { withWorkloads(json.saved) }

    /// The cluster's status, with everything that only the backup has.
    var supplemented: JSONValue {
        var status: JSONValue = json.saved
        for (field, value) in json.live.objectValue ?? [:] where value != [] { status[field] = value }
        let places: Set<[String]> = largerPlaces
        guard !places.isEmpty else { return withWorkloads(status) }
        var sums: SpendLedgerStatus = live
        sums.accounts =
            live.accounts.filter { !places.contains(place(of: $0)) }
            + saved.accounts.filter { places.contains(place(of: $0)) }
        status["accounts"] = sums.accounts.json
        status["spent"] = SpendMeter.spent(sums).money.json
        let days = Dictionary((saved.days + live.days).map { ($0.since, $0) }) { $0.amount > $1.amount ? $0 : $1 }
        if !days.isEmpty { status["days"] = days.keys.compactMap(\.self).sorted().compactMap { days[$0] }.json }
        let daily: [DailySpend] = saved.daily.filter { row in
            !live.daily.contains { ($0.namespace, $0.pool) == (row.namespace, row.pool) }
        }
        if !daily.isEmpty { status["daily"] = Array((live.daily + daily).prefix(DailySpend.maximumKept)).json }
        return withWorkloads(status)
    }

    private func withWorkloads(_ status: JSONValue) -> JSONValue {
        var status = status
        let entries: [JSONValue] = json.saved["workloads"]?.arrayValue ?? []
        // A restored workload has a new UID.
        let all: [JSONValue] =
            (json.live["workloads"]?.arrayValue ?? [])
            + missingWorkloads.map { entries[$0].merging(patch: ["uid": .null]) }
        status["workloads"] = all.isEmpty ? nil : .array(all)
        let leases: [JSONValue] = (json.live["leases"]?.arrayValue ?? []) + missingLeases.map(\.json)
        status["leases"] = leases.isEmpty ? nil : .array(leases)
        return status
    }

    /// A workload that was restored has a new UID, and may not exist yet. Its lease therefore waits for an object with the
    /// name, which the controller leaves alone unless it is as the agent left it.
    private var missingLeases: [WorkloadLease] {
        saved.leases.filter { lease in
            lease.endedAt == nil
                && !live.leases.contains {
                    ($0.namespace, $0.kind, $0.name) == (lease.namespace, lease.kind, lease.name)
                }
        }.map { lease in
            var waiting: WorkloadLease = lease
            (waiting.uid, waiting.version, waiting.from, waiting.noticeAt) = (nil, nil, nil, nil)
            // The restored workload can be from before the stop.
            if lease.stoppedAt != nil { (waiting.stoppedAt, waiting.ending.sizes) = (nil, [:]) }
            waiting.pendingUntil = .systemNow() + .seconds(3_600)
            return waiting
        }
    }

    private var missingWorkloads: [Int] {
        saved.workloads.indices.filter { index in
            let entry: CountedWorkload = saved.workloads[index]
            return entry.endedAt == nil
                && !live.workloads.contains {
                    ($0.namespace, $0.kind, $0.name) == (entry.namespace, entry.kind, entry.name)
                }
        }
    }

    /// The pools and workloads for which the backup has counted more.
    private var largerPlaces: Set<[String]> {
        func sums(_ status: SpendLedgerStatus) -> [[String]: Money] {
            Dictionary(status.accounts.map { (place(of: $0), $0.month.amount) }, uniquingKeysWith: +)
        }
        let counted: [[String]: Money] = sums(live)
        return Set(sums(saved).filter { $1 > counted[$0] ?? .zero }.keys)
    }

    /// A large ledger merges the accounts of a namespace, which then have no pool.
    private func place(of account: SpendAccount) -> [String] {
        mergedNamespaces.contains(account.namespace) ? [account.namespace] : [account.namespace, account.pool]
    }
}
