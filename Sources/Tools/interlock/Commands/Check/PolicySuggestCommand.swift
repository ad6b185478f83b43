import ArgumentParser
import Controllers
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import Planning

struct PolicySuggestCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "suggest",
        abstract: "Draft an allow list from what agents have done.",
        discussion: """
            Reads the record of verdicts, and prints entries for spec.allow with the number of approvals that each \
            would have saved. It suggests no entry for a change that loses data or work, or that gains access, and \
            lists those for you to decide. The command changes nothing, and covers all namespaces unless you specify one.

              interlock policy suggest -n shop
              interlock policy suggest --policy shop-sre-bot --enforce > policy.yaml
              interlock plan -f policy.yaml

            You need the ClusterRole interlock-viewer in those namespaces, and interlock-reader for the cluster. \
            To preview a policy with plan, you need both for the cluster.
            """)

    @Option(help: ArgumentHelp("Print this whole GuardPolicy with the draft added.", valueName: "name"))
    var policy: String?

    @Flag(help: "Print whole policies, with enforcement: Enforce.")
    var enforce: Bool = false

    @Option(help: ArgumentHelp("Use the changes since this time or duration ago.", valueName: "time"))
    var since: SinceArgument = SinceArgument(ago: .hours(31 * 24), written: "31d")

    @Option(help: ArgumentHelp("Highest added cost per hour that the draft may allow.", valueName: "amount"))
    var maxHourly: String = AllowanceDraft.defaultHourly.description

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "Include all namespaces, even with -n.")
    var allNamespaces: Bool = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        guard let ceiling = Money(parsing: maxHourly), ceiling >= .zero else {
            throw CommandExit.error("--max-hourly must be \(Money.form), and not negative")
        }
        let name: String? = try policy.map(ObjectAddress.policyName)
        let namespace: String? = allNamespaces ? nil : connection.namespace
        let errors = Terminal.standardError(environment: ConnectionOptions.environment)
        try await connection.withSession { session in
            defer { errors.clearProgress() }
            errors.progress("Reading the record of verdicts…")
            if let namespace, let known = try await session.namespaceLabels(), known[namespace] == nil {
                let similar: String? = Spelling.closest(to: namespace, among: known.keys.sorted())
                throw CommandExit.error(
                    "namespace \(printable(namespace)) does not exist; "
                        + (similar.map { "did you mean \($0)?" } ?? "omit -n to include all"))
            }
            let (whole, limit) = try await Self.verdicts(of: session, orOnlyIn: namespace)
            let verdicts = RecordedVerdicts(
                whole.records.filter { namespace == nil || $0.metadata.namespace == namespace },
                policies: whole.policies, in: [namespace ?? ""], since: since.time)
            let named: GuardPolicy? = try name.map { try Self.policy(named: $0, among: verdicts.policies) }
            var suggestions: [PolicySuggestion] = try await PlanPreviewer.run(
                client: session.client, requester: .caller(try await session.caller().user),
                namespace: try await session.namespaceOfController(), within: limit
            ) { previewer in
                if let problem = try previewer.snapshot().problem { throw ClientError(.invalid, problem) }
                let scope = PolicySuggester.Scope(namespace: namespace, since: since.time)
                return try previewer.suggestions(for: named, from: whole.records, scope, maximumHourly: ceiling) {
                    errors.progress("Evaluating change \($0 + 1) of \($1)…")
                }
            }
            for (index, draft) in suggestions.enumerated() {
                let stored: GuardPolicy? = verdicts.policies.first { $0.key == draft.policy.key }
                suggestions[index].policy.metadata = stored?.metadata ?? draft.policy.metadata
            }
            errors.clearProgress()
            show(suggestions, gaps: Self.gaps(of: suggestions, in: verdicts, readOnlyIn: limit))
        }
    }

    /// The records of all namespaces, because a denial in any of them limits a draft.
    ///
    /// - Returns: as `limit`, the namespace if the user can read only its record.
    private static func verdicts(of session: ClusterSession, orOnlyIn namespace: String?) async throws -> (
        RecordedVerdicts, limit: String?
    ) {
        let all: RecordedVerdicts = try await session.verdicts(in: [""], since: Timestamp(seconds: 0))
        guard let gap = all.unreadable.first else { return (all, nil) }
        guard let namespace else {
            throw CommandExit.error(
                "cannot read the record of verdicts: \(gap.reason); if you have a role in one namespace, specify it with -n"
            )
        }
        let own: RecordedVerdicts = try await session.verdicts(in: [namespace], since: Timestamp(seconds: 0))
        if let gap = own.unreadable.first {
            throw CommandExit.error("cannot read the record of verdicts: \(gap.reason)")
        }
        return (own, namespace)
    }

    private static func gaps(of drafts: [PolicySuggestion], in verdicts: RecordedVerdicts, readOnlyIn limit: String?)
        -> [String]
    {
        let known: [String] = verdicts.gaps.filter { gap in
            drafts.isEmpty || drafts.contains { $0.mayApply(in: gap.namespace) }
        }.map(\.reason)
        guard let limit else { return known }
        return known
            + drafts.filter { $0.policy.spec.match.namespaces != [limit] }.map {
                "GuardPolicy \($0.policy.metadata.name) also matches other namespaces, whose records were not read, so the draft may allow what an approver denied there; run the command with the ClusterRole interlock-viewer for the cluster"
            }
    }

    private static func policy(named name: String, among policies: [GuardPolicy]) throws -> GuardPolicy {
        if let policy = policies.first(where: { $0.metadata.name == name }) { return policy }
        let similar: String? = Spelling.closest(to: name, among: policies.map(\.metadata.name))
        throw CommandExit.error(
            "GuardPolicy \(printable(name)) was not found; "
                + (similar.map { "did you mean \($0)?" } ?? "omit --policy to get a draft for each agent"))
    }

    private func show(_ suggestions: [PolicySuggestion], gaps: [String]) {
        let reports: [SuggestionReport] = suggestions.map { SuggestionReport($0, enforces: enforce) }
        guard output.output == .text else {
            return output.write(
                [
                    "since": since.time.withoutFraction.json, "policies": .array(reports.map(\.json)),
                    "missing": gaps.json,
                ] as JSONValue)
        }
        for gap in gaps { Terminal.writeError("interlock: warning: \(gap)") }
        if suggestions.allSatisfy({ $0.changes == 0 }) {
            Terminal.writeError(
                "No matching changes by agents to workloads were recorded since \(since.time.withoutFraction). "
                    + "\(Invocation.command("doctor")) shows whether Interlock sees the writes of agents.")
        }
        var options: String = allNamespaces ? "" : connection.namespace.map { " -n \($0)" } ?? ""
        if since.written != "31d" { options += " --since \(since.written)" }
        if maxHourly != AllowanceDraft.defaultHourly.description { options += " --max-hourly \(maxHourly)" }
        let documents: [[String]] = reports.map {
            policy != nil || enforce ? $0.policyLines : $0.draftLines(options: options)
        }
        for line in documents.joined(separator: ["---"]) { print(line) }
    }
}
