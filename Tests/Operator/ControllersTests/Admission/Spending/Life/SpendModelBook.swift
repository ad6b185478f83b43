import InterlockAPI
import KubeCore

/// The expected content of a ledger: the model's usage up to the time that the ledger has counted.
struct SpendModelBook: Sendable {
    var policy: String?
    var start: Int64
    var end: Int64
    var through: Int64?
    /// In 3600ths of a millionth.
    var accounts: [SpendModel.Owner: Int128] = [:]
    /// By pool and day.
    var days: [String: [Int64: Int128]] = [:]
    /// Pools that got another owner between the ledger's last update and the end of the controller. The old owners of
    /// their nodes are unknown then.
    var blurred: Set<String> = []
    var reservations: [Reservation] = []

    /// Adds all usage until `now`.
    func advanced(to now: Int64, of model: SpendModel) -> SpendModelBook {
        var next = self
        let (from, until) = (max(through ?? start, start, model.birth), min(now, end))
        guard from < until else { return next }
        for (name, pool) in model.pools where SpendModel.isCounted(name, by: policy) {
            for (index, interval) in pool.history.enumerated() {
                let last = index + 1 < pool.history.count ? pool.history[index + 1].from : until
                next.add(interval.nodes, from: max(interval.from, from), until: min(last, until), model)
            }
        }
        return next
    }

    /// Splits the time only where a price or a day changes.
    private mutating func add(_ nodes: [SpendModel.Owner], from: Int64, until: Int64, _ model: SpendModel) {
        guard from < until, !nodes.isEmpty else { return }
        let changes = model.prices.flatMap { [$0.from, $0.until] }.compactMap { $0 }
        var second = from
        while second < until {
            let midnight = (second / 86_400 + 1) * 86_400
            let next = (changes + [midnight, until]).filter { $0 > second }.min() ?? until
            let each = Int128(model.price(at: second)) * Int128(next - second)
            for owner in nodes {
                accounts[owner, default: 0] += each
                days[owner.pool, default: [:]][second / 86_400, default: 0] += each
            }
            second = next
        }
    }

    func spent(on day: Int64) -> Int128 { days.values.reduce(0) { $0 + ($1[day] ?? 0) } }
}

extension SpendModel {
    /// A policy's new ledger begins with what the cluster's ledger has counted for the policy's pools, at the prices of
    /// that time.
    func withEarlierAccounts(_ book: SpendModelBook) -> SpendModelBook {
        guard book.through == nil, let policy = book.policy,
            let all = books.values.first(where: {
                $0.policy == nil && $0.start == book.start && $0.through.map { $0 <= now } ?? false
            })
        else { return book }
        var next = book
        next.through = all.through
        next.accounts = all.accounts.filter { Self.isCounted($0.key.pool, by: policy) }
        next.days = all.days.filter { Self.isCounted($0.key, by: policy) }
        return next
    }

    /// Compares a ledger that was written with the model, and returns the differences.
    mutating func saw(_ ledger: SpendLedger) -> [String] {
        let name = ledger.metadata.name
        guard let start = ledger.spec.start?.seconds, let end = ledger.spec.end?.seconds else { return [] }
        var book: SpendModelBook
        if let known = books[name] {
            book = known
        } else {
            book = blurred(SpendModelBook(policy: ledger.spec.policy, start: start, end: end))
        }
        book.reservations = ledger.status.reservations
        defer { books[name] = book }
        guard let through = ledger.status.through?.seconds, through != book.through else { return [] }
        if let before = book.through, through < before { return ["\(name) went back from \(before) to \(through)"] }
        book = withEarlierAccounts(book).advanced(to: through, of: self)
        book.through = through
        tally.counts += 1
        if through == end { tally.months += 1 }
        return book.compare(with: ledger).map { "\(name) until \(through): \($0)" }
    }

    /// A controller starts, and knows only the objects on the server.
    mutating func begin() {
        isAlive = true
        open = Set(tasks.values.filter { $0.status.phase == .applying }.map(\.metadata.uid))
        changed = pools.compactMapValues { $0.history.last?.from }
        for (name, book) in books { books[name] = blurred(book) }
    }

    /// Adds pools whose old owners this controller does not know, also for ledgers that are created later.
    private mutating func blurred(_ book: SpendModelBook) -> SpendModelBook {
        var next = book
        let counted = max(book.through ?? book.start, book.start)
        for (key, last) in changed where Self.isCounted(key, by: book.policy) {
            guard counted < book.end, last > counted else { continue }
            next.blurred.insert(key)
            tally.blurs += 1
        }
        return next
    }

    mutating func end() {
        isAlive = false
        for limits in coming.values { self.limits.merge(limits) { $1 } }
        coming = [:]
    }
}

extension SpendModelBook {
    /// Compares every account and the sums exactly.
    fileprivate mutating func compare(with ledger: SpendLedger) -> [String] {
        var stored: [SpendModel.Owner: Int128] = [:]
        var today: Int128 = 0
        let day = SpendModel.day(min(through ?? start, end - 1))
        for account in ledger.status.accounts {
            let owner = SpendModel.Owner(pool: account.pool, agent: account.agent, task: account.task)
            stored[owner, default: 0] += account.month.ticks
            if account.day?.since?.seconds == day * 86_400 { today += account.day?.ticks ?? 0 }
        }
        var violations: [String] = []
        for pool in blurred {
            // Their total is known, and from now on their owners, too.
            let sums = [accounts, stored].map { $0.filter { $0.key.pool == pool }.values.reduce(0, +) }
            if sums[0] != sums[1] { violations.append("pool \(pool) \(sums[1]) instead of \(sums[0])") }
            accounts = accounts.filter { $0.key.pool != pool }
            accounts.merge(stored.filter { $0.key.pool == pool }) { $1 }
        }
        blurred = []
        for owner in Set(accounts.keys).union(stored.keys) where accounts[owner] ?? 0 != stored[owner] ?? 0 {
            violations.append("\(owner) \(stored[owner] ?? 0) instead of \(accounts[owner] ?? 0)")
        }
        let sum = accounts.values.reduce(0, +)
        let spent = ledger.status.spent.map { Int128($0.millionths) }
        if spent != (sum + 3_599) / 3_600 { violations.append("spent \(spent ?? -1) instead of \(sum)/3600") }
        let expected = self.spent(on: day)
        if today != expected { violations.append("today \(today) instead of \(expected)") }
        return violations
    }
}

extension SpentAmount {
    fileprivate var ticks: Int128 { Int128(amount.millionths) * 3_600 + Int128(remainder) }
}
