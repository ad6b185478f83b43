import InterlockAPI
import KubeCore

/// What the day and the month of a budget must keep money for.
///
/// That is all that is committed. Only a budget that charges what runs has less: of a pool that it can close, it keeps the
/// floor, and what the whole size costs while the pool closes.
struct ChargedCost: Sendable {
    /// What goes on when the pools are closed.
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

    /// The money for the time between two instants if the pools begin to close at `moment`. Until then they count with
    /// their whole size.
    func amount(from start: Timestamp, until end: Timestamp, closingAt moment: Timestamp, at now: Timestamp? = nil)
        -> Balance
    {
        let rate = worstRate(until: end)
        let open = rate.cost(overSeconds: min(moment, end).second - start.second)
        let rest = rate.cost(overSeconds: end.second - max(start, moment).second)
        return kept.amount(from: start, until: end, at: now ?? moment) + open
            + min(Balance(parts: closing.peak(before: end)), rest)
    }
}

extension CostForecast {
    fileprivate func peak(before end: Timestamp) -> Int128 {
        pieces.dropFirst().reduce(max(0, now.peak)) { $1.from < end ? max($0, $1.hourly.peak) : $0 }
    }
}

extension Budget {
    /// Whether days and months count the nodes that exist, of pools that an autoscaler fills.
    public var chargesRunning: Bool { charge == .running }
}
