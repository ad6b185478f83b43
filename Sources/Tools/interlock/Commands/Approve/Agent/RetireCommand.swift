import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore

struct RetireCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retire",
        abstract: "Create a task that deletes the objects that serve unused models and indexes.",
        discussion: """
            An agent's status lists the models and indexes that no session has used for longer than a policy's \
            retireUnusedAfter. This command finds the objects that serve them by the labels interlock.dev/model and \
            interlock.dev/index, and creates a task in your name that deletes them. Like any task, it may require \
            approval.

              interlock agent retire checkout-assistant -n shop

            In label values, a hyphen replaces each character that is not allowed in labels. An object is kept if \
            either label names a model or index that is in use.
            """)

    @OptionGroup var agent: AgentArgument

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Kinds of the objects, with their API version.", valueName: "version/kind"))
    var kinds = ["apps/v1/Deployment", "apps/v1/StatefulSet"]

    @Option(help: ArgumentHelp("The agent that requests the task. Default: the same agent.", valueName: "agent"))
    var through: String?

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let confirmation = Confirmation.standard()
        guard yes || confirmation.isPossible else {
            throw CommandExit.error("without a terminal, retire requires --yes")
        }
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try await connection.withObject(agent.address) { session, _ in
            let found = try await session.unusedObjects(of: agent.name, kinds: kinds)
            guard !found.isEmpty else {
                terminal.line("No object serves an unused model or index of \(printable(agent.name)).")
                return
            }
            var table = Table("OBJECT", "SERVES", "UNUSED SINCE")
            for object in found {
                table.add([
                    printable("\(object.target.kind.name) \(object.target.name)"),
                    printable("\(object.part.kind.rawValue.lowercased()) \(object.part.name)"),
                    object.part.since?.description ?? "",
                ])
            }
            table.lines().forEach { terminal.line($0) }
            guard yes || confirmation.agrees(to: "Create a task that deletes them?") else {
                throw CommandExit.error("nothing was written")
            }
            let task = try await session.create(UnusedObject.task(of: through ?? agent.name, deleting: found).json)
            let name = printable(task[path: "metadata", "name"]?.stringValue ?? "")
            terminal.line(
                "Created: AgentTask \(name). See \(Invocation.command("why \(name) -n \(printable(session.namespace))"))"
            )
        }
    }
}
