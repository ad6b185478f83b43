import ArgumentParser
import Evidence
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import KubeRuntime

struct WhyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Explain the verdict on a task, pool, agent or workload.",
        discussion: """
            Shows the next step, the requester, the plan, the rules, and every approval with its proof of identity. \
            If an approval does not count, the output explains why. For a pool or an agent, it also shows the task \
            that changed it. For a workload or a deleted task, it shows the recorded verdicts.

              interlock why deployment/web -n shop
              interlock why pool/checkout-prod/h100-inference
              interlock why restore-checkout-latency -A                    # in any namespace
              interlock why restore-checkout-latency --journal ./journal   # even after it was deleted

            Exit codes: 2 if the object is pending approval, 3 if it is denied or outdated, otherwise 4 if the journal is \
            damaged, or 0. A deleted task has exit code 1, unless you specify the journal.
            """)

    @Argument(
        help: ArgumentHelp("\(ObjectArguments.forms) of a task, pool, agent or workload.", valueName: "object"),
        completion: .custom { _, _, _ in ObjectNames.found })
    var object: [String]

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

    func validate() throws { if WorkloadAddress(object) == nil { _ = try ObjectAddress(arguments: object) } }

    func run() async throws {
        if let workload = WorkloadAddress(object) { return try await showVerdicts(on: workload) }
        let typed = try ObjectAddress(arguments: object)
        // A pool must not stand in for a deleted task of its name.
        let address = journal == nil ? typed : typed.withoutGuessing
        let place = try address.namespace(besides: connection.namespace)
        try await connection.withSession { session in
            let found: LocatedObject
            do {
                found = try await allNamespaces ? session.locateEverywhere(address) : session.locate(address)
            } catch let error as ClientError {
                guard error.kind == .notFound else { throw error }
                let namespace = allNamespaces ? address.namespace : place ?? session.namespace
                guard let journal else {
                    if address.kinds.contains(.task), output.output == .text {
                        try await showVerdicts(onDeletedTask: address.name, in: namespace, session)
                    }
                    throw error
                }
                return try showActs(of: address.reference, in: namespace, JournalFolder(reading: journal))
            }
            try await show(found.reference, found.session, output.terminal)
        }
    }

    private func showVerdicts(on workload: WorkloadAddress) async throws {
        if let named = workload.namespace, let option = connection.namespace, named != option {
            throw CommandExit.error("the object's name and -n specify different namespaces; remove one")
        }
        try await connection.withSession { session in
            let namespace: String = workload.namespace ?? (allNamespaces ? "" : session.namespace)
            let verdicts: RecordedVerdicts = try await session.verdicts(in: [namespace], since: Timestamp(seconds: 0))
            let entries: [RecordedVerdicts.Entry] = workload.entries(in: verdicts)
            guard let latest = entries.first?.group else {
                // The first word may be a mistyped kind or a namespace, for which this has the better advice.
                if !workload.isBuiltIn, !workload.kind.contains(".") { _ = try ObjectAddress(arguments: object) }
                if let gap = verdicts.unreadable.first {
                    throw CommandExit.error("cannot read the record of verdicts: \(gap.reason)")
                }
                let place: String = namespace.isEmpty ? "any namespace" : "namespace \(namespace)"
                throw CommandExit.error(
                    printable(
                        "no verdict on \(workload.kind) \(workload.name) is recorded in \(place); the record has the changes that agents and tasks requested, a few seconds after each"
                    ))
            }
            let leases: [WorkloadLease]? = try await session.leases(of: workload, in: namespace)
            if output.output == .text {
                output.terminal.lines(VerdictsReport.lines(of: leases, on: output.terminal))
                output.terminal.lines(VerdictsReport.lines(of: entries, at: .systemNow(), on: output.terminal))
            } else {
                var document: JSONValue = ["verdicts": .array(entries.map(\.json))]
                document["leases"] = leases?.json
                output.write(document)
            }
            guard !latest.hasPassed, latest.outcome != .undecided else { return }
            throw CommandExit(code: latest.outcome == .denied ? .denied : .approvalNeeded, message: nil)
        }
    }

    /// The command still fails, because programs tell by that whether a task exists.
    private func showVerdicts(onDeletedTask name: String, in namespace: String?, _ session: ClusterSession) async throws
    {
        let entries: [RecordedVerdicts.Entry] = try await session.verdicts(ofTask: name, in: namespace ?? "")
        guard !entries.isEmpty else { return }
        output.terminal.lines(
            ["AgentTask \(printable(name)) was deleted. The record has these verdicts on it:", ""]
                + VerdictsReport.lines(of: entries, at: .systemNow(), on: output.terminal))
        throw CommandExit(code: .error, message: nil)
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
