import ArgumentParser
import InterlockTestKit
import Testing

@testable import interlock

@Suite("Help and mistyped commands")
struct HelpTextTests {
    /// The examples of a command, as its help contains them.
    private static func examples(_ name: String) -> [String] {
        let command = Interlock.configuration.subcommands.first { $0._commandName == name }
        return (command?.configuration.discussion ?? "").split(separator: "\n").filter { $0.hasPrefix("  ") }
            .map(String.init)
    }

    @Test(
        "help in a pipe has whole example lines, as long as they are",
        arguments: ["approve", "break-glass", "check", "history", "install", "statement"])
    func examples(of name: String) async throws {
        let help = try await Command.run(
            try ControllerUnderTest.program(), [name, "--help"], environment: ["PATH": "/usr/bin:/bin"])
        let lines = help.output.split(separator: "\n").map(String.init)
        let examples = Self.examples(name)
        #expect(examples.contains { $0.count > 80 })
        for example in examples { #expect(lines.contains(example), "\(help.output)") }
    }

    @Test("other lines are at most 80 characters long in a pipe")
    func lists() async throws {
        let help = try await Command.run(
            try ControllerUnderTest.program(), ["dev-cluster", "--help"], environment: ["PATH": "/usr/bin:/bin"])
        let long = help.output.split(separator: "\n").filter { $0.count > 80 && !$0.hasPrefix("USAGE:") }
        #expect(long == [])
    }

    @Test("the full help starts with the ten everyday commands")
    func everyday() {
        #expect(
            Interlock.configuration.groupedSubcommands.first?.subcommands.map { $0._commandName } == [
                "status", "pending", "why", "approve", "deny", "history", "list", "cost", "plan", "console",
            ])
    }

    @Test("other words for history point to it", arguments: ["audit", "log"])
    func historyHint(word: String) {
        #expect(Interlock.unknownCommand(in: [word])?.contains("interlock history") == true)
    }

    @Test("every command that changes a rollout accepts --yes and -n", arguments: ["promote", "retry", "rollback"])
    func rolloutFlags(name: String) async throws {
        let help = try await Command.run(
            try ControllerUnderTest.program(), ["agent", name, "--help"], environment: ["PATH": "/usr/bin:/bin"])
        #expect(help.output.contains("-y, --yes") && help.output.contains("-n, --namespace"))
    }

    @Test(
        "a mistyped command is named, with the one that is meant",
        arguments: [
            (["aprove", "x", "-n", "y"], "unknown command \"aprove\"; did you mean approve?"),
            (["pendng"], "unknown command \"pendng\"; did you mean pending?"),
            (["apply", "-f", "x"], "unknown command \"apply\"; interlock help --all lists all commands"),
            (["agent", "rolback", "x", "-n", "y"], "unknown command \"agent rolback\"; did you mean rollback?"),
            (["agent", "rollback", "x", "-n", "y"], nil), (["prices", "pool.yaml"], nil),
            (["approve", "x"], nil), (["help"], nil), (["--version"], nil), ([], nil),
        ] as [([String], String?)])
    func unknownCommand(arguments: [String], message: String?) {
        #expect(Interlock.unknownCommand(in: arguments[...]) == message)
    }
}
