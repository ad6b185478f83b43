import InterlockAPI
import KubeCore

/// A freeze that is active, or will be.
package struct UpcomingFreeze: Sendable, Hashable {
    package var name: String
    /// Nil if it is active.
    package var start: Timestamp?
    /// Nil if windows follow each other without a gap for as long as was searched.
    package var end: Timestamp?
}

extension CompiledPolicy {
    /// The active freeze that ends last, or else the one that begins first. Schedules are searched for a year.
    package func nextFreeze(at now: Timestamp) -> UpcomingFreeze? {
        func upcoming(_ freeze: Freeze, start: Timestamp?) -> UpcomingFreeze? {
            switch freeze.end(at: start ?? now) {
            case .at(let end)?: UpcomingFreeze(name: freeze.name, start: start, end: end)
            case .notBefore?: UpcomingFreeze(name: freeze.name, start: start, end: nil)
            case nil: nil
            }
        }
        let active = freezes.compactMap { upcoming($0, start: nil) }
        if let last = active.max(by: { $0.end?.microseconds ?? .max < $1.end?.microseconds ?? .max }) { return last }
        let starts = freezes.compactMap { freeze in freeze.start(after: now).map { (freeze: freeze, at: $0) } }
        return starts.min { $0.at < $1.at }.flatMap { upcoming($0.freeze, start: $0.at) }
    }
}

extension Freeze {
    fileprivate func start(after now: Timestamp) -> Timestamp? {
        switch period {
        case .once(let start, _): return start > now ? start : nil
        case .scheduled(let schedule, _, let zone):
            // A schedule can only be searched backward, so the next start is found by narrowing the range that contains
            // it.
            func last(until limit: Int64) -> Int64? {
                schedule.lastStart(atOrBefore: limit, in: zone, reach: limit - now.second - 1)
            }
            guard var found = last(until: now.second + Self.longest.milliseconds / 1_000) else { return nil }
            var without = now.second
            while found - without > 1 {
                let middle = without + (found - without) / 2
                if let earlier = last(until: middle) { found = earlier } else { without = middle }
            }
            return Timestamp(seconds: found)
        }
    }
}
