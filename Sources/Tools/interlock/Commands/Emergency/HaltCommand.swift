import ArgumentParser
import Gate
import Glibc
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

            A halt pauses the drains of busy nodes, and the removal of replicas that agents have leased on the workloads \
            of others, so both continue to incur cost. The command lists what agents still run, and --end-workloads ends it.

              interlock halt -m "INC-4211: agents compete for nodes"
              interlock halt gpu-guard -m "the price book is wrong"
              interlock halt --end-workloads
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

    @Flag(
        help:
            "Also stop the workloads that agents have started, take back the replicas that they have added, and revoke the grants of that work."
    )
    var endWorkloads: Bool = false

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        if status, endWorkloads { throw ValidationError("--status changes nothing; run --end-workloads without it") }
    }

    func run() async throws {
        // A reader that closes the pipe early, such as `head`, must not cancel an emergency stop.
        signal(SIGPIPE, SIG_IGN)
        try await connection.withSession { session in
            if status { return try await showStatus(session) }
            try await halt(session)
        }
    }

    private func halt(_ session: ClusterSession) async throws {
        let situation = try await session.haltSituation(policy)
        // Ending workloads keeps the reason and the author of a running halt.
        let halt: HaltState =
            if endWorkloads, reason == nil, let running = situation.halt { running } else {
                try await start(situation, in: session)
            }
        // After the halt, which must not wait for this list or fail with it.
        let work: [AgentWork]? = try await showWork(matching: situation.match, in: session)
        if endWorkloads, let work { try await end(work.filter(\.canEnd), during: halt, in: session) }
        guard output.output != .text else { return }
        output.write(
            halt.json.merging(patch: [
                "writeGuard": Self.json(of: situation.writeGuard),
                "workloads": work.map { AgentWorkReport($0).json } ?? .null,
            ]))
    }

    /// Nil if it cannot be read.
    private func showWork(matching match: PolicyMatch, in session: ClusterSession) async throws -> [AgentWork]? {
        let work: [AgentWork]
        do { work = try await session.agentWork(matching: match) } catch  where !endWorkloads {
            Terminal.writeError("interlock: warning: what agents still run is unknown: \(ClientError(error))")
            return nil
        }
        guard output.output == .text || endWorkloads, endWorkloads || !work.isEmpty else { return work }
        output.messages.lines(AgentWorkReport(work).lines)
        if !endWorkloads, work.contains(where: \.canEnd) {
            output.messages.line("To end them now, run: \(Invocation.command("halt\(policyArgument) --end-workloads"))")
        }
        return work
    }

    private func end(_ work: [AgentWork], during halt: HaltState, in session: ClusterSession) async throws {
        if work.isEmpty { return }
        let (count, confirmation) = (NumberText.count(work.count, "workload"), Confirmation.standard())
        guard
            yes || !confirmation.isPossible
                || confirmation.agrees(
                    to: "End \(count) now? Unsaved work is lost, and only the ephemeral volumes of grants are deleted.")
        else {
            throw CommandExit.error("no workload was ended; the halt remains")
        }
        try await session.orderEnd(of: work, duringHaltOf: halt.policy)
        let exceptions: [WorkloadLease]? = try await output.whileShowing("Waiting for the controller…") {
            try await session.confirmEnd(of: work, within: .seconds(45))
        }
        guard let exceptions else {
            throw CommandExit.error(
                "the order is written, but no controller has confirmed it; keep the halt until one does, or stop the workloads with kubectl"
            )
        }
        output.messages.lines(exceptions.map { printable("\($0.namespace)/\($0.title): \($0.summary)") })
        output.messages.line(
            "Interlock is ending \(work.count - exceptions.count) of \(count). \(Invocation.command("halt\(policyArgument) --status")) shows what still runs."
        )
    }

    private func start(_ situation: HaltSituation, in session: ClusterSession) async throws -> HaltState {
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
        if output.output == .text {
            let resume = Invocation.command("resume" + policyArgument)
            let result = halt.enforcement == .enforce ? "Halted." : HaltReport.unenforced(halt)
            messages.line("\(result) \(resume) ends the halt.")
        }
        return halt
    }

    private var policyArgument: String { policy.map { " \(printable($0))" } ?? "" }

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
        func showHaltedWork() async throws -> [AgentWork]? {
            guard states.contains(where: \.isHalted) else { return nil }
            return try await showWork(
                matching: policy == nil ? PolicyMatch() : session.haltSituation(policy).match, in: session)
        }
        switch output.output {
        case .json, .yaml:
            var document: JSONObject = ["halted": .bool(states.contains(where: \.isHalted))]
            document["policies"] = .array(states.map(\.json))
            document["refusedByServer"] = isEnforced.map { .bool($0) }
            document["writeGuard"] = Self.json(of: writeGuard)
            document["workloads"] = try await showHaltedWork().map { AgentWorkReport($0).json }
            output.write(.object(document))
        case .text:
            let terminal = output.terminal
            HaltReport(terminal: terminal).status(states, isEnforcedByServer: isEnforced, writeGuard: writeGuard)
                .forEach { terminal.line($0) }
            _ = try await showHaltedWork()
        }
    }
}
