import InterlockAPI
import JSON
import KubeCore

/// What the leader says about its journal, as a part of `ControllerReport`.
package struct JournalReport: Sendable, Hashable {
    /// In bytes.
    package struct Volume: Sendable, Hashable {
        package let available: Int64
        package let capacity: Int64
        /// How much the journal has grown on an average day of the last week; nil if that is unknown.
        package var bytesPerDay: Int64?
        /// Until the volume is full at this rate; nil if it is unknown, or the retention frees space before.
        package var daysLeft: Int64?

        package init(available: Int64, capacity: Int64) { (self.available, self.capacity) = (available, capacity) }
    }

    /// What each leader passes on to the next.
    package struct History: Sendable, Hashable {
        package var leaders: Int64 = 0
        package var leaderSince: Timestamp?
        package var gaps: Int64 = 0
        /// The end of the last gap.
        package var lastGap: Timestamp?
        package var lastRestore: Timestamp?

        package init() {}

        package init(_ json: JSONValue?) {
            func time(_ name: String) -> Timestamp? { json?[name]?.stringValue.flatMap(Timestamp.init(parsing:)) }
            func count(_ name: String) -> Int64 { min(max(json?[name]?.integerValue ?? 0, 0), 1 << 60) }
            (leaders, gaps) = (count("leaders"), count("gaps"))
            (leaderSince, lastGap, lastRestore) = (time("leaderSince"), time("lastGap"), time("lastRestore"))
        }

        package var json: JSONValue {
            var members: JSONObject = ["leaders": .integer(leaders), "gaps": .integer(gaps)]
            members["leaderSince"] = leaderSince?.json
            members["lastGap"] = lastGap?.json
            members["lastRestore"] = lastRestore?.json
            return .object(members)
        }
    }

    /// Nil until it is measured.
    package var volume: Volume?
    /// Nil in the report of version 0.3.0.
    package var hasBucket: Bool?
    package var history: History = History()

    package init() {}

    init(_ json: JSONValue) {
        if let available = json["available"]?.integerValue, let capacity = json["capacity"]?.integerValue,
            capacity > 0, 0...capacity ~= available
        {
            volume = Volume(available: available, capacity: capacity)
            volume?.bytesPerDay = json["bytesPerDay"]?.integerValue
            volume?.daysLeft = json["daysLeft"]?.integerValue
        }
        hasBucket = json["bucket"]?.boolValue
        history = History(json["history"])
    }

    var json: JSONValue {
        var members: JSONObject = ["history": history.json]
        members["bucket"] = hasBucket.map(JSONValue.bool)
        members["available"] = volume.map { .integer($0.available) }
        members["capacity"] = volume.map { .integer($0.capacity) }
        members["bytesPerDay"] = volume?.bytesPerDay.map(JSONValue.integer)
        members["daysLeft"] = volume?.daysLeft.map(JSONValue.integer)
        return .object(members)
    }
}
