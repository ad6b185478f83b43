import Differences
import InterlockClient

/// A difference as lines of a report.
package struct DifferenceReport {
    private let terminal: Terminal

    package init(terminal: Terminal) {
        self.terminal = terminal
    }

    package func lines(of difference: ChangeDifference, indent: String) -> [String] {
        difference.lines.map { indent + printable($0.pieces.map(\.text).joined()) }
    }
}
