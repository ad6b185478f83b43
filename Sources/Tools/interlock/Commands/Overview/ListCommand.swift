import ArgumentParser
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import KubeRuntime

struct ListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List tasks, pools, agents or policies.",
        discussion: """
              interlock list -n shop      # its tasks, pools and agents
              interlock list pools -A
              interlock list policies
            """)

    @Argument(
        help: ArgumentHelp("tasks, pools, agents or policies. Default: the first three.", valueName: "kind"),
        completion: .list(NamedKind.allCases.map(\.plural)), transform: Self.kind)
    var kind: NamedKind?

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "List all namespaces.")
    var allNamespaces = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    private static func kind(_ word: String) throws -> NamedKind {
        if let kind = NamedKind(word: word) { return kind }
        let similar = Spelling.closest(to: word, among: NamedKind.allCases.map(\.plural))
        throw ValidationError(similar.map { "did you mean \($0)?" } ?? "use tasks, pools, agents or policies")
    }

    func run() async throws {
        try await connection.withSession { session in
            guard kind == .policy else {
                return try await listObjects(allNamespaces ? session.inNamespace("") : session)
            }
            let policies = try await session.guardPolicies().map(HaltState.init)
            show(policies.map { PackedJSON($0.json) }, ObjectTable.lines(policies), empty: "There are no policies.")
        }
    }

    private func listObjects(_ session: ClusterSession) async throws {
        let scope = try await PendingScope(of: session)
        if let place = scope.limit { Terminal.writeError("interlock: note: you can list objects only \(place)") }
        var objects: [ObjectBrief] = []
        for kind in kind.map({ [$0] }) ?? NamedKind.guarded {
            objects += try await output.whileShowing("Reading \(kind.plural)…") {
                try await session.briefs(kind, in: scope.namespaces, as: output.listForm)
            }
        }
        let isAll = session.namespace.isEmpty
        let elsewhere = "in namespace \(printable(session.namespace)); -A lists all namespaces"
        show(
            objects.map(\.document),
            ObjectTable.lines(objects, showsNamespaces: isAll, now: .systemNow(), on: output.terminal),
            empty:
                "There are no \(kind?.plural ?? "tasks, pools or agents") \(scope.limit ?? (isAll ? "in the cluster" : elsewhere))."
        )
    }

    private func show(_ items: [PackedJSON], _ lines: @autoclosure () -> [String], empty: String) {
        switch output.output {
        case .json, .yaml:
            var document = ListDocument(kind: "List")
            document.add("items", entries: items)
            output.write(document)
        case .text: output.terminal.lines(items.isEmpty ? [empty] : lines())
        }
    }
}
