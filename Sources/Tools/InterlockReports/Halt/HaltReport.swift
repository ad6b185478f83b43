import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// What a halt stops, before it starts or ends.
package struct HaltReport {
    package let terminal: Terminal

    package init(terminal: Terminal) {
        self.terminal = terminal
    }

    package func halting(_ situation: HaltSituation, name: String?) -> [String] {
        let title = situation.policy?.metadata.name ?? HaltState.defaultPolicy
        let scope = situation.policy.map { HaltState($0).scope } ?? "everything"
        var lines = [
            terminal.styled("Halt GuardPolicy \(printable(title))", .bold) + ", which matches \(printable(scope))"
        ]
        lines.append(
            "  stops     all changes that it matches: pending changes are held, agents cannot request new ones,")
        lines.append("            and admitted changes start no further steps" + applying(situation))
        lines += enforcement(situation).map { "            " + $0 }
        if let missed = WriteGuard.beyondHalt(situation.writeGuard) {
            lines.append("  " + terminal.styled("misses    \(missed)", .yellow))
        }
        lines.append("  pauses    the drains of busy nodes; those nodes continue to incur cost until the halt ends")
        lines.append("  keeps     running nodes, delivered configurations and finished writes; users can still edit")
        lines.append("            objects, but Interlock holds the changes")
        if let enforcement = situation.policy?.spec.enforcement, enforcement != .enforce {
            let message = "the policy has enforcement \(enforcement.rawValue), so its halt stops no change"
            lines.append("  " + terminal.styled(message, .yellow))
        }
        if name == nil, let policy = situation.policy, policy.spec.match != PolicyMatch() {
            lines.append("  " + terminal.styled("\(printable(title)) no longer matches every change", .yellow))
        }
        return lines
    }

    /// Whether the API server stops agents, too.
    private func enforcement(_ situation: HaltSituation) -> [String] {
        switch situation.isEnforcedByServer {
        case true?: ["the API server rejects tasks from agents, even if the controller is down"]
        case false?:
            [
                terminal.styled(Self.missingPolicies, .yellow),
                "(\(Invocation.command("install --apply")) installs them); the controller still stops the changes",
            ]
        case nil: ["(you do not have permission to check whether the API server rejects tasks from agents)"]
        }
    }

    package func resuming(_ situation: HaltSituation, _ halt: HaltState) -> [String] {
        var lines = [
            terminal.styled("Resume GuardPolicy \(printable(halt.policy))", .bold)
                + ", which matches \(printable(halt.scope))"
        ]
        lines.append("  halted    " + Self.origin(of: halt))
        lines.append("  continues pending changes, and admitted ones that have not expired" + applying(situation))
        if situation.isHaltApplied {
            lines.append(
                "  " + terminal.styled("its manifest has halt: true, so the next sync starts the halt again", .yellow))
        }
        guard !situation.others.isEmpty else { return lines }
        let names = printable(situation.others.joined(separator: ", "))
        return lines + ["  " + terminal.styled("still halted by \(names)", .yellow)]
    }

    package func status(_ states: [HaltState], isEnforcedByServer: Bool?, writeGuard: WriteGuard?) -> [String] {
        var lines: [String] = []
        let halted = states.filter(\.isHalted)
        if halted.isEmpty {
            lines.append("Nothing is halted.")
        } else {
            var table = Table(["POLICY", "SINCE", "BY", "MATCHES", "REASON"])
            for halt in halted {
                table.add([halt.policy, halt.at?.description ?? "", halt.by ?? "", halt.scope, halt.reason ?? ""])
            }
            lines += table.lines(fitting: PendingTable.width, cutting: ["REASON", "MATCHES", "BY"])
        }
        let others = states.filter { !$0.isHalted }.map(\.policy)
        if !others.isEmpty { lines.append("Not halted: \(printable(others.joined(separator: ", ")))") }
        switch isEnforcedByServer {
        case true?: lines.append("While a policy is halted, the API server rejects tasks from agents.")
        case false?: lines.append(terminal.styled(Self.missingPolicies, .yellow))
        case nil: break
        }
        if let missed = WriteGuard.beyondHalt(writeGuard) {
            lines.append(terminal.styled("A halt misses \(missed).", .yellow))
        }
        return lines
    }

    private static let missingPolicies =
        "the API server does not reject tasks from agents, because the admission policies are missing"

    /// For a halted policy that only warns or audits.
    package static func unenforced(_ halt: HaltState) -> String {
        """
        \(printable(halt.policy)) is halted, but has enforcement \(halt.enforcement.rawValue), so Interlock still admits \
        changes.
        """
    }

    private static func origin(of halt: HaltState) -> String {
        guard halt.isHalted else { return "no" }
        var words: [String] = []
        if let at = halt.at { words.append("since \(at)") }
        if let by = halt.by { words.append("by \(printable(by))") }
        if let reason = halt.reason { words.append("because: \(printable(reason))") }
        return words.isEmpty ? "time and reason are unknown" : words.joined(separator: ", ")
    }

    private func applying(_ situation: HaltSituation) -> String {
        // The count includes the tasks that a narrower policy does not match.
        let scope: String =
            situation.policy?.spec.match ?? PolicyMatch() == PolicyMatch() ? "" : " in the whole cluster"
        return switch situation.applying {
        case nil, 0?: ""
        case 1?: " (1 task is in progress\(scope))"
        case let count?: " (\(count) tasks are in progress\(scope))"
        }
    }
}
