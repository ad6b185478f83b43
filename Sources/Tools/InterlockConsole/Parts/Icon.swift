import HTML

/// A small picture beside a word. The raw value is its outline in a square of 24.
enum Icon: String, Sendable {
    case approvals = "M4 13l2.5-8h11L20 13v6H4zM4 13h5l1 2.5h4l1-2.5h5"
    case tasks = "M9 6h11M9 12h11M9 18h11M4.5 6h.01M4.5 12h.01M4.5 18h.01"
    case pools = "M4 4.5h16v6H4zM4 13.5h16v6H4zM7.5 7.5h.01M7.5 16.5h.01"
    case money = "M4 20h16M7 16v-4M12 16V5M17 16V9"
    case agents = "M5 8h14v11H5zM12 8V4.5M9.5 12.5v2M14.5 12.5v2M2 13.5h.01M22 13.5h.01"
    case policies = "M12 3l7.5 3v6c0 4.5-3 7.5-7.5 9-4.5-1.5-7.5-4.5-7.5-9V6z"
    case writes = "M4 20h4L19 9l-4-4L4 16zM13 7l4 4"
    case schedules = "M4 6h16v14H4zM4 10.5h16M8.5 3.5v4M15.5 3.5v4"
    case activity = "M3 12h4l3-7 4 14 3-7h4"
    case halt = "M8.5 3.5h7l5 5v7l-5 5h-7l-5-5v-7zM8.5 12h7"
    case search = "M10.5 4a6.5 6.5 0 100 13 6.5 6.5 0 000-13zM15.5 15.5L20 20"
    case more = "M4 7h16M4 12h16M4 17h16"
    case down = "M7 10l5 5 5-5"
    case check = "M5 12.5l4.5 4.5L19 7.5"
    case cross = "M6.5 6.5l11 11M17.5 6.5l-11 11"
    case pause = "M9 6v12M15 6v12"
    case play = "M8.5 6l9 6-9 6z"
    case dash = "M7 12h10"
    case warning = "M12 4l9 16H3zM12 10v4.5M12 17.5h.01"
    case information = "M12 3a9 9 0 100 18 9 9 0 000-18zM12 11v5.5M12 7.5h.01"

    var html: HTML {
        HTML("svg", ["class": "icon", "viewBox": "0 0 24 24", "aria-hidden": "true"], HTML("path", ["d": rawValue]))
    }

    /// For a stage, a rule, a step or a check.
    init(ofResult tone: Tone) {
        self =
            switch tone {
            case .plain: .dash
            case .info: .play
            case .good: .check
            case .wait: .pause
            case .danger: .cross
            }
    }
}
