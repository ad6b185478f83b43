import Differences
import HTML

/// A difference as a part of a page.
enum DifferenceView {
    static func html(_ difference: ChangeDifference) -> HTML {
        HTML("pre", ["class": "difference"], difference.lines.map { HTML($0.pieces.map(\.text).joined() + "\n") })
    }
}
