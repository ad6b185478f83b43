import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import KubeRuntime
import Summaries
import Text

struct HaltCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "halt",
        abstract: "Stop all changes, or the changes that one policy matches.",
        discussion: """
            Sets spec.halt on a GuardPolicy. Without a name, the command uses the policy interlock-halt, which \
            matches every change, and creates it if necessary. A GitOps sync cannot end the halt: for a named policy, \
            a second policy, interlock-halt-NAME, keeps the halt in effect until you run interlock resume.

            During a halt, the API server rejects tasks from agents, even if the controller is down. Their direct \
            writes are rejected only if Interlock was installed with --guard-writes. The controller admits no changes \
            and starts no steps. Nothing is rolled back, and admitted changes stay in effect: Karpenter still \
            provisions nodes up to the admitted size, and leases still expire.

            A halt pauses the drains of busy nodes, so those nodes continue to incur cost.

              interlock halt -m "INC-4211: agents compete for nodes"
              interlock halt gpu-guard -m "the price book is wrong"
              interlock halt --status
              interlock resume

            You need the ClusterRole interlock-halter, or permission to patch and create guardpolicies. The command asks for confirmation \
            only on a terminal.
            """)

    @Argument(
        help: ArgumentHelp("The GuardPolicy to halt. Default: every change.", valueName: "policy"),
        transform: ObjectAddress.policyName)
    var policy: String?

    @Option(
        name: [.customShort("m"), .customLong("message")],
        help: ArgumentHelp("The reason, which is shown to users whose changes are held.", valueName: "reason"))
    var reason: String?

    @Flag(help: "Show which policies are halted, since when, by whom and why.")
    var status = false

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        try await connection.withSession { session in
            if status { return try await showStatus(session) }
            try await halt(session)
        }
    }

    private func halt(_ session: ClusterSession) async throws {
        let situation = try await session.haltSituation(policy)
        let messages = output.messages
        let confirmation = Confirmation.standard()
        if output.output == .text || (confirmation.isPossible && !yes) {
            HaltReport(terminal: messages).halting(situation, name: policy).forEach { messages.line($0) }
        }
        if policy == nil, let found = situation.policy, found.spec.match != PolicyMatch() {
            throw CommandExit.error(
                """
                GuardPolicy \(HaltState.defaultPolicy) does not match every change, so nothing was written; delete \
                it, or specify the policy to halt
                """)
        }
        let title = situation.policy?.metadata.name ?? HaltState.defaultPolicy
        guard yes || !confirmation.isPossible || confirmation.agrees(to: "Halt \(printable(title))?") else {
            throw CommandExit.error("nothing was written")
        }
        let halt = try await session.setHalt(
            true, situation, name: policy, reason: reason ?? missingReason(confirmation))
        if situation.needsKeeper, !halt.isKept {
            Terminal.writeError(
                "interlock: warning: a sync can end this halt, because the GuardPolicy that preserves it could not be created"
            )
        }
        switch output.output {
        case .json, .yaml: output.write(halt.json.merging(patch: ["writeGuard": Self.json(of: situation.writeGuard)]))
        case .text:
            let resume = Invocation.command("resume" + (policy.map { " \(printable($0))" } ?? ""))
            let result = halt.enforcement == .enforce ? "Halted." : HaltReport.unenforced(halt)
            messages.line("\(result) \(resume) ends the halt.")
        }
    }

    private static func json(of writeGuard: WriteGuard?) -> JSONValue { .string(writeGuard?.rawValue ?? "Unknown") }

    /// A halt never fails for lack of a reason: it is for emergencies.
    private func missingReason(_ confirmation: Confirmation) -> String? {
        let typed = yes ? nil : confirmation.ask?("Reason (shown to users whose changes are held): ")?.withoutOuterSpace
        if let typed, !typed.isEmpty { return typed }
        Terminal.writeError(
            "interlock: warning: this halt has no reason; use -m to give one to users whose changes are held")
        return nil
    }

    private func showStatus(_ session: ClusterSession) async throws {
        let states = try await session.haltStates().filter { policy == nil || $0.policy == policy }
        if let policy, states.isEmpty { throw CommandExit.error("there is no GuardPolicy \(printable(policy))") }
        let isEnforced = try await session.isHaltEnforcedByServer()
        let writeGuard: WriteGuard? = await session.writeGuard(now: .systemNow())
        switch output.output {
        case .json, .yaml:
            var document: JSONObject = ["halted": .bool(states.contains(where: \.isHalted))]
            document["policies"] = .array(states.map(\.json))
            document["refusedByServer"] = isEnforced.map { .bool($0) }
            document["writeGuard"] = Self.json(of: writeGuard)
            output.write(.object(document))
        case .text:
            let terminal = output.terminal
            HaltReport(terminal: terminal).status(states, isEnforcedByServer: isEnforced, writeGuard: writeGuard)
                .forEach { terminal.line($0) }
        }
    }
}
