import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// What a policy has stopped, or would have stopped: a cell for the list of policies, and a card for its page.
struct StoppedChanges {
    let policy: GuardPolicy
    let now: Timestamp

    /// Each denial knows the mode of its own time.
    private static func verb(of denial: PolicyDenial) -> String {
        denial.enforcement == .enforce
            ? "stopped" : denial.decision == .requireApproval ? "would have required approval" : "would have stopped"
    }

    /// Empty if there were none in the last seven days.
    var cell: HTML {
        let denials = policy.status.denials.filter { $0.at.map { now - $0 <= .seconds(7 * 86_400) } ?? false }
        guard !denials.isEmpty else { return "" }
        let least = denials.count >= PolicyDenial.maximumKept ? "at least " : ""
        let counts = Dictionary(denials.map { (Self.verb(of: $0), 1) }, uniquingKeysWith: +).sorted { $0.key < $1.key }
        return HTML(counts.map { HTML("div", [:], "\($0) \(least)\($1)") })
    }

    var card: HTML {
        let denials = policy.status.denials
        guard !denials.isEmpty else {
            let text: String =
                policy.spec.enforcement == .enforce
                ? "This policy has not stopped any changes recently."
                : "This policy would not have stopped any recent changes."
            return ConsoleParts.quiet(text)
        }
        let rows = denials.map { denial -> [HTML] in
            let key = ObjectKey(namespace: denial.namespace, name: denial.name)
            let path = PendingList.kinds.first { $0.kind == denial.kind }.map { ConsoleSection.path(of: $0, key) }
            return [
                ConsoleParts.lines(
                    path.map { ConsoleParts.link(denial.name, to: $0) } ?? HTML(denial.name),
                    "\(denial.kind) in \(denial.namespace)"),
                ConsoleParts.badge(Self.verb(of: denial), denial.enforcement == .enforce ? .danger : .plain),
                ConsoleParts.lines(HTML(denial.message), HTML(denial.rule)),
                denial.at.map { ConsoleParts.time($0, now: now) } ?? "",
            ]
        }
        let stopped = denials.count { $0.enforcement == .enforce }
        let titles = [("Stopped", stopped), ("Would have stopped", denials.count - stopped)].filter { $0.1 > 0 }
        let table = ConsoleTable(
            caption: "Changes that violated \(policy.metadata.name)",
            columns: [.title("Change"), .short("Effect"), .prose("Reason"), .short("When")],
            rows: rows)
        return ConsoleParts.card(
            titles.map { "\($0) recently: \($1)" }.joined(separator: " · "), id: "stopped", [table.html])
    }
}
