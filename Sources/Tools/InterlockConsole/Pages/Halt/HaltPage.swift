import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// The switch that stops changes: what is halted now, and what a halt would stop.
struct HaltPage {
    let policies: [GuardPolicy]
    /// Nil if the visitor may not read them.
    let tasks: [TaskOutline]?
    /// Of each namespace; nil if the visitor may not read them.
    var labels: [String: [String: String]]?
    /// The policies that the visitor's roles let them halt and resume.
    let allowed: Set<String>
    /// Whether the API server itself refuses agents during a halt; nil if the visitor may not read that.
    var isEnforcedByServer: Bool?
    /// What a halt does not stop; nil if it stops every write of agents.
    var missed: String?
    /// Nil without a journal.
    var history: HaltHistory?
    let scope: String
    let now: Timestamp

    private static let runningWork: String =
        "What agents have started keeps running. To list and end it, run interlock halt --end-workloads."
    private static let pausedDrains: HTML = "Paused for busy nodes, which continue to incur costs."

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        let (session, policies) = (visit.session, try await visit.all(GuardPolicy.self))
        let names = Set(HaltState.all(of: policies).map(\.policy))
        var allowed = names
        if try await !session.mayTry("patch", GuardPolicy.kind, ObjectKey(name: "")) {
            for name in names where try await !session.mayTry("patch", GuardPolicy.kind, ObjectKey(name: name)) {
                allowed.remove(name)
            }
        }
        // The first halt creates its policy.
        if !names.contains(HaltState.defaultPolicy),
            try await session.mayTry("create", GuardPolicy.kind, ObjectKey(name: ""))
        {
            allowed.insert(HaltState.defaultPolicy)
        }
        return HaltPage(
            policies: policies, tasks: try await visit.taskOutlines(),
            labels: try await session.namespaceLabels(), allowed: allowed,
            isEnforcedByServer: try await session.isHaltEnforcedByServer(),
            missed: WriteGuard.beyondHalt(await session.writeGuard(now: visit.now)),
            history: try visit.journal.map { try HaltHistory($0) }, scope: visit.scope, now: visit.now
        ).page
    }

    var page: ConsolePage {
        let halts = HaltState.all(of: policies).filter(\.isHalted)
        let effective = halts.filter { $0.enforcement == .enforce }
        let isAll = policies.contains { $0.spec.halt && $0.spec.haltsEverything }
        return ConsolePage(
            title: isAll
                ? "All changes are halted" : effective.isEmpty ? "Nothing is halted" : "Some changes are halted",
            section: .halt,
            below: effective.isEmpty ? "In an emergency, a halt stops changes immediately." : nil,
            content: halts.map(card) + [isAll ? past : HTML("div", ["class": "split"], start, past)],
            binding: halts.map { "\($0.policy) \($0.at?.description ?? "")" }.joined(separator: " "))
    }

    private func card(_ halt: HaltState) -> HTML {
        let facts = ConsoleParts.facts([
            (halt.enforcement == .enforce ? "Stops" : "Would stop", HTML(halt.scope)),
            (
                "Reason",
                HTML("span", ["data-fact": "Reason of \(halt.policy)"], HTML(halt.reason ?? "none given"))
            ),
            ("Since", halt.at.map { ConsoleParts.time($0, now: now) } ?? ConsoleParts.unknown),
            (
                "Halted by",
                halt.by.map {
                    ConsoleParts.lines(HTML($0), "Self-reported; the API server's audit log has the verified user.")
                } ?? ConsoleParts.unknown
            ),
            ("Misses", halt.enforcement == .enforce ? missed.map { HTML($0) } : nil),
            ("Workloads", halt.enforcement == .enforce ? HTML(Self.runningWork) : nil),
            ("Drains", halt.enforcement == .enforce ? Self.pausedDrains : nil),
        ])
        let form = ConsoleForm.form(
            "/resume", next: ConsoleSection.halt.path,
            values: ["policy": halt.policy, "since": halt.at?.description ?? ""], isBound: true,
            [
                ConsoleParts.quiet(
                    "When you end the halt, pending and admitted changes continue. Expired approvals must be given again."
                ),
                HTML("div", [:], HTML("button", ["class": "primary"], "End this halt")),
            ])
        return ConsoleParts.card(
            halt.enforcement == .enforce ? "\(halt.policy) is halted" : "The halt on \(halt.policy) is not enforced",
            id: "halt-\(halt.policy)",
            aside: halt.enforcement == .enforce
                ? ConsoleParts.badge("Halted", .danger) : PolicyFacts.badge(halt.enforcement),
            [
                facts,
                allowed.contains(halt.policy)
                    ? form : ConsoleParts.quiet("To end this halt, you need permission to patch the policy."),
            ])
    }

    private var start: HTML {
        let own = policies.first { $0.metadata.name == HaltState.defaultPolicy }
        let everything = allowed.contains(HaltState.defaultPolicy) && own?.spec.haltsEverything != false
        let running = Set(HaltState.all(of: policies).filter { !$0.isHalted }.map(\.policy))
        let others = policies.filter {
            running.contains($0.metadata.name) && $0.spec.enforcement == .enforce && allowed.contains($0.metadata.name)
                && !(everything && $0.metadata.name == HaltState.defaultPolicy)
        }.sorted { $0.metadata.name < $1.metadata.name }
        var choices = everything ? [(value: "", title: "All changes", detail: "Every namespace and every agent.")] : []
        choices += others.map {
            (
                $0.metadata.name, "Changes that match \($0.metadata.name)",
                "\(HaltState($0).scope); \(stopped(by: $0) ?? "number of tasks unknown")"
            )
        }
        let radios = choices.enumerated().map { index, choice in
            HTML(
                "label", ["class": "choice"],
                HTML(
                    "input",
                    ["type": "radio", "name": "policy", "value": choice.value, "checked": index == 0 ? "" : nil]),
                ConsoleParts.lines(HTML(choice.title), HTML(choice.detail)))
        }
        // Folded, so that the button is in view in an emergency.
        let narrower = ConsoleParts.more(
            "Halt a single policy instead", [HTML("div", ["class": "choices"], Array(radios.dropFirst()))])
        let form = ConsoleForm.form(
            "/halt", next: ConsoleSection.halt.path,
            [
                HTML(
                    "fieldset", ["class": "choices"],
                    [HTML("legend", [:], "What to halt")]
                        + (everything && !others.isEmpty ? [radios[0], narrower] : radios)),
                ConsoleForm.reason("Reason (shown to requesters whose changes are held)"),
                HTML("div", [:], HTML("button", ["class": "harmful"], "Halt now")),
            ])
        let refusal = ConsoleParts.notice(
            .plain,
            "To halt changes, you need the ClusterRole interlock-halter, or permission to patch and create GuardPolicies."
        )
        let count = stopped(by: nil).map { "Halting all changes would stop \($0) \(scope)." }
        let effects = [
            "Agents could not request changes, no change would be admitted, and no further step would start.",
            "Nothing would be rolled back: nodes keep running, and leases still expire.", Self.runningWork,
            "Drains of busy nodes would pause, and those nodes would continue to incur costs.",
            missed.map { "The halt would miss \($0)." },
            isEnforcedByServer == false
                ? "The admission policies are missing, so only the controller would refuse requests from agents." : nil,
        ]
        return ConsoleParts.card(
            "Halt changes", id: "start",
            [
                HTML(
                    "p", ["class": "sentence"],
                    HTML(count ?? "You do not have permission to read tasks, so the number that would stop is unknown.")
                ),
                HTML("ul", ["class": "links"], effects.compactMap { $0.map { HTML("li", [:], HTML($0)) } }),
                choices.isEmpty ? refusal : form,
            ])
    }

    /// `11 pending and 2 running tasks`. For a policy these are the tasks of its namespaces and kinds, which it may not all match.
    private func stopped(by policy: GuardPolicy?) -> String? {
        guard var tasks else { return nil }
        if let compiled = policy.map({ PolicySet.compile($0) }) {
            tasks = tasks.filter {
                compiled.covers(namespace: $0.namespace, labels: labels?[$0.namespace])
            }
        }
        if let kinds = policy?.spec.match.kinds, !kinds.isEmpty {
            tasks = tasks.filter { $0.targets.contains { kinds.contains($0.kind) } }
        }
        let phases = tasks.compactMap(\.phase)
        let waiting = phases.count { $0 == .awaitingApproval || $0 == .planning }
        return (policy == nil ? "" : "up to ") + "\(waiting.groupedText) pending and "
            + NumberText.count(tasks.count(where: \.isRunning), "running task")
    }

    private var past: HTML {
        let moments = Array((history?.moments ?? []).reversed())
        let other =
            history == nil
            ? "This console has no journal, and a policy records only its current halt. To see past halts, run interlock journal show."
            : "The journal contains no halts."
        return ConsoleParts.card(
            "History", id: "history",
            [
                history?.warning.map { ConsoleParts.notice(.wait, "Warning: \($0).") } ?? "",
                moments.isEmpty ? ConsoleParts.quiet(other) : ConsoleParts.timeline(moments, now: now),
            ])
    }
}

extension GuardPolicySpec {
    /// Whether a halt of this policy stops every change.
    var haltsEverything: Bool { enforcement == .enforce && match == PolicyMatch() && matchConditions.isEmpty }
}
