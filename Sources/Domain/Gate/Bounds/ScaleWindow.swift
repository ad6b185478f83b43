import InterlockAPI
import KubeCore

/// The sizes that a pool had within the window over which a policy measures scale-ups.
///
/// Admitted nodes count even if the provider never started them. A record without a timestamp is treated as current.
struct ScaleWindow: Sendable {
    let length: DurationString
    private let before: Int
    private let records: [ScaleRecord]

    /// - Parameter length: `scaleWindow` of the policy.
    init(_ length: DurationString?, of pool: PoolGrowth) {
        let length = length ?? PolicyBounds.defaultScaleWindow
        self.length = length
        before = pool.before
        // Subtracting a very long window from the current time can overflow.
        let reach = pool.now.microseconds.subtractingReportingOverflow(length.microseconds)
        let start = Timestamp(microseconds: reach.overflow ? .min : reach.partialValue)
        let isWindow = length.milliseconds > 0
        records = isWindow ? pool.records.filter { $0.at.map { $0 > start } ?? true } : []
        // A full history merges its oldest records into one that keeps the smallest size. If that size is zero, the
        // smallest nonzero size is lost.
        isFewestRunningUnknown =
            records.count >= [ScaleRecord].longestScaleHistory && records.contains { $0.from <= 0 }
    }

    /// The fewest nodes: `maxScaleStep` counts from here.
    var fewest: Int { counts.reduce(before, min) }

    /// The smallest nonzero size, which is the starting point for `maxScaleFactor`. Zero is skipped so that briefly
    /// scaling a pool to zero does not lift the limit. Nil if the pool never had nodes.
    var fewestRunning: Int? { ([before] + counts).filter { $0 > 0 }.min() }

    /// Whether the history may be too short to know `fewestRunning`.
    let isFewestRunningUnknown: Bool

    /// For a denial that measures from an earlier size: the window, and when that size leaves it. Nil if `fewest` is the
    /// current size.
    ///
    /// - Parameters:
    ///   - room: the earlier size from which the growth would be allowed.
    ///   - isRunning: whether zero nodes count as an earlier size.
    func earlierSize(_ fewest: Int, allowedFrom room: Int, orNone isRunning: Bool) -> (
        window: DurationString, until: Timestamp?
    )? {
        fewest == before ? nil : (length, end(ofFewerThan: room, orNone: isRunning))
    }

    /// When the last size below `count` leaves the window, assuming no further changes; nil if the current size is
    /// below `count`.
    private func end(ofFewerThan count: Int, orNone isRunning: Bool) -> Timestamp? {
        guard before >= count else { return nil }
        let fewer = records.filter { record in
            [record.from, record.to].contains { $0 < count && (isRunning || $0 > 0) }
        }
        guard let last = fewer.compactMap(\.at).max() else { return nil }
        let end = last.microseconds.addingReportingOverflow(length.microseconds)
        return end.overflow ? nil : Timestamp(microseconds: end.partialValue)
    }

    private var counts: [Int] { records.flatMap { [max(0, $0.from), max(0, $0.to)] } }
}

extension DurationString {
    fileprivate var microseconds: Int64 {
        let product = milliseconds.multipliedReportingOverflow(by: 1_000)
        return product.overflow ? .max : product.partialValue
    }
}
