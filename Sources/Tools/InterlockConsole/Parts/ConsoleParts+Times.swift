import HTML
import KubeCore

extension ConsoleParts {
    /// `3 min ago` or `in 2 h`. The exact time is its tooltip.
    static func time(_ time: Timestamp, now: Timestamp) -> HTML {
        let seconds = (now - time).components.seconds
        let length = length(.seconds(seconds.magnitude))
        let text = (-5..<45).contains(seconds) ? "just now" : seconds < 0 ? "in \(length)" : "\(length) ago"
        return HTML("time", ["datetime": time.description, "title": time.description], HTML(text))
    }

    /// `40 s`, `3 min`, `5 h`, `12 days`.
    static func length(_ duration: Duration) -> String {
        let seconds = max(0, duration.components.seconds)
        return switch seconds {
        case ..<45: "\(seconds) s"
        case ..<5_400: "\((seconds + 30) / 60) min"
        case ..<172_800: "\((seconds + 1_800) / 3_600) h"
        default: "\(seconds / 86_400) days"
        }
    }

    struct Moment {
        var at: Timestamp
        var content: HTML
        var tone: Tone = .plain
    }

    /// In the order that is given.
    static func timeline(_ moments: [Moment], now: Timestamp) -> HTML {
        HTML(
            "ol", ["class": "timeline"],
            moments.map { HTML("li", ["class": $0.tone.style], HTML("div", [:], $0.content), time($0.at, now: now)) })
    }
}
