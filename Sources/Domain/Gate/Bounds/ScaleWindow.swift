import InterlockAPI
import KubeCore

/// How many nodes a pool had within the window in which a policy counts its growth.
///
/// Admitted nodes count, even if the provider never started them. A record without a time counts as one of now.
struct ScaleWindow: Sendable {
    let length: DurationString
    private let before: Int
    private let records: [ScaleRecord]

    /// - Parameter length: `scaleWindow` of the policy.
    init(_ length: DurationString?, of pool: PoolGrowth) {
        let length = length ?? PolicyBounds.defaultScaleWindow
        self.length = length
        before = pool.before
        // A window can be longer than the time since the first timestamp that exists.
        let reach = pool.now.microseconds.subtractingReportingOverflow(length.microseconds)
        let start = Timestamp(microseconds: reach.overflow ? .min : reach.partialValue)
        let isWindow = length.milliseconds > 0
        records = isWindow ? pool.records.filter { $0.at.map { $0 > start } ?? true } : []
        // A full history has merged its oldest records into one that keeps the fewest nodes. If that is zero, it hides the
        // fewest nodes above zero.
        isFewestRunningUnknown =
            records.count >= [ScaleRecord].longestScaleHistory && records.contains { $0.from <= 0 }
    }

    /// The fewest nodes: `maxScaleStep` counts from here.
    var fewest: Int { counts.reduce(before, min) }

    /// The fewest nodes above zero: `maxScaleFactor` counts from here, because every factor of zero is infinite. A pool
    /// that had no nodes for a moment must not grow faster. Nil where it never had any.
    var fewestRunning: Int? { ([before] + counts).filter { $0 > 0 }.min() }

    /// Whether the history may be too short to know `fewestRunning`.
    let isFewestRunningUnknown: Bool

    /// What a denial adds where growth counts from an earlier size: which one, and when the new size is allowed.
    ///
    /// - Parameters:
    ///   - room: the earlier size from which the growth would be allowed.
    ///   - isRunning: whether zero nodes count as an earlier size.
    func explanation(from fewest: Int, to size: Int, allowedFrom room: Int, orNone isRunning: Bool) -> String {
        guard fewest != before else { return "" }
        let end = end(ofFewerThan: room, orNone: isRunning).map { ", and can scale up to \(size) after \($0)" } ?? ""
        return "; it had \(fewest) within the last \(length)\(end)"
    }

    /// When the window has no size below `count` any more, if nothing changes until then; nil where the size is below now.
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
