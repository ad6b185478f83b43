import Differences
import Gate
import InterlockClient
import Text

/// What `rollback` shows before it writes.
package struct WriteRollbackReport {
    private let steps: [WriteRollback]

    package init(_ steps: [WriteRollback]) { self.steps = steps }

    package func lines(on terminal: Terminal) -> [String] {
        steps.flatMap { step -> [String] in
            let count: String = NumberText.count(step.writes.count, "write")
            let diff: [String] =
                step.difference.map { DifferenceReport(terminal: terminal).lines(of: $0, indent: "  ") } ?? []
            let notes: [String] = step.remainders.map { "Not rolled back: \($0)." } + step.notes
            return [terminal.styled(printable("\(step.title) (\(count)): \(step.text)"), .bold)] + diff
                + notes.flatMap { terminal.paragraph($0, indent: 2, style: .yellow) } + [""]
        }
    }
}
