import Gate
import InterlockAPI
import KubeCore
import Text

/// The integral of what runs, added up hour by hour without anything that the ledger uses: no windows, no remainders,
/// no status.
struct NaiveLedger {
    struct Owner: Hashable {
        var pool: ObjectKey
        var agent: String?
        var task: String?
    }

    /// In 3600ths of a millionth, by the day of the local calendar.
    private(set) var days: [Int64: [Owner: Int128]] = [:]
    private(set) var through: Int64
    private let isBerlin: Bool

    init(from start: Timestamp, isBerlin: Bool) {
        through = start.microseconds / 1_000_000
        self.isBerlin = isBerlin
    }

    mutating func advance(to now: Timestamp, _ usage: [PoolUsage]) {
        let end = now.microseconds / 1_000_000
        for pool in usage {
            for nodes in pool.nodes {
                let owner = Owner(pool: pool.key, agent: nodes.agent, task: nodes.task)
                var second = max(through, nodes.from.microseconds / 1_000_000)
                let last = min(end, nodes.until.map { $0.microseconds / 1_000_000 } ?? end)
                while second < last {
                    let next = min(last, (second / 3_600 + 1) * 3_600)
                    let parts = Int128(nodes.hourly.millionths) * Int128(nodes.count) * Int128(next - second)
                    days[localDay(second), default: [:]][owner, default: 0] += parts
                    second = next
                }
            }
        }
        through = max(through, end)
    }

    /// Berlin puts its clocks back at 2026-10-25T01:00:00Z.
    func localDay(_ second: Int64) -> Int64 {
        (second + (isBerlin ? (second < 1_792_890_000 ? 7_200 : 3_600) : 0)) / 86_400
    }

    func sum(day: Int64, _ counts: (Owner) -> Bool = { _ in true }) -> Int128 {
        (days[day] ?? [:]).reduce(0) { counts($1.key) ? $0 + $1.value : $0 }
    }

    /// - Parameter month: years times twelve and months.
    func sum(month: Int64, _ counts: (Owner) -> Bool = { _ in true }) -> Int128 {
        days.keys.reduce(0) { Self.month(of: $1) == month ? $0 + sum(day: $1, counts) : $0 }
    }

    var months: Set<Int64> { Set(days.keys.map(Self.month)) }
    var owners: Set<Owner> { Set(days.values.flatMap(\.keys)) }

    static func month(of day: Int64) -> Int64 {
        let date = CivilDate(daysSinceEpoch: day)
        return date.year * 12 + date.month - 1
    }
}

extension NaiveLedger.Owner {
    func counts(for scope: SpendScope) -> Bool {
        switch scope {
        // No namespace of these tests has a team, so they share one amount.
        case .all, .team: true
        case .namespace(let name): pool.namespace == name
        case .agent(let namespace, let name): pool.namespace == namespace && agent == name
        case .task(let namespace, let name): pool.namespace == namespace && task == name
        }
    }
}
