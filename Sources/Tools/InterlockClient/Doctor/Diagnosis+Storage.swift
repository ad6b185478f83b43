import JSON
import KubeCore
import Summaries
import Text

/// How much the tasks take in etcd, and how quickly that grows.
struct TaskStorage: Sendable {
    static let window = Duration.seconds(7 * 86_400)
    /// Lists omit `managedFields`, which etcd stores.
    private static let managedFieldsBytes = 2_000

    private(set) var count = 0
    private(set) var bytes = 0
    private var recentBytes = 0
    private var oldest = Duration.zero

    mutating func add(_ task: PackedJSON, at now: Timestamp) {
        let created = task.string(at: "metadata", "creationTimestamp").flatMap(Timestamp.init(parsing:)) ?? now
        add(bytes: task.value.text().utf8.count + Self.managedFieldsBytes, age: now - created)
    }

    mutating func add(bytes size: Int, age: Duration) {
        count += 1
        bytes += size
        if age <= Self.window { recentBytes += size }
        oldest = max(oldest, age)
    }

    /// A younger installation counts as one day old, so that a first burst is not extrapolated.
    var bytesPerDay: Int { recentBytes / max(Int(min(oldest, Self.window).components.seconds / 86_400), 1) }
}

extension Diagnosis {
    /// An eighth of etcd's default quota. The controller needs about three times as much memory for the same tasks, and
    /// its default limit is 1 GiB.
    private static let taskBytesLimit = 256 << 20
    private static let warningDays = 90
    private static let journalWarningDays: Int64 = 30

    static func taskStorage(_ tasks: TaskStorage, policies: [JSONValue]) -> DoctorFinding {
        let hasRetention = policies.contains {
            $0[path: "spec", "retention", "endedTasks"] != nil
                && ($0[path: "spec", "enforcement"]?.stringValue ?? "Enforce") == "Enforce"
        }
        let used = "etcd stores \(NumberText.count(tasks.count, "task")) (about \(size(Int64(tasks.bytes))))"
        let risk = "the controller is close to its default memory limit"
        let remedy =
            hasRetention
            ? "shorten retention.endedTasks, and check that its GuardPolicy matches all tasks"
            : "set retention.endedTasks in an enforced GuardPolicy"
        if tasks.bytes >= taskBytesLimit {
            return .warning("\(used); at this size, \(risk), and etcd's default quota is 2 GiB", remedy: remedy)
        }
        if hasRetention { return .ok("\(used), and a policy deletes finished tasks") }
        let unbounded = "\(used), and no policy deletes finished tasks"
        guard tasks.bytesPerDay > 0 else { return .ok(unbounded) }
        let days = (taskBytesLimit - tasks.bytes) / tasks.bytesPerDay + 1
        guard days <= warningDays else { return .ok(unbounded) }
        return .warning(
            "\(unbounded); in about \(NumberText.count(days, "day")) they will use \(size(Int64(taskBytesLimit))), and \(risk)",
            remedy: remedy)
    }

    static func journalStorage(_ volume: JournalReport.Volume) -> DoctorFinding {
        let isSoonFull: Bool = volume.daysLeft.map { $0 < journalWarningDays } ?? false
        var message = "the journal's volume has \(size(volume.available)) of \(size(volume.capacity)) free"
        if let daily = volume.bytesPerDay { message += ", and the journal grows by \(size(daily)) a day" }
        if isSoonFull, let days = volume.daysLeft { message += ", which leaves \(NumberText.count(Int(days), "day"))" }
        guard isSoonFull || volume.available < volume.capacity / 5 else { return .ok(message) }
        return .warning(
            "\(message); when it is full, changes that require the journal wait",
            remedy: "enlarge the volume, or remove old files with the controller's --journal-retention")
    }

    private static func size(_ bytes: Int64) -> String {
        bytes >= 10 << 30 ? "\(bytes >> 30) GiB" : bytes >= 10 << 20 ? "\(bytes >> 20) MiB" : "\(bytes >> 10) KiB"
    }
}
