import ArgumentParser
import KubeCore

/// A duration such as 90s, 30m or 2h.
struct DurationArgument: ExpressibleByArgument, Sendable {
    let duration: Duration
    let defaultValueDescription: String

    init(_ length: DurationString) { (duration, defaultValueDescription) = (length.duration, length.description) }

    init?(argument: String) {
        guard let length = DurationString(parsing: argument), length.duration >= .zero,
            length.duration <= .seconds(366 * 86_400)
        else { return nil }
        self.init(length)
    }
}
