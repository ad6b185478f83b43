import Gate
import InterlockAPI

extension AgentTaskStatus {
    /// The purpose of this admission's writes: a change that may override the freezes for which it has a break-glass.
    var changing: WritePurpose { .change(past: emergencies(of: admission?.digest)) }
}
