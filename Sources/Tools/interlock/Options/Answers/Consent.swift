import InterlockClient

/// Whether a command may write an answer without a question.
enum Consent: Sendable, Hashable {
    case given
    case ask
    case refused(String)

    /// A user must see a plan before they approve it: on a terminal, the command shows it and asks; a program names its
    /// digest. A denial admits nothing and needs neither.
    static func to(_ verb: AnswerVerb, yes: Bool, names digest: String?, canAsk: Bool) -> Consent {
        if canAsk { return yes ? .given : .ask }
        switch verb {
        case .deny: return .given
        case .approve where digest != nil: return .given
        case .breakGlass where digest != nil && yes: return .given
        case .approve:
            return .refused(
                """
                without a terminal, identify the plan with --digest; \(Invocation.command("why")) and \
                \(Invocation.command("pending -o wide")) show the digest
                """)
        case .breakGlass: return .refused("without a terminal, break-glass requires --digest and --yes")
        }
    }
}
