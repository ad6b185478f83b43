import ArgumentParser
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports

struct EvaluationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "evaluation",
        abstract: "Sign the result of an evaluation of an agent's current configuration.",
        discussion: """
            A policy can require evaluations before the first session of a new revision. CI runs them, and signs the score. The \
            signature is for this model, prompt, tools and indexes only.

              interlock agent evaluation checkout-assistant -n shop --suite safety --score 0.93 \\
                  --principal ci --sign-with ci_key
            """)

    @OptionGroup var agent: AgentArgument

    @Option(help: ArgumentHelp("Name of the evaluation in the policy.", valueName: "name"))
    var suite: String

    @Option(help: ArgumentHelp("The score, as 0.93.", valueName: "number"))
    var score: String

    @Option(help: ArgumentHelp("Your name (principal) in the policy's signers.", valueName: "principal"))
    var principal: String

    @Option(
        name: .customLong("sign-with"), help: ArgumentHelp("The private key for ssh-keygen.", valueName: "key"))
    var key: String

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard let number = FixedDecimal(parsing: score) else {
            throw CommandExit.error("\"\(printable(score))\" is no score; write it as 0.93")
        }
        let program = try SigningProgram(environment: ConnectionOptions.environment)
        try await connection.withObject(agent.address) { session, _ in
            let result = try await session.sign(
                SignedEvaluation(revision: "", suite: suite, score: number, principal: principal), of: agent.name,
                with: key, program)
            Terminal.standardOutput(environment: ConnectionOptions.environment)
                .line("Signed: \(printable(suite)) \(number) for \(result.revision)")
        }
    }
}
