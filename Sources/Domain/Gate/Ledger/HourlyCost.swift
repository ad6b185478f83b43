import InterlockAPI
import KubeCore

/// An hourly cost, made of a permanent amount and temporary amounts that expire. It never increases over time.
///
/// The unit is millionths of the prices' currency. In a total that counts GPUs, it is the number of GPUs.
struct HourlyCost: Sendable, Hashable {
    private(set) var lasting: Int128 = 0
    /// The temporary amounts, by expiry time.
    private(set) var ending: [Timestamp: Int128] = [:]

    static let nothing = HourlyCost()

    init() {}

    /// At any time, the cost is the largest of the amounts that have not expired. An amount without an expiry is
    /// permanent.
    init(mostOf amounts: some Sequence<(amount: Int128, until: Timestamp?)>) {
        var endings: [(amount: Int128, until: Timestamp)] = []
        for (amount, until) in amounts {
            if let until { endings.append((amount, until)) } else { lasting = max(lasting, amount) }
        }
        var level = lasting
        for (amount, until) in endings.sorted(by: { ($0.until, $0.amount) > ($1.until, $1.amount) })
        where amount > level {
            ending[until, default: 0] += amount - level
            level = amount
        }
    }

    mutating func addLasting(_ amount: Int128) { lasting += amount }

    mutating func add(_ other: HourlyCost, times sign: Int128 = 1) {
        lasting += other.lasting * sign
        if other.ending.isEmpty { return }
        for (until, amount) in other.ending {
            let sum = ending[until, default: 0] + amount * sign
            ending[until] = sum == 0 ? nil : sum
        }
    }

    var isNothing: Bool { lasting == 0 && ending.isEmpty }

    /// The current cost, including amounts that have expired but have not been removed yet.
    var peak: Int128 { ending.values.reduce(lasting, +) }

    /// The sum between two instants.
    ///
    /// - Parameter now: a part that is past its end counts for ten more minutes, because its nodes may still run.
    func amount(from start: Timestamp, until end: Timestamp, at now: Timestamp) -> Balance {
        let whole = end.second - start.second
        return ending.reduce(HourlyRate(millionths: lasting).cost(overSeconds: whole)) { sum, step in
            let until = step.key <= now ? now + .seconds(600) : step.key
            return sum
                + HourlyRate(millionths: step.value).cost(overSeconds: min(whole, until.secondRoundedUp - start.second))
        }
    }
}
