import ArgumentParser
import InterlockCheck
import InterlockClient
import InterlockReports
import InterlockScan

struct ScanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scan",
        abstract: "Show what a cluster's GPUs cost, who uses them, and who can change them.",
        discussion: """
            The scan is read-only and does not require an installation. It finds all nodes with accelerators and \
            groups them by NodePool, node group or MachineDeployment.

              interlock scan
              interlock scan -o html > gpus.html        # one file with charts
              interlock scan --book prices.yaml -o json
              interlock scan --policy policies/         # evaluate each group against these policies

            If a permission or a price is missing, the scan prints a warning and reports the totals as "at least". \
            With --policy, pools for Karpenter NodePools use the namespace in -n.

            Exit codes: 0, even with warnings; 1 if the nodes or a file cannot be read.
            """)

    enum Format: String, ExpressibleByArgument, CaseIterable {
        case text, json, html
    }

    @OptionGroup var options: ScanOptions

    @Option(
        name: .long, parsing: .upToNextOption,
        help: ArgumentHelp("Files or directories with GuardPolicies to evaluate each group against.", valueName: "path")
    )
    var policy: [String] = []

    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = Format.text

    @Flag(help: "Print the ClusterRole that a scan requires, and exit.")
    var printRole = false

    @OptionGroup(title: "Cluster") var connection: ConnectionOptions

    func run() async throws {
        guard !printRole else {
            return print(
                output == .json ? DocumentText.of(ScanRole.manifest) : DocumentText.yaml(of: ScanRole.manifest))
        }
        let policies = policy.isEmpty ? nil : try ManifestSet(validIn: policy)
        if policies?.policies.isEmpty == true {
            throw CommandExit.error("there is no GuardPolicy in \(policy.joined(separator: ", "))")
        }
        var isRead = true
        try await connection.withSession { session in
            let scan = try await options.scan(session)
            show(scan, policies.map { scan.opinions(of: $0, namespace: session.namespace) })
            isRead = scan.allNodes != nil
        }
        if !isRead { throw CommandExit(code: .error, message: nil) }
    }

    private func show(_ scan: ClusterScan, _ opinions: [PolicyOpinion]?) {
        switch output {
        case .text:
            let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
            return ScanReport(scan, opinions: opinions, terminal: terminal).lines.forEach { terminal.line($0) }
        case .json: print(DocumentText.of(ScanDocument.json(scan, opinions: opinions)))
        case .html: print(ScanPage(scan, opinions: opinions).text, terminator: "")
        }
        for problem in scan.problems { Terminal.writeError("interlock: warning: \(printable(problem.message))") }
    }
}
