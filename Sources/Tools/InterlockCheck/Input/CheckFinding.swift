import InterlockAPI

/// A result of a check, with its position.
package struct CheckFinding: Error, Sendable, Hashable {
    package enum Level: String, Sendable, CaseIterable {
        /// The input is invalid.
        case invalid
        case denied
        case approval
        case warning
        case note
    }

    package var level: Level
    /// As in `policy/rule`; `manifest/…` for errors in the input.
    var rule: String
    /// Without a full stop.
    package var message: String
    package var place: SourcePlace
    /// As in `GPUNodePool checkout-dev/l4`, or a Terraform address.
    var subject: String?
    /// What the gate said; nil for a finding of `check` itself.
    var verdict: RuleVerdict?

    /// Whether it only repeats the impact of a change in the plan.
    var isOfImpact: Bool = false

    /// The message with its subject, unless it already names it.
    var fullMessage: String {
        guard let subject, !message.contains(subject) else { return message }
        return "\(subject): \(message)"
    }

    /// For commands that print findings among other messages.
    var line: String { "\(place.description): \(word): \(fullMessage)" }

    /// The level in the words of compilers.
    var word: String {
        switch level {
        case .invalid, .denied: "error"
        case .approval: "approval needed"
        case .warning: "warning"
        case .note: "note"
        }
    }
}
