import KubeCore

/// What a person asks of a rollout, in an annotation of the AgentConfig.
package struct RolloutCommand: Sendable, Hashable {
    package enum Verb: String, Sendable, CaseIterable {
        /// All sessions get the stable revision.
        case rollback
        /// Ends the current pause.
        case promote
        /// Begins a rollout again that was rolled back.
        case retry
    }

    package let verb: Verb
    /// The command is only about this revision.
    package let revision: String
    /// The annotation. The time in it makes each command different, so that each is carried out once.
    package let text: String

    package init(_ verb: Verb, revision: String, at now: Timestamp) {
        self.verb = verb
        self.revision = revision
        text = "\(verb) \(revision) \(now)"
    }

    /// Nil if the text is no command.
    package init?(_ text: String) {
        let words = text.split(separator: " ", omittingEmptySubsequences: false)
        guard words.count == 3, let verb = Verb(rawValue: String(words[0])), text.utf8.count <= 512 else { return nil }
        self.verb = verb
        revision = String(words[1])
        self.text = text
    }
}
