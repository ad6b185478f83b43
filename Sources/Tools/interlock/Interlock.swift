import ArgumentParser
import InterlockClient
import InterlockReports
import JSON

/// The command line. Only this module reads arguments and the environment, or exits.
@main
struct Interlock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "interlock",
        abstract: "Check changes to GPU nodes and AI agents before they happen.",
        discussion: """
            Agents create AgentTasks, and cluster admins write GuardPolicies. For each change, Interlock makes a plan with its \
            cost, checks it against the policies, waits for approvals, and then applies it.

            New here? `interlock demo` shows it on an embedded API server, without a cluster. `interlock scan` shows the GPUs of \
            your cluster, and installs nothing.

            Name an object as NAME, KIND/NAME or KIND/NAMESPACE/NAME, with the kinds task, pool and agent. Every command accepts \
            --no-color. Exit codes: 0 success, 1 error, 2 approval needed, 3 denied.
            """,
        version: InterlockVersion.text,
        groupedSubcommands: [
            CommandGroup(name: "Start", subcommands: [ScanCommand.self, InitCommand.self]),
            CommandGroup(name: "Try", subcommands: [DemoCommand.self, DevClusterCommand.self]),
            CommandGroup(name: "Look", subcommands: [StatusCommand.self, ListCommand.self]),
            CommandGroup(
                name: "Approve",
                subcommands: [
                    PendingCommand.self, WhyCommand.self, ApproveCommand.self, DenyCommand.self, StatementCommand.self,
                    SignCommand.self,
                    RollbackCommand.self, ConsoleCommand.self,
                ]),
            CommandGroup(
                name: "Agent",
                subcommands: [
                    AgentCommand.self, SubmitCommand.self, WaitCommand.self, PatchCommand.self, MCPCommand.self,
                    ProposeCommand.self,
                ]),
            CommandGroup(
                name: "Emergency", subcommands: [HaltCommand.self, ResumeCommand.self, BreakGlassCommand.self]),
            CommandGroup(name: "Check", subcommands: [PlanCommand.self, CheckCommand.self, PolicyCommand.self]),
            CommandGroup(name: "Cost", subcommands: [CostCommand.self, PricesCommand.self]),
            CommandGroup(name: "Audit", subcommands: [JournalCommand.self, ReplayCommand.self, ReportCommand.self]),
            CommandGroup(
                name: "Operate",
                subcommands: [
                    InstallCommand.self, DoctorCommand.self, BackupCommand.self, RestoreCommand.self,
                    UndeleteCommand.self,
                    UninstallCommand.self, ControllerCommand.self,
                    KueueCommand.self, CompletionCommand.self, VersionCommand.self,
                ]),
        ])

    static func main() async {
        Invocation.begin(startedAs: CommandLine.arguments.first ?? "")
        if PluginCompletion.isRequested(startedAs: CommandLine.arguments.first ?? "") { return await complete() }
        let arguments = LeadingOptions.moved(
            in: Terminal.withoutColourFlag(Array(CommandLine.arguments.dropFirst())), of: self)
        do {
            if let message = unknownCommand(in: arguments[...]) { throw CommandExit.error(message) }
            var command = try parseAsRoot(arguments)
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
            ProcessEnd.exit(ExitCode.success.rawValue)
        } catch  where error is CommandExit || error is ClientError {
            let exit = CommandExit.explaining(error)
            if let message = exit.message { Terminal.writeError(message) }
            ProcessEnd.exit(exit.code.rawValue)
        } catch {
            // Help and the version are errors, too, and exit with 0. Wrong usage exits with 1.
            let code = exitCode(for: error)
            let message = fullMessage(for: error)
            let text = Invocation.help(
                HelpText.isForPrograms(arguments) ? message : HelpText.joiningExamples(in: message, of: self),
                commands: configuration.subcommands.map { $0._commandName })
            if code.isSuccess {
                print(text)
                ProcessEnd.exit(ExitCode.success.rawValue)
            }
            Terminal.writeError(text.hasPrefix("Error: ") ? "interlock: " + text.dropFirst(7) : text)
            ProcessEnd.exit(CommandStatus.error.rawValue)
        }
    }

    /// A message for a mistyped command. ArgumentParser would only mention its first option.
    static func unknownCommand(in arguments: ArraySlice<String>) -> String? {
        let commands = configuration.subcommands.map { $0._commandName } + ["help"]
        guard let name = arguments.first, !name.hasPrefix("-"), !commands.contains(name) else { return nil }
        let similar = Spelling.closest(to: name, among: commands).map { "; did you mean \($0)?" }
        return "unknown command \"\(name)\"" + (similar ?? "; \(Invocation.command("help")) lists all commands")
    }

    private static func complete() async {
        // An error message would appear in the line that the user types.
        guard let tool = try? JSONValue(parsing: Array(_dumpHelp().utf8)) else { return }
        let words = Array(CommandLine.arguments.dropFirst())
        let names = await ObjectNames.completions(for: words)
        PluginCompletion.lines(for: words, tool: tool, objects: names).forEach { print($0) }
    }
}
