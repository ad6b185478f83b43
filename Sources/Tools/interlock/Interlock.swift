import ArgumentParser
import InterlockClient
import InterlockReports
import JSON

/// The command line. Only this module reads arguments and the environment, or exits.
@main
struct Interlock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "interlock",
        abstract: "Check changes by AI agents against policies before they reach your cluster.",
        discussion: """
            Agents make changes with kubectl, Helm or AgentTasks, and cluster admins define rules in GuardPolicies. \
            Interlock plans and prices each change, and then allows it, denies it or requires approval. To see that \
            without a cluster, run `interlock demo`.

            \(RootHelp.path)

            Specify an object as NAME, KIND/NAME or KIND/NAMESPACE/NAME, where KIND is task, pool or agent. Every \
            command accepts --no-color. Exit codes: 0 success, 1 error, 2 approval needed, 3 denied.
            """,
        version: InterlockVersion.text,
        groupedSubcommands: [
            CommandGroup(
                name: "Approval and Status",
                subcommands: [
                    StatusCommand.self, PendingCommand.self, WhyCommand.self, ApproveCommand.self, DenyCommand.self,
                    HistoryCommand.self, ListCommand.self, CostCommand.self, PlanCommand.self,
                    ConsoleCommand.self,
                ]),
            CommandGroup(
                name: "Getting Started",
                subcommands: [DemoCommand.self, ScanCommand.self, InitCommand.self, DevClusterCommand.self]),
            CommandGroup(
                name: "Emergency",
                subcommands: [HaltCommand.self, ResumeCommand.self, BreakGlassCommand.self, RollbackCommand.self]),
            CommandGroup(
                name: "Agent",
                subcommands: [
                    AgentCommand.self, GrantCommand.self, SubmitCommand.self, WaitCommand.self, PatchCommand.self,
                    MCPCommand.self,
                    ProposeCommand.self,
                ]),
            CommandGroup(
                name: "Policy and Pricing",
                subcommands: [CheckCommand.self, PolicyCommand.self, ReplayCommand.self, PricesCommand.self]),
            CommandGroup(
                name: "Signing and Audit",
                subcommands: [SignCommand.self, StatementCommand.self, JournalCommand.self, ReportCommand.self]),
            CommandGroup(
                name: "Administration",
                subcommands: [
                    InstallCommand.self, DoctorCommand.self, BackupCommand.self, RestoreCommand.self,
                    UndeleteCommand.self, UninstallCommand.self, ControllerCommand.self, KueueCommand.self,
                    CompletionCommand.self, VersionCommand.self,
                ]),
        ])

    static func main() async {
        Invocation.begin(startedAs: CommandLine.arguments.first ?? "")
        if PluginCompletion.isRequested(startedAs: CommandLine.arguments.first ?? "") { return await complete() }
        let arguments = LeadingOptions.moved(
            in: Terminal.withoutColourFlag(Array(CommandLine.arguments.dropFirst())), of: self)
        if let help = RootHelp(arguments: arguments) {
            Terminal.standardOutput(environment: ConnectionOptions.environment).lines(help.lines)
            ProcessEnd.exit(ExitCode.success.rawValue)
        }
        do {
            if let message = unknownCommand(in: arguments[...]) { throw CommandExit.error(message) }
            if arguments.first == ObjectNames.request {
                // ArgumentParser throws its proposals, as it does the help.
                try ObjectNames.$found.withValue(await ObjectNames.completions(for: arguments)) {
                    _ = try parseAsRoot(arguments)
                }
            }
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
        var (path, parent) = ([String](), configuration)
        for name in arguments {
            guard !parent.subcommands.isEmpty, parent.defaultSubcommand == nil, !name.hasPrefix("-"), name != "help"
            else { return nil }
            guard let next = parent.subcommands.first(where: { $0._commandName == name }) else {
                let names = parent.subcommands.map { $0._commandName }
                return "unknown command \"\((path + [name]).joined(separator: " "))\"; "
                    + advice(for: name, among: names + ["help"], after: path)
            }
            (path, parent) = (path + [name], next.configuration)
        }
        return nil
    }

    private static func advice(for name: String, among names: [String], after path: [String]) -> String {
        if path.isEmpty, ["audit", "log", "logs", "events", "activity"].contains(name) {
            return "\(Invocation.command("history")) shows who approved what, and "
                + "\(Invocation.command("journal show")) prints the audit journal"
        }
        let parent: (any ParsableCommand.Type)? = configuration.subcommands.first {
            $0.configuration.subcommands.contains { $0._commandName == name }
        }
        if path.isEmpty, let parent { return "did you mean \(parent._commandName) \(name)?" }
        let topic: String = path.isEmpty ? "--all" : path.joined(separator: " ")
        return Spelling.closest(to: name, among: names).map { "did you mean \($0)?" }
            ?? "\(Invocation.command("help \(topic)")) lists all commands"
    }

    private static func complete() async {
        // An error message would appear in the line that the user types.
        guard let tool = try? JSONValue(parsing: Array(_dumpHelp().utf8)) else { return }
        let words = Array(CommandLine.arguments.dropFirst())
        let names = await ObjectNames.completions(for: words)
        PluginCompletion.lines(for: words, tool: tool, objects: names).forEach { print($0) }
    }
}
