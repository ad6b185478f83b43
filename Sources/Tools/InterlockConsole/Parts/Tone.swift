/// What a colour means. No page tells anything by colour alone.
enum Tone: String, Sendable {
    case plain
    /// Something runs.
    case info
    case good
    /// A person has to act, or a limit is near.
    case wait
    case danger

    var style: String { "tone-\(rawValue)" }
}
