import ArgumentParser
import Gate
import InterlockClient
import InterlockReports

struct StatementCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "statement",
        abstract: "Print an approval or denial statement to sign on another machine.",
        discussion: """
            Prints one line of JSON that describes the current plan. Sign it on the machine that has your key. Any \
            user can then write it to the object, because only the signature is checked.

              interlock statement triple-h100 -n shop -m "INC-4211" --principal alice@example.com > statement.json
              ssh-keygen -Y sign -n plan@interlock.dev -f ~/.ssh/id_ed25519_sk statement.json
              interlock approve triple-h100 -n shop --statement statement.json --signature statement.json.sig

            The signature may or may not cover the final line break. If your key is on this machine, interlock \
            approve --sign-with KEY performs all three steps.
            """)

    @OptionGroup var target: ObjectArguments

    @Option(
        name: [.customShort("m"), .customLong("message")],
        help: ArgumentHelp("The reason, which is recorded with the decision.", valueName: "text"))
    var justification: String

    @Flag(help: "Print a denial instead of an approval.")
    var deny = false

    @Option(
        help: ArgumentHelp(
            "Print the statement only if the plan still has this digest (at least 12 hex digits).",
            valueName: "digest"))
    var digest: String?

    @OptionGroup var terms: StatementTerms
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let messages = Terminal.standardError(environment: ConnectionOptions.environment)
        let address = try target.address()
        let isSeen = messages.isInteractive || digest != nil
        try await connection.withObject(isSeen ? address : address.withoutGuessing) { session, reference in
            let request = StatementRequest(
                verb: deny ? .deny : .approve, object: reference, justification: justification,
                digest: digest, principal: terms.principal, validFor: terms.validFor ?? StatementTerms.usual)
            let draft = try await session.statement(request)
            // The signer must see the plan. Standard output contains only the statement.
            if messages.isInteractive {
                let differences = await session.differences(of: draft.object)
                messages.lines(StatementReport(terminal: messages).preview(draft, differences: differences))
            }
            print(draft.statement.text)
        }
    }
}
