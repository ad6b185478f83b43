import ArgumentParser
import Gate
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockReports
import JSON
import KubeCore

struct SubmitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "submit",
        abstract: "Request one approval for a set of manifests.",
        discussion: """
            Uses dry runs to determine what applying the manifests would change, and creates one AgentTask for all of \
            the changes. After the task is admitted, apply the same manifests with your own tool within an hour. Each \
            write is then allowed once, so a Helm upgrade does not stop halfway. The exit codes are the same as for \
            interlock wait.

              helm template chat ./chart -f values.yaml | interlock submit -f - -n shop -m "Release 2.1" --wait 30m
              helm upgrade chat ./chart -f values.yaml -n shop
              interlock submit -f manifests/ -n shop -m "Add a cache" --wait 30m --apply
            """)

    @Option(
        name: [.customShort("f"), .customLong("filename")],
        help: ArgumentHelp("File or directory with manifests, or - for standard input. Repeatable.", valueName: "path"),
        completion: .file())
    var files: [String] = []

    @Option(
        name: [.customShort("m"), .long],
        help: ArgumentHelp("Purpose of the change, for the approvers.", valueName: "text"))
    var message: String = "Apply manifests"

    @Option(
        help: ArgumentHelp(
            "The previously applied manifests, such as the output of helm get manifest.",
            discussion:
                "Objects and fields that appear only in these manifests are planned for removal. With this option, Helm's hooks for an upgrade are planned, and otherwise those for an installation.",
            valueName: "path"),
        completion: .file())
    var previous: String?

    @Option(
        help: ArgumentHelp(
            "The agent's AgentConfig. Default: the AgentConfig that lists you as a user.", valueName: "name"))
    var agent: String?

    @Option(
        help: ArgumentHelp(
            "Field manager of the tool that applies the manifests.",
            discussion: "Default: helm for the output of helm template, and otherwise kubectl.", valueName: "name"))
    var fieldManager: String?

    @Option(
        help: ArgumentHelp("Wait this long for the approval, such as 30m.", valueName: "duration"),
        transform: DurationArgument.init(explaining:))
    var wait: DurationArgument?

    @Flag(help: "After admission, apply the manifests with server-side apply, using your credentials.")
    var apply: Bool = false

    @Flag(
        help: ArgumentHelp(
            "Have the controller apply the manifests, for agents that lack permission to write the objects.",
            discussion:
                "The controller writes only the spec, or the data of a ConfigMap. It does not write labels or annotations."
        ))
    var viaController: Bool = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        if files.isEmpty { throw ValidationError("specify the manifests with -f") }
        if message.isEmpty || message.count > 1_024 {
            throw ValidationError("--message must have 1 to 1024 characters")
        }
        if previous == "-", files.contains("-") {
            throw ValidationError("standard input can be read only once, so use - only once")
        }
        if viaController, apply || previous != nil {
            throw ValidationError("--via-controller cannot be used with --apply or --previous")
        }
    }

    func run() async throws {
        let input = try SubmitFiles(reading: files, previous: previous)
        let (manifests, earlier) = (input.manifests, input.previous)
        Terminal.standardError(environment: ConnectionOptions.environment).lines(input.notes.map { printable($0) })
        let manager = fieldManager ?? (manifests.isFromHelm ? "helm" : "kubectl")
        try await connection.withSession { session in
            var spec = AgentTaskSpec()
            (spec.objective, spec.justification) = (message, "Submitted as manifests.")
            spec.agent = if let agent { agent } else { try await session.ownAgent() }
            guard !viaController else {
                spec.changes = try ClusterSession.changes(for: manifests)
                return try await output.follow(try await session.submit(spec), for: wait, in: session)
            }
            let writes = try await predict(manifests, after: earlier, as: manager, in: session)
            guard !writes.isEmpty else {
                return output.output == .text
                    ? output.terminal.line("No changes.") : output.write(["state": "Unchanged"])
            }
            try await output.follow(try await session.submit(writes, as: spec), for: wait, in: session)
            if apply { try await session.apply(writes, from: manifests, as: manager) { output.messages.line($0) } }
        }
    }

    private func predict(
        _ manifests: SubmittedManifests, after earlier: SubmittedManifests, as manager: String,
        in session: ClusterSession
    ) async throws -> [ObjectWrite] {
        var progress = ProgressLine(.standardError(environment: ConnectionOptions.environment))
        defer { progress.end() }
        do {
            return try await session.writes(for: manifests, after: earlier, as: manager) { progress.show($0) }
        } catch  where ClientError(error).kind == .forbidden {
            throw CommandExit.error(
                "\(ClientError(error).message); if you have no role for the objects, use --via-controller")
        }
    }
}
