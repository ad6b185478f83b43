import Findings
import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Previews
import Text

/// The output of `plan` about a policy, for people.
package struct PolicyPlanReport {
    /// Of each section. JSON has all.
    private static let mostEntries: Int = 20

    private static let mostExamples: Int = 3

    private let preview: PolicyPreview
    private let terminal: Terminal

    package init(_ preview: PolicyPreview, on terminal: Terminal) {
        self.preview = preview
        self.terminal = terminal
    }

    package var lines: [String] {
        heading
            + section("Stops every change now", preview.blocks.map { [rule($0)] })
            + section(
                "Out of bounds", outOfBounds, otherwise: "nothing", note: "they keep running, and cannot scale up")
            + section("Budget", preview.budgets.map { [budget($0)] })
            + section(
                "Pending changes", preview.waiting.map(waiting),
                otherwise: preview.judgedWaiting == 0
                    ? "none" : "no effect on the \(preview.judgedWaiting) pending")
            + section(
                "Changes in the last \(Age.text(preview.plannedAt - preview.since))", preview.recent.map(past),
                otherwise: pastSummary, note: pastSummary)
            + section("Denied by an approver, but allowed under this policy", preview.overruled.map(past))
            + section("Automatic actions", actions, otherwise: "none")
            + section("Not evaluated", gaps)
            + [""]
    }

    private var heading: [String] {
        let given = preview.enforcement.rawValue
        let change = preview.installed.map { $0 == preview.enforcement ? given : "\($0.rawValue) → \(given)" }
        let pools = NumberText.count(preview.matchedPools, "pool")
        let agents = NumberText.count(preview.matchedAgents, "agent")
        let title = terminal.styled("GuardPolicy \(printable(preview.name))", .bold)
        let first = "\(title)  \(change ?? "new, \(given)"); matches \(pools) and \(agents)"
        var lines: [String] = [first]
        if preview.matchedNamespaces == 0 {
            lines.append(terminal.styled("The policy matches no namespace. Check spec.match.", .yellow))
        }
        if preview.enforcement != .enforce {
            lines.append(
                "In \(given) mode, the policy blocks nothing. This is what it would do with enforcement: Enforce.")
        }
        return lines
    }

    private func section(
        _ title: String, _ entries: [[String]], otherwise: String? = nil, note: String? = nil
    ) -> [String] {
        let title = terminal.styled(title, .bold)
        guard !entries.isEmpty else { return otherwise.map { ["", "\(title): \($0)"] } ?? [] }
        let rest = entries.count - Self.mostEntries
        return ["", title + (note.map { terminal.styled(" (\($0))", .dim) } ?? "")]
            + entries.prefix(Self.mostEntries).joined().map { "  " + $0 }
            + (rest > 0 ? ["  and \(rest) more, which -o json lists"] : [])
    }

    private var outOfBounds: [[String]] {
        preview.overruns.map { ["together: \(printable($0))"] }
            + preview.violations.map { [title($0.kind, $0.key)] + $0.rules.map { "  " + rule($0) } }
    }

    private var gaps: [[String]] {
        preview.missing.map { [printable($0)] }
            + preview.gaps.map { ["\(title($0.kind, $0.key))  \(printable($0.reason))"] }
    }

    /// It never says that the policy stops nothing without saying what that is based on.
    private var pastSummary: String {
        let stopped: Int = preview.recent.reduce(0) { $0 + $1.count }
        let evaluated: String = NumberText.count(preview.judgedRecent, "evaluated change")
        let parts: [String?] = [
            preview.judgedRecent == 0
                ? nil : "it would have stopped \(stopped == 0 ? "none" : stopped.groupedText) of \(evaluated)",
            preview.unjudgedRecent == 0 ? nil : "\(preview.unjudgedRecent.groupedText) could not be evaluated",
            preview.missing.isEmpty ? nil : "the record is incomplete",
        ]
        let text: String = parts.compactMap(\.self).joined(separator: "; ")
        return text.isEmpty ? "the record has no write and no admitted change that this policy matches" : text
    }

    /// All that are due, and some of each other kind.
    private var actions: [[String]] {
        let later = Dictionary(grouping: preview.actions.filter { !$0.isDue }, by: \.kind.rawValue).sorted {
            $0.key < $1.key
        }
        return preview.actions.filter(\.isDue).map { [action($0)] }
            + later.map { _, actions in
                let rest = actions.count - Self.mostExamples
                return actions.prefix(Self.mostExamples).map(action)
                    + (rest > 0 ? ["  likewise \(NumberText.count(rest, "other pool"))"] : [])
            }
    }

    private func budget(_ budget: BudgetOutlook) -> String {
        let name = budget.field + (budget.of.map { " for \($0)" } ?? "")
        let limit = "\(budget.limit.text) \(budget.currency)"
        guard let left = budget.left else {
            return printable(
                "\(name): the remaining amount of \(limit) is unknown" + (budget.problem.map { ": \($0)" } ?? ""))
        }
        let parts = [
            budget.spent.map { "\($0.text) spent" }, budget.committed.map { "\($0.text) committed" },
            left < .zero ? "\((-left).text) over" : "\(left.roundedDown.text) left",
            budget.lasting.map { "\(fullPeriod(budget.window.rawValue)) costs \($0.text)" },
        ]
        let text = printable("\(name) \(limit): " + parts.compactMap(\.self).joined(separator: ", "))
        return budget.isExceeded ? text + "; " + terminal.styled("changes that add cost would be denied", .red) : text
    }

    private func waiting(_ change: PolicyPreview.Change) -> [String] {
        let outcome =
            switch change.outcome {
            case .admitted: "would be admitted immediately"
            case .approvalNeeded: "would require approval"
            case .held: "would be held"
            case .denied: "would be denied"
            }
        return lines(of: change, outcome)
    }

    private func past(_ change: PolicyPreview.Change) -> [String] {
        let outcome =
            switch change.outcome {
            case .admitted: "would have been admitted"
            case .approvalNeeded: "would have required approval"
            case .held: "would have been held"
            case .denied: "would have been denied"
            }
        return lines(of: change, outcome)
    }

    private func lines(of change: PolicyPreview.Change, _ outcome: String) -> [String] {
        let details = [
            change.effect.isEmpty ? nil : printable(change.effect),
            change.count > 1 ? "\(change.count.groupedText) times" : nil,
            change.at.map { "\(Age.text(max(.zero, preview.plannedAt - $0))) ago" },
            change.isRecorded ? "as recorded under the same rules" : nil,
        ].compactMap(\.self).joined(separator: ", ")
        let styled = terminal.styled(outcome, change.outcome == .denied ? .red : .yellow)
        return ["\(title(change.kind, change.key))  \(styled)" + (details.isEmpty ? "" : "  (\(details))")]
            + change.rules.map { "  " + rule($0) }
    }

    private func action(_ action: PolicyPreview.Action) -> String {
        let when = action.isDue ? terminal.styled("immediately", .red) + ": " : ""
        return "\(when)\(title(GPUNodePool.kind.kind, action.pool)) \(printable(action.message))"
    }

    private func title(_ kind: String, _ key: ObjectKey) -> String { printable("\(kind) \(key)") }

    private func rule(_ rule: RuleVerdict) -> String { printable("\(rule.rule): \(rule.message)") }
}
