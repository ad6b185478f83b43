import ArgumentParser
import InterlockClient
import InterlockReports
import JSON

struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Diagnose an installation and suggest fixes.",
        discussion: """
            Checks versions, the controller and its leader, stuck tasks, pools and approvals, the admission policies, \
            the webhook, roles, agent groups, policies, prices, providers, the journal and storage. The command \
            changes nothing. A check that you lack the permissions for is reported as unknown; a cluster admin can \
            run all checks.

            Exit codes: 0 if there are no problems, even with warnings; 1 if there is a problem or a result is \
            unknown.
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
