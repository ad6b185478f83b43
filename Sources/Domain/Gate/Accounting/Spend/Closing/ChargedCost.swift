import InterlockAPI
import KubeCore

/// The cost that the daily and monthly limits of a budget must cover.
///
/// By default, this is the full committed cost. For a closable pool, a budget with `charge: Running` covers only the
/// minimum size, plus the cost of the full size while the pool is being closed. See `docs/contributing/decisions/0023`.
struct ChargedCost: Sendable {
    /// The cost that continues after the pools are closed.
    private(set) var kept: CostForecast
    private let closable: CostForecast
    private let closing: CostForecast

    /// - Parameters:
    ///   - closable: the sum of `Measure.closable`; nil for a budget that reserves.
    ///   - closing: the sum of `Measure.closing`.
    init(_ committed: CostForecast, closable: CostForecast? = nil, closing: CostForecast? = nil) {
        self.closable = closable ?? CostForecast([], from: [])
        self.closing = closing ?? CostForecast([], from: [])
        kept = committed
        kept.add(self.closable, times: -1)
    }

    /// The most that open pools can cost per hour above their floors, at any price before `end`.
    func worstRate(until end: Timestamp) -> HourlyRate { HourlyRate(millionths: closable.peak(before: end)) }

    /// The cost between two instants if the pools begin to close at the given time. Until then, they count at their
    /// full size.
    func amount(from start: Timestamp, until end: Timestamp, closingAt closingTime: Timestamp, at now: Timestamp? = nil)
        -> Balance
    {
        let rate = worstRate(until: end)
        let open = rate.cost(overSeconds: min(closingTime, end).second - start.second)
        let rest = rate.cost(overSeconds: end.second - max(start, closingTime).second)
        return kept.amount(from: start, until: end, at: now ?? closingTime) + open
            + min(Balance(ticks: closing.peak(before: end)), rest)
    }
}

extension CostForecast {
    fileprivate func peak(before end: Timestamp) -> Int128 {
        pieces.dropFirst().reduce(max(0, now.peak)) { $1.from < end ? max($0, $1.hourly.peak) : $0 }
    }
}

extension Budget {
    /// Whether daily and monthly limits count the running nodes of autoscaled pools instead of their admitted size.
    public var chargesRunning: Bool { charge == .running }
}
