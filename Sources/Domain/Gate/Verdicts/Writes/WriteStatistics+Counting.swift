import InterlockAPI
import KubeCore

extension WriteStatistics {
    package static let daysKept: Int = 31

    /// `2026-12-28`, in UTC.
    package static func day(of time: Timestamp) -> String { String(time.description.prefix(10)) }

    /// The statistics of one write, whatever its outcome.
    package init(of write: StoppedWrite, action: String) {
        self.init()
        var count = WriteCount()
        (count.day, count.user, count.namespace) = (write.at.map(Self.day) ?? "", write.user, write.namespace)
        (count.action, count.outcome, count.isAudited, count.count) = (action, write.outcome, write.isAudited, 1)
        counts = [count]
        recent = write.outcome == .allowed || write.outcome == .approved ? [] : [write]
    }

    /// Both together, within the limits of a status. The totals of each day and outcome stay exact.
    package func adding(_ other: WriteStatistics) -> WriteStatistics {
        var sum = WriteStatistics()
        sum.counts = counts.adding(other.counts)
        var seen: Set<[String]> = []
        let latest = (other.recent + recent).enumerated().sorted {
            ($1.element.at?.microseconds ?? 0, $0.offset) < ($0.element.at?.microseconds ?? 0, $1.offset)
        }
        sum.recent = Array(
            latest.map(\.element).filter {
                seen.insert([$0.user, $0.namespace, $0.summary, $0.outcome.rawValue]).inserted
            }
            .prefix(Self.maximumRecent))
        return sum
    }

    /// Without the writes before the day of this time.
    package func since(_ time: Timestamp) -> WriteStatistics {
        let first = Self.day(of: time)
        var rest = self
        rest.counts.removeAll { $0.day < first }
        rest.recent.removeAll { $0.at.map { Self.day(of: $0) < first } ?? true }
        return rest
    }

}

extension [WriteCount] {
    func adding(_ other: [WriteCount]) -> [WriteCount] {
        var sum: [WriteCount] = Self.merged(self + other)
        // Drops details from the oldest days until the counts fit. Without details, a month has at most 310 entries.
        for day in sum.map(\.day).withoutRepetition where sum.count > WriteStatistics.maximumCounts {
            sum = Self.merged(sum.map { $0.day == day ? $0.withoutDetails : $0 })
        }
        return sum.suffix(WriteStatistics.maximumCounts)
    }

    /// The oldest day first.
    private static func merged(_ counts: [WriteCount]) -> [WriteCount] {
        var places: [WriteCount: Int] = [:]
        var merged: [WriteCount] = []
        for entry in counts {
            var key = entry
            key.count = 0
            if let place = places[key] {
                merged[place].count = Int(clamping: Int128(merged[place].count) + Int128(entry.count))
            } else {
                places[key] = merged.count
                merged.append(entry)
            }
        }
        return merged.sorted { $0.day < $1.day }
    }
}

extension WriteCount {
    fileprivate var withoutDetails: WriteCount {
        var count = self
        (count.user, count.namespace, count.action) = (nil, nil, nil)
        return count
    }
}
