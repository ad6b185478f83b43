import ArgumentParser
import Foundation
import InterlockTestKit
import JSON
import Testing

@testable import InterlockClient
@testable import interlock

@Suite("As a plugin of kubectl")
struct PluginTests {
    @Test(
        "it uses the name with which it was started",
        arguments: [
            ("/usr/local/bin/interlock", "interlock"), ("kubectl-interlock", "kubectl interlock"),
            ("/home/a/.krew/bin/kubectl-interlock", "kubectl interlock"), ("", "interlock"),
        ])
    func names(path: String, expected: String) {
        #expect(Invocation.name(startedAs: path) == expected)
    }

    @Test("examples and usage have the name that the user types, and other text stays")
    func help() {
        let text = """
            USAGE: interlock approve <object>
              interlock pending -A      the list
            See 'interlock help <subcommand>'. `interlock why` explains. An interlock keeps a machine still; see interlock-halt and interlock demonstrations.
            """
        #expect(
            Invocation.help(text, for: "kubectl interlock", commands: ["approve", "pending", "why"]) == """
                USAGE: kubectl interlock approve <object>
                  kubectl interlock pending -A      the list
                See 'kubectl interlock help <subcommand>'. `kubectl interlock why` explains. An interlock keeps a machine still; see interlock-halt and interlock demonstrations.
                """)
    }

    private static func lines(_ words: String...) throws -> [String] {
        PluginCompletion.lines(for: words, tool: try JSONValue(parsing: Interlock._dumpHelp()))
    }

    @Test("kubectl's completion is offered commands, options and values, and then Cobra's directive")
    func completion() throws {
        let commands = try Self.lines("p")
        #expect(commands.contains { $0.hasPrefix("pending\tList changes that are pending") })
        #expect(commands.contains { $0.hasPrefix("plan\t") } && commands.last == ":4")
        #expect(!commands.contains { $0.hasPrefix("approve") })
        let options = try Self.lines("approve", "x", "--d")
        #expect(options.contains { $0.hasPrefix("--digest\t") } && options.count == 2)
        #expect(try Self.lines("pending", "--sort", "").dropLast().sorted() == ["age", "cost", "danger"])
        #expect(try Self.lines("plan", "-f", "") == [":0"])
        #expect(try Self.lines("why", "") == [":4"])
    }

    @Test("started under its other names, it shows kubectl interlock, and completes")
    func processes() async throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("plugin-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let program = try ControllerUnderTest.program()
        func run(_ name: String, _ arguments: String...) async throws -> Command.Outcome {
            let link = folder.appendingPathComponent(name).path
            if !FileManager.default.fileExists(atPath: link) {
                try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: program)
            }
            return try await Command.run(link, arguments, environment: ["PATH": "/usr/bin:/bin"])
        }
        let help = try await run("kubectl-interlock", "pending", "--help")
        #expect(help.code == 0)
        #expect(help.output.contains("USAGE: kubectl interlock pending"), "\(help.output)")
        #expect(help.output.contains("  kubectl interlock pending -A "))
        let proposals = try await run("kubectl_complete-interlock", "hal")
        #expect(proposals.output.hasPrefix("halt\tStop all changes"), "\(proposals.output)")
        #expect(proposals.output.hasSuffix("\n:4\n"))
    }

    @Test(
        "every command for decisions has examples, within 100 columns",
        arguments: [
            "pending", "approve", "deny", "break-glass", "why", "halt", "resume",
        ])
    func teaches(name: String) throws {
        let command = try #require(Interlock.configuration.subcommands.first { $0._commandName == name })
        let text = Interlock.helpMessage(for: command, columns: 100)
        #expect(text.contains("  interlock \(name) "), "\(text)")
        #expect(text.split(separator: "\n").allSatisfy { $0.count <= 100 || $0.hasPrefix("USAGE:") }, "\(text)")
    }
}
