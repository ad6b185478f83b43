import ArgumentParser
import Foundation
import JSON

/// Runs each section in its own process, and shows the results.
struct RunCommand: AsyncParsableCommand {
    enum Output: String, ExpressibleByArgument, CaseIterable {
        case table, json
    }

    static let configuration = CommandConfiguration(
        commandName: "run", abstract: "Measure everything and print the results (the default subcommand).")

    @OptionGroup var options: BenchmarkOptions

    @Option(name: .shortAndLong, help: "table or json.")
    var output = Output.table

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "Only these: \(Section.allCases.map(\.rawValue).joined(separator: ", ")).", valueName: "section"))
    var only: [Section] = []

    func run() async throws {
        let sizes = options.sizes
        var figures: [Figure] = []
        var failed: [String] = []
        var sections = Section.allCases.filter { only.isEmpty || only.contains($0) }
        // A flood measures `pending` on its way.
        if sections.contains(.flood) { sections.removeAll { $0 == .pending } }
        for section in sections {
            Progress.say("\(section.rawValue): \(section.title(sizes))")
            do {
                figures += try await Self.measure(section, sizes)
            } catch {
                // The other sections take minutes, so their results must not be lost.
                Progress.say("\(section.rawValue) failed: \(error)")
                failed.append(section.rawValue)
            }
        }
        show(figures)
        if !failed.isEmpty { throw BenchmarkError(description: "these failed: \(failed.joined(separator: ", "))") }
    }

    private static func measure(_ section: Section, _ sizes: Sizes) async throws -> [Figure] {
        let watch = UsageMeter()
        let child = try await ChildProcess(arguments: ["measure", section.rawValue] + sizes.arguments)
        let line = try child.readLine()
        try await child.finish()
        Progress.say("  done after \(Int(watch.spent.wall)) s")
        return try (line.arrayValue ?? []).map { try Figure(json: $0) }
    }

    private func show(_ figures: [Figure]) {
        switch output {
        case .table:
            for line in FigureTable.lines(figures, cores: ProcessInfo.processInfo.activeProcessorCount) { print(line) }
        case .json:
            let document: JSONValue = [
                "cores": .integer(Int64(ProcessInfo.processInfo.activeProcessorCount)),
                "figures": .array(figures.map(\.json)),
            ]
            print(document.text(indentation: 2))
        }
    }
}

/// Measures one section in this process, and writes the results as one line of JSON.
struct MeasureCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "measure", abstract: "Measure one section in this process; print JSON.", shouldDisplay: false)

    @Argument var section: Section
    @OptionGroup var options: BenchmarkOptions

    func run() async throws {
        var figures: [Figure] = []
        do {
            figures = try await section.measure(options.sizes)
        } catch let missing as NoRealCluster {
            Progress.say("skipped: \(section.rawValue), because \(missing.reason)")
        }
        print(JSONValue.array(figures.map(\.json)).text())
    }
}

/// Measures tasks while other tasks exist, in this process.
struct BesideCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "beside", abstract: "Measure tasks while ended tasks exist, in this process; print JSON.",
        shouldDisplay: false)

    @Argument var count: Int
    @OptionGroup var options: BenchmarkOptions

    func run() async throws {
        let figures = try await ScaleSection.measure(beside: count, options.sizes)
        print(JSONValue.array(figures.map(\.json)).text())
    }
}
