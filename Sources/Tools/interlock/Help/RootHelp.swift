import ArgumentParser
import InterlockClient

/// The help of `interlock` itself.
///
/// No command is hidden from ArgumentParser, because it would then be missing from completion, the man page and the
/// reference. Its own list is the full form.
enum RootHelp {
    case short
    case full

    static let path: String = """
        To guard an agent:

          1. Install   the Helm chart with guardWrites, or see interlock help install
          2. Onboard   interlock agent onboard NAME -n NAMESPACE
          3. Audit     interlock agent writes
          4. Suggest   interlock policy suggest
          5. Enforce   interlock plan -f policy.yaml, and then apply the policy
          6. Grant     interlock approve REQUEST --for 2h -m REASON
        """

    private static let groups: [CommandGroup] = [
        CommandGroup(
            name: "Setup commands",
            subcommands: [
                DemoCommand.self, InstallCommand.self, AgentCommand.self, PolicyCommand.self, PlanCommand.self,
            ]),
        CommandGroup(
            name: "Everyday commands",
            subcommands: [
                StatusCommand.self, PendingCommand.self, WhyCommand.self, ApproveCommand.self, DenyCommand.self,
                GrantCommand.self, HaltCommand.self,
            ]),
    ]

    /// Nil if the arguments ask for anything else.
    init?(arguments: [String]) {
        guard arguments != ["--all"], Set(arguments).isSubset(of: ["help", "--help", "-h", "--all"]) else { return nil }
        self = arguments.contains("--all") ? .full : .short
    }

    var lines: [String] {
        let text: String =
            switch self {
            case .short: Self.shortText
            case .full: HelpText.joiningExamples(in: Interlock.helpMessage(), of: Interlock.self)
            }
        return Invocation.help(text, commands: Interlock.configuration.subcommands.map { $0._commandName })
            .split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    private static var shortText: String {
        let width: Int = groups.flatMap(\.subcommands).map { $0._commandName.count }.max() ?? 0
        let lists: [String] = groups.map { group in
            let rows: [String] = group.subcommands.map { command in
                let gap: String = String(repeating: " ", count: width - command._commandName.count)
                return "  \(command._commandName)\(gap)  \(command.configuration.abstract)"
            }
            return (["\(group.name):"] + rows).joined(separator: "\n")
        }
        return """
            \(Interlock.configuration.abstract)

            \(path)

            \(lists.joined(separator: "\n\n"))

            Options and examples:  interlock help <command>
            All commands:          interlock help --all
            """
    }
}
