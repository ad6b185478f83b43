import ArgumentParser
import InterlockAPI
import InterlockClient

struct ApproveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "approve",
        abstract: "Approve the plan of a task, pool or agent.",
        discussion: """
            Shows the plan, asks for confirmation, and writes your approval to the object. The approval applies only \
            to this plan: it becomes invalid if the change differs, its price rises or other rules apply. You can \
            approve only as yourself.

              interlock pending --mine     # changes that you can approve
              interlock approve triple-h100 -n shop -m "INC-4211, agreed in the incident channel"
              interlock approve update-chat-1f0c9a2e -n shop -m "for the sale" --lease 4h
              interlock approve create-train-7be0 -n lab -m "the sweep" --for 12h --gpus 16 --budget 300
              interlock approve pool/h100 -n shop -m "capacity plan Q4"
              interlock approve triple-h100 -n shop -m "reviewed in CI" --digest 3f2a9c01d4e7
              interlock approve triple-h100 -n shop -m "INC-4211" --sign-with ~/.ssh/id_ed25519_sk

            To approve a deletion, you must type the name of the object to be deleted. Without a terminal, use \
            --digest to identify the plan that you reviewed.
            """)

    @OptionGroup var answer: AnswerOptions
    @OptionGroup var conditions: TermOptions
    @OptionGroup var signing: SigningOptions

    func run() async throws {
        let terms: ApproverTerms? = try conditions.terms()
        guard signing.isUsed else { return try await answer.give(.approve, on: terms) }
        guard terms == nil else {
            throw CommandExit.error(
                "a signed approval cannot state terms; approve with --lease or --for first, and then sign the new plan")
        }
        try await SignedAnswer(verb: .approve, answer: answer, signing: signing).give()
    }
}
