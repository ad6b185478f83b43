import InterlockAPI
import KubeCore

/// The sizes that a pool had within the window over which a policy measures scale-ups.
///
/// Admitted nodes count even if the provider never started them.
struct ScaleWindow: Sendable {
    let length: DurationString
    private let before: Int
    private let steps: [History.Step]

    /// - Parameter length: `scaleWindow` of the policy.
    init(_ length: DurationString?, of pool: PoolGrowth) {
        let length = length ?? PolicyBounds.defaultScaleWindow
        self.length = length
        before = pool.before
        steps = pool.records.history.within(length, at: pool.now).steps
        // A full history merges its oldest records into one that keeps the smallest size. If that size is zero, the
        // smallest nonzero size is lost.
        isFewestRunningUnknown = steps.count >= ScaleRecord.maximumKept && steps.contains { $0.lowest <= 0 }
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
        let fewer = steps.filter { $0.sizes.contains { $0 < count && (isRunning || $0 > 0) } }
        guard let last = fewer.compactMap(\.at).max() else { return nil }
        let end = Int128(last.microseconds) + Int128(length.milliseconds) * 1_000
        return Int64(exactly: end).map { Timestamp(microseconds: $0) }
    }

    private var counts: [Int] { steps.flatMap(\.sizes).map { max(0, $0) } }
}

extension History.Step {
    fileprivate var sizes: [Int] { [lowest, sizeAfter ?? lowest] }
}
