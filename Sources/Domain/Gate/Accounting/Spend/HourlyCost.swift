import InterlockAPI
import KubeCore

/// An hourly cost, made of a permanent amount and temporary amounts that expire. It never increases over time.
///
/// The unit is millionths of the prices' currency. In a total that counts GPUs, it is the number of GPUs.
struct HourlyCost: Sendable, Hashable {
    /// The amount that does not expire, with the scheduled amounts at their peak.
    private(set) var lasting: Int128 = 0
    /// The parts of `lasting` that are due only while their schedules run.
    private var scheduled: [Duty: Int128] = [:]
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

    /// An amount that never expires, and is due only while a schedule runs.
    init(_ amount: Int128, duty: Duty) {
        lasting = amount
        if amount != 0 { scheduled[duty] = amount }
    }

    mutating func addLasting(_ amount: Int128) { lasting += amount }

    mutating func add(_ other: HourlyCost, times sign: Int128 = 1) {
        lasting += other.lasting * sign
        if other.ending.isEmpty, other.scheduled.isEmpty { return }
        for (duty, amount) in other.scheduled {
            let sum = scheduled[duty, default: 0] + amount * sign
            scheduled[duty] = sum == 0 ? nil : sum
        }
        for (until, amount) in other.ending {
            let sum = ending[until, default: 0] + amount * sign
            ending[until] = sum == 0 ? nil : sum
        }
    }

    var isNothing: Bool { lasting == 0 && ending.isEmpty && scheduled.isEmpty }

    /// The current cost, including amounts that have expired but have not been removed yet.
    var peak: Int128 { ending.values.reduce(lasting, +) }

    /// The sum between two instants.
    ///
    /// - Parameter now: a part that is past its end counts for ten more minutes, because its nodes may still run.
    func amount(from start: Timestamp, until end: Timestamp, at now: Timestamp) -> Balance {
        let whole = end.second - start.second
        let permanent = scheduled.reduce(HourlyRate(millionths: lasting).cost(overSeconds: whole)) { sum, part in
            sum - HourlyRate(millionths: part.value).cost(overSeconds: whole - part.key.seconds(within: whole))
        }
        return ending.reduce(permanent) { sum, step in
            let until = step.key <= now ? now + .seconds(600) : step.key
            return sum
                + HourlyRate(millionths: step.value).cost(overSeconds: min(whole, until.secondRoundedUp - start.second))
        }
    }
}
