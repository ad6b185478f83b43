import Differences
import Gate
import InterlockAPI
import InterlockClient

/// The preview before a user signs.
package struct StatementReport {
    package let terminal: Terminal

    package init(terminal: Terminal) {
        self.terminal = terminal
    }

    package func preview(_ draft: StatementDraft, differences: [ChangeDifference] = []) -> [String] {
        let (facts, statement) = (Facts(terminal: terminal), draft.statement)
        return WhyReport(terminal: terminal).preview(of: draft.object, differences: differences)
            + facts.lines("signed", "as \(statement.principal): \(statement.answer.rawValue)")
            + facts.lines("valid", draft.verb == .approve ? "until \(statement.expires)" : nil) + [""]
    }
}
