import ArgumentParser
import Controllers
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import Text

struct RollbackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollback",
        abstract: "Roll back direct writes, a task's changes or an agent's revision.",
        discussion: """
            For direct writes, shows a diff, and then restores the previous value of each field that nobody has changed \
            since. It writes with your own permissions, and also works during a halt. interlock history lists the writes.

              interlock rollback write/3f9a01c27d -n shop
              interlock rollback --agent helper --since 1h -A

            For a task, restores the previous value of each field that the task changed, in reverse order. Anything \
            that was modified afterward is kept. Interlock checks the result like any other edit of yours, so it may \
            require approval.

              interlock rollback more-gpus -n shop

            For an agent, sessions immediately get the previous model, prompt, tools and indexes. The object keeps \
            its spec, and no approval is required:

              interlock rollback agent/checkout-assistant -n shop

            On a terminal, the command asks for confirmation. Without a terminal, use --yes. The exit code is 1 if a \
            change cannot be rolled back.
            """)

    @Argument(
        help: ArgumentHelp(
            "\(ObjectArguments.forms) of a task or agent, or write/ID for each direct write.", valueName: "object"),
        completion: .custom { _, _, _ in ObjectNames.found })
    var object: [String] = []

    @Option(help: ArgumentHelp("Roll back the direct writes of this agent. Requires --since.", valueName: "name"))
    var agent: String?

    @Option(help: ArgumentHelp("The writes since this time or duration ago, such as 1h.", valueName: "time"))
    var since: SinceArgument?

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "Roll back direct writes in all namespaces.")
    var allNamespaces: Bool = false

    @Flag(name: .customLong("dry-run"), help: "For direct writes, only show the diff.")
    var isDryRun: Bool = false

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard try writeFilter() == nil else { return }
        guard !object.isEmpty else {
            throw ValidationError("specify a task, an agent, write/ID, or --agent and --since")
        }
        if WorkloadAddress(object)?.isBuiltIn == true {
            let history: String = Invocation.command("history --object \(printable(object.joined(separator: "/")))")
            throw ValidationError("specify the writes to this object as write/ID; \(history) lists them")
        }
        guard !isDryRun else { throw ValidationError("--dry-run is only for direct writes") }
        _ = try ObjectAddress(arguments: object)
    }

    func run() async throws {
        guard let filter = try writeFilter() else {
            let address = try ObjectAddress(arguments: object, accepting: [.task, .agent])
            return try await Self.rollBack(address, yes: yes, connection)
        }
        let confirmation: Confirmation = try Self.confirmation(isNeeded: !yes && !isDryRun)
        try await connection.withSession {
            try await rollBack(filter, $0, confirmation, .standardOutput(environment: ConnectionOptions.environment))
        }
    }

    private static func confirmation(isNeeded: Bool) throws -> Confirmation {
        let confirmation: Confirmation = .standard()
        guard !isNeeded || confirmation.isPossible else {
            throw CommandExit.error("without a terminal, rollback requires --yes")
        }
        return confirmation
    }

    static func rollBack(_ address: ObjectAddress, yes: Bool, _ connection: ConnectionOptions) async throws {
        let confirmation: Confirmation = try Self.confirmation(isNeeded: !yes)
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try await connection.withObject(yes ? address.withoutGuessing : address) { session, reference in
            guard reference.kind == AgentTask.kind else {
                return try await rollBack(reference.name, yes: yes, session, confirmation, terminal)
            }
            let key = ObjectKey(namespace: session.namespace, name: reference.name)
            let found = try AgentTask(json: try await session.named(AgentTask.kind, key))
            let steps = try await session.rollback(of: found)
            let task = GuardedObject(found)
            let preview = WhyReport(terminal: terminal).preview(
                of: task, differences: await session.differences(of: task))
            terminal.lines(preview + ["", "The task made the changes above. The rollback does the following:"])
            var table = Table("OBJECT", "ROLLBACK")
            for step in steps { table.add([printable(step.title), printable(step.action.text)]) }
            table.lines().forEach { terminal.line($0) }
            let open = steps.filter(\.action.writes)
            if !open.isEmpty {
                guard yes || confirmation.agrees(to: "Roll back \(open.count == 1 ? "this change" : "these changes")?")
                else {
                    throw CommandExit.error("nothing was written")
                }
                for step in open {
                    try await session.apply(step, in: session.namespace)
                    let next = step.followUp(in: session.namespace).map { " See \($0)" } ?? ""
                    terminal.line("Written: \(printable(step.title)).\(next)")
                }
            }
            let kept = steps.filter { if case .keep = $0.action { true } else { false } }.count
            if kept > 0 {
                throw CommandExit.error(
                    "\(NumberText.count(kept, "change")) cannot be rolled back, as shown above")
            }
        }
    }

    private static func rollBack(
        _ agent: String, yes: Bool, _ session: ClusterSession, _ confirmation: Confirmation, _ terminal: Terminal
    ) async throws {
        if let warning = await session.retirementWarning(forRollbackOf: agent) {
            terminal.line("Warning: \(printable(warning)).")
        }
        guard
            yes
                || confirmation.agrees(
                    to: "Roll back all sessions of agent \(printable(agent)) to its previous revision?")
        else {
            throw CommandExit.error("nothing was written")
        }
        let command = try await session.command(.rollback, agent) { rollout in
            rollout.phase == .rolledBack ? "was already rolled back" : nil
        }
        let why = Invocation.command("why agent/\(printable(agent)) -n \(printable(session.namespace))")
        let revision = printable(command.revision)
        guard let rollout = try await session.rollout(of: agent, after: command) else {
            return terminal.line(
                "Requested the rollback of \(revision); the controller has not completed it yet. See \(why)")
        }
        guard rollout.phase == .rolledBack else {
            let reason = rollout.revision == command.revision ? rollout.message : nil
            throw CommandExit.error(
                "AgentConfig \(printable(agent)) \(printable(reason ?? "changed in the meantime; run the command again"))"
            )
        }
        terminal.line("Rolled back: \(revision). See \(why)")
    }
}
