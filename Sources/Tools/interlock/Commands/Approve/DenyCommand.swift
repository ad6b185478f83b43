import ArgumentParser
import InterlockClient

struct DenyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "deny",
        abstract: "Deny the plan of a task, pool or agent.",
        discussion: """
            A single denial stops the plan, even if others approved it. Only approvers can deny a plan. For other \
            users, the command lists the approvers and exits with 1.

            A denied task does not run: edit its spec or create a new task. A denied edit of a pool or agent stays \
            blocked until the edit changes or you approve it.

              interlock deny triple-h100 -n shop -m "the incident is over"
            """)

    @OptionGroup var answer: AnswerOptions
    @OptionGroup var signing: SigningOptions

    func run() async throws {
        if signing.isUsed { return try await SignedAnswer(verb: .deny, answer: answer, signing: signing).give() }
        try await answer.give(.deny)
    }
}
