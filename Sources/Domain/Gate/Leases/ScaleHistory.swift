import InterlockAPI
import KubeCore

/// Recent changes of the admitted nodes of a pool, the latest first.
extension [ScaleRecord] {
    /// The most records that a status keeps.
    public static let longestScaleHistory = 64

    /// Records a change. If the history is full, the two oldest records are merged into one with the smaller size, so
    /// that truncating the history never allows a larger scale-up.
    public mutating func record(from before: Int, to after: Int, at now: Timestamp) {
        guard before != after else { return }
        var record = ScaleRecord()
        record.at = now
        record.from = before
        record.to = after
        insert(record, at: 0)
        while count > Self.longestScaleHistory {
            let oldest = removeLast()
            self[count - 1].from = Swift.min(self[count - 1].from, oldest.from, oldest.to)
        }
    }
}
