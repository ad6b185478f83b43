import ArgumentParser
import Foundation

/// The options for the size of the measurements.
struct BenchmarkOptions: ParsableArguments {
    @Flag(help: "Smaller sizes.")
    var quick = false

    @Option(help: ArgumentHelp("The number of AgentTasks in a cache (20000; quick: 2000).", valueName: "count"))
    var objects: Int?

    @Option(help: ArgumentHelp("The number of AgentTasks in the parsed list (5000; quick: 1000).", valueName: "count"))
    var items: Int?

    @Option(help: ArgumentHelp("The number of tasks, each with its own pool (200; quick: 40).", valueName: "count"))
    var tasks: Int?

    @Option(help: ArgumentHelp("The number of repetitions of short measurements (7; quick: 3).", valueName: "count"))
    var runs: Int?

    @Option(help: ArgumentHelp("The number of acts in a journal (1000000; quick: 50000).", valueName: "count"))
    var acts: Int?

    @Option(
        help: ArgumentHelp("The number of nodes in `scan` and `size` (5000; quick: 500).", valueName: "count"))
    var nodes: Int?

    @Option(help: ArgumentHelp("The number of pools in `size` (2000; quick: 200).", valueName: "count"))
    var pools: Int?

    @Option(help: ArgumentHelp("The number of policies in `size` (100; quick: 10).", valueName: "count"))
    var policies: Int?

    @Option(help: ArgumentHelp("The number of tasks in a flood (10000; quick: 1000).", valueName: "count"))
    var flood: Int?

    @Option(help: ArgumentHelp("How long to wait for a verdict; longer steps get a multiple.", valueName: "seconds"))
    var patience = 30

    @Option(
        help: ArgumentHelp(
            "The interlock that scans, and runs on Kubernetes (default: $INTERLOCK, or the one beside this program).",
            valueName: "path"))
    var program: String?

    @Option(help: ArgumentHelp("The script that runs Kubernetes for a section.", valueName: "path"))
    var server = "Scripts/bench/server"

    @Option(help: ArgumentHelp("A folder that keeps the journal.", valueName: "folder"))
    var journal: String?

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "The numbers of ended tasks while others run (2000 10000 50000; quick: 500 2000).", valueName: "count"))
    var scales: [Int] = []

    @Option(
        help: ArgumentHelp(
            "Another CEL implementation: a program that prints its speed for the rules of --cel-rules.",
            valueName: "path"))
    var celPeer: String?

    @Option(help: ArgumentHelp("Rules and variables as JSON (default: ten built-in rules).", valueName: "path"))
    var celRules: String?

    func validate() throws {
        if celPeer != nil, celRules == nil {
            throw ValidationError("--cel-peer needs --cel-rules, because both evaluate the same file")
        }
        for (name, value) in [
            ("objects", objects), ("items", items), ("tasks", tasks), ("runs", runs), ("acts", acts), ("nodes", nodes),
            ("pools", pools), ("policies", policies), ("flood", flood), ("patience", patience),
        ] {
            if let value, !(1...1_000_000).contains(value) {
                throw ValidationError("--\(name) must be between 1 and 1000000")
            }
        }
    }

    var sizes: Sizes {
        Sizes(
            objects: objects ?? (quick ? 2_000 : 20_000), items: items ?? (quick ? 1_000 : 5_000),
            tasks: tasks ?? (quick ? 40 : 200), runs: runs ?? (quick ? 3 : 7),
            scales: scales.isEmpty ? (quick ? [500, 2_000] : [2_000, 10_000, 50_000]) : scales, celPeer: celPeer,
            celRules: celRules, acts: acts ?? (quick ? 50_000 : 1_000_000), nodes: nodes ?? (quick ? 500 : 5_000),
            journal: journal, pools: pools ?? (quick ? 200 : 2_000), policies: policies ?? (quick ? 10 : 100),
            flood: flood ?? (quick ? 1_000 : 10_000), patience: Double(patience),
            program: (program ?? ProcessInfo.processInfo.environment["INTERLOCK"]).map { URL(fileURLWithPath: $0).path }
                ?? Self.neighbour,
            server: URL(fileURLWithPath: server).path)
    }

    private static var neighbour: String {
        URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent()
            .appendingPathComponent("interlock").path
    }
}

/// The sizes with all defaults applied.
struct Sizes: Sendable {
    var objects: Int
    var items: Int
    var tasks: Int
    var runs: Int
    var scales: [Int]
    /// Another CEL implementation, and the rules that both evaluate.
    var celPeer: String?
    var celRules: String?
    var acts: Int
    var nodes: Int
    /// Nil for a temporary folder.
    var journal: String?
    var pools: Int
    var policies: Int
    var flood: Int
    /// Seconds after which the measurement of a verdict gives up.
    var patience: Double
    /// The absolute paths of the `interlock` that is measured, and of the script that runs Kubernetes.
    var program: String
    var server: String

    /// The arguments that give a child process the same sizes.
    var arguments: [String] {
        ["--objects", "\(objects)", "--items", "\(items)", "--tasks", "\(tasks)", "--runs", "\(runs)", "--scales"]
            + scales.map(String.init) + (celPeer.map { ["--cel-peer", $0] } ?? [])
            + (celRules.map { ["--cel-rules", $0] } ?? []) + ["--acts", "\(acts)", "--nodes", "\(nodes)"]
            + (journal.map { ["--journal", $0] } ?? []) + onKubernetes
    }

    private var onKubernetes: [String] {
        [
            "--pools", "\(pools)", "--policies", "\(policies)", "--flood", "\(flood)", "--patience", "\(Int(patience))",
            "--program", program, "--server", server,
        ]
    }
}
