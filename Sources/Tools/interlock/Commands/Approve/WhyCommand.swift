import ArgumentParser
import Evidence
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore

struct WhyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Explain the state of a task, pool or agent.",
        discussion: """
            Shows the next step, the requester, the plan, the rules, and every approval with its proof of identity. \
            If an approval does not count, the output explains why. For a pool or an agent, it also shows the task \
            that changed it.

              interlock why pool/checkout-prod/h100-inference
              interlock why restore-checkout-latency -A                    # in any namespace
              interlock why restore-checkout-latency --journal ./journal   # even after it was deleted

            Exit codes: 2 if the object is pending approval, 3 if it is denied or outdated, otherwise 4 if the journal is \
            damaged, or 0.
            """)

    @OptionGroup var target: ObjectArguments

    @Option(
        help: ArgumentHelp(
            "Directory with the controller's journal, for deleted objects and the calls that agents reported.",
            valueName: "directory"),
        completion: .directory)
    var journal: String?

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "Look for the object in all namespaces.")
    var allNamespaces = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        // A pool must not stand in for a deleted task of its name.
        let address = try journal == nil ? target.address() : target.address().withoutGuessing
        let place = try address.namespace(besides: connection.namespace)
        try await connection.withSession { session in
            let found: LocatedObject
            do {
                found = try await allNamespaces ? session.locateEverywhere(address) : session.locate(address)
            } catch let error as ClientError {
                guard error.kind == .notFound, let journal else { throw error }
                let namespace = allNamespaces ? address.namespace : place ?? session.namespace
                return try showActs(of: address.reference, in: namespace, JournalFolder(reading: journal))
            }
            try await show(found.reference, found.session, output.terminal)
        }
    }

    /// What the journal knows about an object that is gone.
    private func showActs(of reference: GuardedReference, in namespace: String?, _ folder: JournalFolder) throws {
        var filter = JournalFilter()
        (filter.kind, filter.namespace, filter.name) = (reference.kind.kind, namespace, reference.name)
        var acts = try folder.acts(filter)
        var count = 0
        while let act = try acts.next() {
            if count == 0, output.output == .text {
                output.terminal.line(
                    "\(printable(reference.description)) was deleted. The journal contains these audit events for it:")
            }
            count += 1
            if output.output == .text {
                output.terminal.line(JournalText.line(of: act.entry, output.terminal))
            } else {
                output.terminal.document(DocumentText.of(act.entry.json, indentation: 0))
            }
        }
        try acts.damage.exitUnlessWhole()
        guard count > 0 else {
            throw CommandExit.error(
                "neither the cluster nor the journal contains \(printable(reference.description))"
                    + (namespace.map { " in namespace \($0)" } ?? ""))
        }
    }

    private func showCalls(of task: GuardedObject, _ folder: JournalFolder, _ terminal: Terminal) throws
        -> JournalDamage
    {
        let (calls, damage) = try folder.calls(of: task)
        if !calls.isEmpty { terminal.lines(["", "Calls that the agent reported (unverified):"]) }
        for call in calls { terminal.line("  " + JournalText.line(of: call, terminal)) }
        return damage
    }

    func show(_ reference: GuardedReference, _ session: ClusterSession, _ terminal: Terminal) async throws {
        let object = try await session.guarded(reference)
        let task = try await session.task(behind: object)
        let reader = try await session.reader(of: object)
        var damage = JournalDamage()
        switch output.output {
        case .json, .yaml:
            terminal.document(output.text(of: WhyDocument.json(for: object, broughtBy: task, reader: reader)))
        case .text:
            let report = WhyReport(terminal: terminal, reader: reader)
            terminal.lines(report.lines(for: object, differences: await session.differences(of: object)))
            // Beside a plan that waits, an earlier one would only confuse.
            if let task, !object.isWaiting {
                let differences = await session.differences(of: task)
                terminal.lines([""] + WhyReport(terminal: terminal).lines(for: task, differences: differences))
            }
            if let journal { damage = try showCalls(of: object, JournalFolder(reading: journal), terminal) }
        }
        let code: CommandStatus? =
            switch object.state {
            case ConditionReason.awaitingApproval: .approvalNeeded
            case ConditionReason.denied: .denied
            default: object.isOutdated ? .denied : nil
            }
        try damage.exitUnlessWhole(code: code ?? .journalNotWhole)
        if let code { throw CommandExit(code: code, message: nil) }
    }
}
