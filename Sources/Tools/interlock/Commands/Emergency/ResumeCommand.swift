import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore

struct ResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "End a halt.",
        discussion: """
            Ends the halt of a GuardPolicy, by default interlock-halt. Pending and admitted changes continue. An \
            approval that expired during the halt must be given again.

              interlock resume
              interlock resume gpu-guard

            On a terminal, the command asks for confirmation. Without a terminal, use --yes.
            """)

    @Argument(
        help: ArgumentHelp("The halted GuardPolicy. Default: interlock-halt.", valueName: "policy"),
        transform: ObjectAddress.policyName)
    var policy: String?

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        let confirmation = Confirmation.standard()
        guard yes || confirmation.isPossible else {
            throw CommandExit.error("without a terminal, resume requires --yes")
        }
        try await connection.withSession { session in
            let situation = try await session.haltSituation(policy)
            let messages = output.messages
            guard let found = situation.halt else {
                let name = printable(policy ?? HaltState.defaultPolicy)
                let others = situation.others.map { Invocation.command("resume \(printable($0))") }
                let advice = others.isEmpty ? "no policy is" : "use \(others.joined(separator: ", "))"
                throw CommandExit.error("GuardPolicy \(name) is not halted; \(advice)")
            }
            if output.output == .text || !yes {
                HaltReport(terminal: messages).resuming(situation, found).forEach { messages.line($0) }
            }
            guard yes || confirmation.agrees(to: "Resume \(printable(found.policy))?") else {
                throw CommandExit.error("nothing was written")
            }
            let halt = try await session.setHalt(false, situation, name: policy, reason: nil)
            switch output.output {
            case .json, .yaml: output.write(halt.json)
            case .text:
                let others = printable(situation.others.joined(separator: ", "))
                messages.line(others.isEmpty ? "Resumed." : "Resumed, but \(others) still halts changes.")
            }
        }
    }
}
