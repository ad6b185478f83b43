import ArgumentParser
import InterlockClient
import InterlockReports
import JSON

struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Check an installation, and say how to fix what is wrong.",
        discussion: """
            Checks versions, the controller and its leader, stuck tasks, pools and approvals, the admission policies, the webhook, \
            roles, who is an agent, policies, prices, providers, the journal and storage. It writes nothing. What you may not read \
            is reported as unknown; a cluster admin sees everything.

            Exit codes: 0 if nothing is broken, also with warnings; 1 if something is, or is unknown.
            """)

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        try await connection.withSession { session in
            let messages = output.messages
            let findings = try await Doctor(session: session).findings { messages.progress("checking \($0)") }
            messages.clearProgress()
            switch output.output {
            case .text: DoctorFinding.lines(of: findings, on: output.terminal).forEach { output.terminal.line($0) }
            case .json, .yaml: output.write(["kind": "DoctorReport", "findings": .array(findings.map(\.json))])
            }
            if findings.contains(where: \.state.fails) { throw CommandExit(code: .error, message: nil) }
        }
    }
}
