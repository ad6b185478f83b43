import ArgumentParser
import InterlockTestKit
import Testing

@testable import interlock

@Suite("The short and the full list of commands")
struct RootHelpTests {
    private let names: [String] = Interlock.configuration.subcommands.map { $0._commandName }

    private func output(_ arguments: [String]) async throws -> String {
        try await Command.run(try ControllerUnderTest.program(), arguments, environment: ["PATH": "/usr/bin:/bin"])
            .output
    }

    private func listed(in help: String) -> [String] {
        help.matches(of: #/\n  ([a-z-]+)  /#).map { String($0.output.1) }.filter(names.contains)
    }

    @Test("the help has the path and twelve commands", arguments: [[], ["--help"], ["-h"], ["help"]] as [[String]])
    func short(arguments: [String]) async throws {
        let help: String = try await output(arguments)
        #expect(
            listed(in: help) == [
                "demo", "install", "agent", "policy", "plan", "status", "pending", "why", "approve", "deny", "grant",
                "halt",
            ])
        #expect(help.contains("interlock plan -f policy.yaml") && help.contains("interlock help --all"))
        #expect(help.split(separator: "\n").allSatisfy { $0.count <= 80 }, "\(help)")
    }

    @Test("--all lists every command", arguments: ["help", "--help"])
    func full(word: String) async throws {
        #expect(listed(in: try await output([word, "--all"])) == names)
    }

    @Test("the other commands have their own help, completion and spelling advice")
    func others() async throws {
        #expect(try await output(["help", "undelete"]).contains("USAGE: interlock undelete"))
        let script: String = try await output(["completion", "bash"])
        #expect(names.filter { !script.contains("_interlock_\($0)") } == [])
        #expect(Interlock.unknownCommand(in: ["undelet"])?.hasSuffix("did you mean undelete?") == true)
        #expect(Interlock.unknownCommand(in: ["writes"])?.hasSuffix("did you mean agent writes?") == true)
    }
}
