import ArgumentParser
import Foundation
import RepositoryRoot
import Testing

@testable import InterlockClient
@testable import interlock

/// Flags, commands and metrics in the documents exist in the program.
@Suite("The documents")
struct DocumentsTests {
    /// Every command with its help, by the words that name it.
    private static let commands: [String: String] = {
        var found: [String: String] = [:]
        func add(_ command: any ParsableCommand.Type, _ words: [String]) {
            found[words.joined(separator: " ")] = Interlock.helpMessage(for: command, columns: 1_000)
            for child in command.configuration.subcommands { add(child, words + [child._commandName]) }
        }
        for command in Interlock.configuration.subcommands { add(command, [command._commandName]) }
        return found
    }()

    /// The words that contain `sign`. A regular expression needs many seconds for the whole manual.
    private func words(of text: String, with sign: Unicode.Scalar) -> String {
        let all = text.utf8.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\n") }
        let byte = UInt8(ascii: sign)
        return all.filter { $0.contains(byte) }.map { String(decoding: $0, as: UTF8.self) }.joined(separator: " ")
    }

    private func flags(_ text: String) -> Set<String> {
        let found = words(of: text, with: "-").matches(of: /(?:^|[\s`(\[\/])(--[a-z][a-z-]*[a-z])/)
        return Set(found.map { String($0.output.1) })
    }

    /// What follows `interlock` in code, up to the end of the command.
    private func calls(_ text: String) -> [String] {
        let joined = text.replacing(/\\\n\s*/, with: " ")
        return joined.matches(of: /(?:kubectl |^|[\s`|(])interlock ((?:[a-z][a-z-]* ?)[^`\n|;&#>]*)/).map {
            String($0.output.1)
        }
    }

    @Test("every command in a document has the flags that the document uses")
    func flagsOfCommands() throws {
        var checked = 0
        for (path, text) in try Manual.pages() where text.contains("--") {
            for call in calls(text) {
                let used = flags(" " + call)
                guard !used.isEmpty else { continue }
                let words = call.split(separator: " ").prefix { !$0.hasPrefix("-") }.map(String.init)
                let name = (1...max(1, words.count)).reversed().map { words.prefix($0).joined(separator: " ") }
                    .first { Self.commands[$0] != nil }
                guard let name, let help = Self.commands[name] else { continue }
                // A command with subcommands takes the flags of the one that it runs by itself.
                let known = Self.commands.filter { $0.key.hasPrefix(name) }.map(\.value).reduce(help, +)
                #expect(used.subtracting(flags(known)) == [], "\(path): interlock \(call)")
                checked += 1
            }
        }
        #expect(checked > 20)
    }

    @Test("every flag that a document names is one of some command")
    func allFlags() throws {
        let list = "Tests/System/Documents/foreign-flags.txt"
        let helps = [Interlock.helpMessage(columns: 1_000)] + Self.commands.values
        let known = helps.reduce(into: try Manual.words(in: list)) { $0.formUnion(flags($1)) }
        for (path, text) in try Manual.pages() where path != "docs/contributing/benchmarks.md" {
            #expect(flags(text).subtracting(known) == [], "\(path): another program's flag belongs in \(list)")
        }
    }

    @Test("quoted lines of a file are in that file")
    func quotedLines() throws {
        var count = 0
        for (path, text) in try Manual.pages() {
            for quote in text.matches(of: /\n(examples\/[^\s:]+):(\d+):(\d+): .*\n +(\d+) \| (.*)\n/) {
                let file = try String(
                    contentsOf: repositoryRoot.appending(path: String(quote.output.1)), encoding: .utf8)
                let lines = file.split(separator: "\n", omittingEmptySubsequences: false)
                let number = try #require(Int(quote.output.2))
                #expect(quote.output.2 == quote.output.4)
                #expect(
                    lines.indices.contains(number - 1) && lines[number - 1] == quote.output.5,
                    "\(path): \(quote.output.1)")
                count += 1
            }
        }
        #expect(count > 0)
    }

    @Test("documents name only metrics that exist, and all of Interlock's own")
    func metrics() throws {
        let known = Set(TelemetryOptions.help.keys)
        var named: Set<String> = []
        for (path, text) in try Manual.pages() {
            let found = words(of: text, with: "_").matches(of: /\binterlock_[a-z_]*[a-z]\b/)
            let metrics = Set(found.map { String($0.output) })
            #expect(metrics.subtracting(known) == [], "\(path)")
            named.formUnion(metrics)
        }
        #expect(Set(known.filter { $0.hasPrefix("interlock_") }).subtracting(named) == [])
    }

    @Test("the program contains every manifest and story file unchanged")
    func carried() throws {
        var files: [String: String] = [:]
        for folder in ["manifests", "examples/story", "examples/lease", "examples/company", "examples/agents"] {
            let all = FileManager.default.enumerator(atPath: repositoryRoot.appending(path: folder).path)
            while let path = all?.nextObject() as? String {
                // The definitions come from the types, and kustomize's lists are for kubectl alone.
                guard path.hasSuffix(".yaml") || path == "AGENTS.md", !path.hasPrefix("crds"),
                    !path.hasSuffix("kustomization.yaml")
                else {
                    continue
                }
                let file = "\(folder)/\(path)"
                files[file] = try String(contentsOf: repositoryRoot.appending(path: file), encoding: .utf8)
            }
        }
        let carried = Dictionary(uniqueKeysWithValues: EmbeddedFiles.all.map { ($0.path, $0.text) })
        #expect(carried.keys.sorted() == files.keys.sorted())
        for (path, text) in files where carried[path] != text { Issue.record("\(path) differs; build again") }
        #expect(files.count > 20)
    }

    @Test("manifests/crds matches the types in InterlockAPI; make generate writes it")
    func definitions() throws {
        let file = repositoryRoot.appending(path: "manifests/crds/interlock.dev.yaml")
        #expect(try String(contentsOf: file, encoding: .utf8) == Manifests.crdFile)
    }
}
