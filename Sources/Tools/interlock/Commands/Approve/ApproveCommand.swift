import ArgumentParser
import InterlockClient

struct ApproveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "approve",
        abstract: "Approve the plan of a task, pool or agent.",
        discussion: """
            Shows the plan, asks you, and writes your approval to the object. The approval is for this plan only: if the change, \
            its price or the policies change, it does not count any more. You can only approve as yourself.

              interlock pending --mine     # what waits for your approval
              interlock approve triple-h100 -n shop -m "INC-4211, agreed in the incident channel"
              interlock approve gpunodepool/h100 -n shop -m "capacity plan Q4"
              interlock approve triple-h100 -n shop -m "reviewed in CI" --digest 3f2a9c01d4e7
              interlock approve triple-h100 -n shop -m "INC-4211" --sign-with ~/.ssh/id_ed25519_sk

            To approve a deletion, you type the name of what it deletes. Without a terminal, name the plan that you have read with --digest.
            """)

    @OptionGroup var answer: AnswerOptions
    @OptionGroup var signing: SigningOptions

    func run() async throws {
        if signing.isUsed { return try await SignedAnswer(verb: .approve, answer: answer, signing: signing).give() }
        try await answer.give(.approve)
    }
}
