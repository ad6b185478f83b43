import ArgumentParser
import InterlockAPI
import KubeCore

/// A duration such as 90s, 2h or 1d.
struct DurationArgument: ExpressibleByArgument, CustomStringConvertible, Sendable {
    let length: DurationString

    var duration: Duration { length.duration }
    var defaultValueDescription: String { length.description }

    init(_ length: DurationString) { self.length = length }

    init?(argument: String) {
        guard let length = DurationString(parsing: argument), length.duration >= .zero,
            length.duration <= .seconds(366 * 86_400)
        else { return nil }
        self.init(length)
    }

    /// For the `transform` of an option, whose error can say what is wrong.
    init(explaining argument: String) throws {
        guard let parsed = Self(argument: argument) else {
            throw ValidationError(
                "use \(DurationString.form); no duration is longer than 366d, and some options allow less")
        }
        self = parsed
    }

    var description: String { defaultValueDescription }
}

/// A number of seconds, or a duration such as 90s.
struct SecondsArgument: ExpressibleByArgument, Sendable {
    let seconds: Double

    var defaultValueDescription: String { Int(exactly: seconds).map(String.init) ?? "\(seconds)" }

    init(_ seconds: Double) { self.seconds = seconds }

    init?(argument: String) {
        let length = DurationString(parsing: argument).map { Double($0.milliseconds) / 1_000 }
        guard let seconds = length ?? Double(argument) else { return nil }
        self.init(seconds)
    }
}
