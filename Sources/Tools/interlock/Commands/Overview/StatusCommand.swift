import ArgumentParser
import InterlockClient
import InterlockReports
import KubeCore
import KubeRuntime

struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show health, pending approvals, running tasks and cost.",
        discussion: """
            Covers all namespaces that you can read, or the namespace in -n. Anything that you lack permission to \
            read is shown as unknown.

              interlock status
              interlock status -n shop -o json
            """)

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "Show all namespaces, even with -n.")
    var allNamespaces = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        try await connection.withSession { session in
            let session = allNamespaces || connection.namespace == nil ? session.inNamespace("") : session
            let overview = try await output.whileShowing("Reading the cluster…") {
                try await session.overview(now: .systemNow(), as: output.listForm)
            }
            switch output.output {
            case .json, .yaml: output.write(OverviewDocument.of(overview))
            case .text: output.terminal.lines(OverviewReport(overview, on: output.terminal).lines)
            }
        }
    }
}
