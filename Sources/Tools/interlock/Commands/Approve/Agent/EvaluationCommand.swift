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
            A policy can require evaluations before a new revision serves its first session. CI runs the evaluations \
            and signs the score. The signature covers only the current model, prompt, tools and indexes. Read \
            status.rollout.content before the evaluation and pass it as --digest, so that the score cannot apply to a \
            later edit.

              interlock agent evaluation checkout-assistant -n shop --suite safety --score 0.93 \\
                  --digest "$content" --principal ci --sign-with ci_key
            """)

    @OptionGroup var agent: AgentArgument

    @Option(help: ArgumentHelp("Name of the evaluation in the policy.", valueName: "name"))
    var suite: String

    @Option(help: ArgumentHelp("The score, such as 0.93.", valueName: "number"))
    var score: String

    @Option(
        help: ArgumentHelp(
            "The content that was evaluated, from status.rollout.content. The command fails if the content has changed.",
            valueName: "digest"))
    var digest: String?

    @Option(help: ArgumentHelp("Your name (principal) in the policy's signers.", valueName: "principal"))
    var principal: String

    @Option(
        name: .customLong("sign-with"), help: ArgumentHelp("The private key for ssh-keygen.", valueName: "key"))
    var key: String

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard let number = FixedDecimal(parsing: score) else {
            throw CommandExit.error("\"\(printable(score))\" is not a valid score; use a number such as 0.93")
        }
        if let digest, digest.trimmingPrefix("sha256:").count < 12 {
            throw CommandExit.error("--digest requires at least 12 digits of status.rollout.content")
        }
        let program = try SigningProgram(environment: ConnectionOptions.environment)
        try await connection.withObject(agent.address) { session, _ in
            let (result, isReleased) = try await session.sign(
                SignedEvaluation(revision: digest ?? "", suite: suite, score: number, principal: principal),
                of: agent.name,
                with: key, program)
            Terminal.standardOutput(environment: ConnectionOptions.environment)
                .line("Signed: \(printable(suite)) \(number) for \(result.revision)")
            if digest == nil {
                Terminal.writeError(
                    "interlock: warning: without --digest, the score is signed for the current content, which may not be what was evaluated"
                )
            }
            if isReleased {
                Terminal.writeError(
                    """
                    interlock: warning: this content is already released, so the score has no effect on it; to roll it back, run \
                    \(Invocation.command("rollback agent/\(printable(agent.name))"))
                    """)
            }
        }
    }
}
