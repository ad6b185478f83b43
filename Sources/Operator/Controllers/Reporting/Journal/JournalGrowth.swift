import Evidence
import KubeCore
import Summaries

/// How full the journal's volume is, and how long it will last.
struct JournalGrowth: Sendable {
    private static let day: Int64 = 86_400
    private static let window: Duration = .seconds(7 * day)

    /// Nil if only the file system limits the journal.
    let capacity: Int64?
    let retention: Duration?

    /// - Parameter sizes: in bytes, by the name of the file.
    func volume(on disk: JournalReport.Volume, sizes: [String: Int], at now: Timestamp) -> JournalReport.Volume {
        let used = Int64(sizes.values.reduce(0, +))
        var volume: JournalReport.Volume = disk
        if let capacity, capacity - used < disk.available {
            volume = JournalReport.Volume(available: max(capacity - used, 0), capacity: capacity)
        }
        let recent: [(start: Timestamp, bytes: Int64)] = sizes.compactMap { file, bytes in
            JournalFolder.start(of: file).flatMap { now - $0 <= Self.window ? ($0, Int64(bytes)) : nil }
        }
        guard let first = recent.map(\.start).min() else { return volume }
        // A younger journal counts as one day old, so that a first burst is not extrapolated.
        let hours: Int64 = max((now - first).components.seconds, Self.day) / 3_600
        let daily: Int64 = recent.map(\.bytes).reduce(0, +) * 24 / hours
        volume.bytesPerDay = daily
        guard daily > 0 else { return volume }
        // A file is removed up to two days after its time: one while it is written, and one until the next begins.
        let keptDays: Int64? = retention.map { $0.components.seconds / Self.day + 2 }
        if keptDays.map({ $0 > (used + volume.available) / daily }) ?? true {
            volume.daysLeft = volume.available / daily
        }
        return volume
    }
}
