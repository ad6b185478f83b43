import ArgumentParser
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockReports
import KubeCore

struct PatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "patch",
        abstract: "Print a task's change as a patch for Git.",
        discussion: """
            A GitOps sync reverts a change that is not in Git. This command prints the change as a kustomize patch, or writes it into \
            your manifests. It works for a task in any phase, including a denied one, and changes nothing in the cluster. Elements of lists, \
            such as containers, are matched by name.

              interlock patch slow-down -n shop > overlays/prod/slow-down.yaml
              interlock patch slow-down -n shop --write deploy/
            """)

    enum PatchType: String, ExpressibleByArgument, CaseIterable {
        case strategic, json
    }

    @OptionGroup var target: ObjectArguments

    @Option(
        help: ArgumentHelp(
            "Edit the manifests in this file or directory, preserving their comments. Repeatable.", valueName: "path"))
    var write: [String] = []

    @Option(help: "The form in which to print an agent's direct update: a strategic merge patch or a JSON patch.")
    var type: PatchType = .strategic

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        if write.contains("-") { throw ValidationError("--write requires a file or a directory") }
        if type == .json, !write.isEmpty { throw ValidationError("--write prints no patch; omit --type json") }
    }

    func run() async throws {
        try await connection.withObject(try target.address(accepting: [.task])) { session, reference in
            let object = try await session.guarded(reference)
            guard object.task != nil else { throw CommandExit.error("\(object.title) is not a task") }
            var task = try AgentTask(json: try await session.named(AgentTask.kind, object.metadata.key))
            task.spec = try await session.opened(task.spec)
            if type == .json { return Self.show(try TaskPatch.documentsWithJSONPatches(of: task)) }
            let patches = try TaskPatch.all(of: task, targets: try await session.updatedTargets(of: task.spec))
            guard !write.isEmpty else { return Self.show(patches.map(\.yaml)) }
            var edits = ManifestEdits(try InputFiles.texts(of: write))
            let results = try patches.map { (title: $0.title, edit: try $0.apply(to: &edits)) }
            try edits.write()
            Terminal.standardOutput(environment: ConnectionOptions.environment).lines(
                results.map { "\($0.title): \(printable($0.edit.file)) contains the change." })
            for warning in results.flatMap(\.edit.warnings) { Terminal.writeError("interlock: warning: \(warning)") }
        }
    }

    private static func show(_ documents: [String]) { print(documents.joined(separator: "---\n"), terminator: "") }
}
