import ArgumentParser
import KubeCore
import KubeRuntime

/// A time, a date in UTC, or how long ago it was.
struct SinceArgument: ExpressibleByArgument, Sendable {
    let time: Timestamp
    let written: String

    var defaultValueDescription: String { written }

    init(ago length: DurationString, written: String) {
        // A century covers every record, and keeps the result a time that can be printed.
        time = Timestamp.systemNow() + (.zero - min(length, .hours(36_500 * 24)).duration)
        self.written = written
    }

    init?(argument: String) {
        if let length = DurationString(parsing: argument) {
            self.init(ago: length, written: argument)
        } else if let time = Timestamp(parsing: argument) ?? Timestamp(parsing: argument + "T00:00:00Z") {
            self.init(time: time, written: argument)
        } else {
            return nil
        }
    }

    private init(time: Timestamp, written: String) { (self.time, self.written) = (time, written) }
}
