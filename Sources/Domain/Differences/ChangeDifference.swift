import JSON

/// What one change of a plan does to its object, as lines of YAML. Nothing in it is cut.
///
/// The lines are safe to show: what a reader could not see is spelled out, and no line has a line break.
package struct ChangeDifference: Sendable, Hashable {
    /// The name of the change in its task.
    package var change: String
    /// With the unchanged ones. `sections` says which a reader needs.
    package var lines: [Line]
    /// Why the lines are not the whole change; nil if they are, and match the plan.
    package var gap: String?
    /// False if what would be written could not be shown and checked against the plan: nobody should approve it then. If this
    /// is true, a gap concerns only the values before.
    package var isVerified: Bool = true

    package init(change: String, lines: [Line], gap: String? = nil) {
        self.change = change
        self.lines = lines
        self.gap = gap
    }

    /// The difference of any two documents. Takes about linear time, whatever they contain.
    ///
    /// - Parameters:
    ///   - before: nil for a new document.
    ///   - after: nil for a deleted one.
    package init(change: String, before: JSONValue?, after: JSONValue?) {
        self.init(change: change, lines: LineWriter.lines(of: Comparison.of(before, after)))
    }

    package var hasChanges: Bool { lines.contains { $0.mark != .same } }

    package struct Line: Sendable, Hashable {
        package enum Mark: Sendable, Hashable {
            case same, added, removed
            /// A short value with what it was: `replicas: 2 → 6`.
            case changed
        }

        /// Why a reader can skip a line.
        package enum Fold: Sendable, Hashable {
            /// It is far from any change.
            case unchanged
            /// It is written, with a usual value that is known to be harmless.
            case defaults
        }

        package var mark: Mark
        /// The level in the document.
        package var depth: Int
        /// Whether it is a line of a long text. Those get a bar before them, so that none can pass for a field.
        package var isText: Bool = false
        package var pieces: [Piece]
        package var fold: Fold?
    }

    /// A run of a line.
    package struct Piece: Sendable, Hashable {
        package enum Kind: Sendable, Hashable {
            case text
            /// It stands for characters that a reader would not notice: `␣`, `<U+200B>`.
            case sign
            /// Interlock's words, which are not in the document.
            case remark
            /// Between the two values of a changed line.
            case arrow
        }

        package enum Side: Sendable, Hashable { case before, after }

        package var text: String
        package var kind: Kind
        /// The version that alone has these words; nil for the rest of the line.
        package var side: Side?

        package init(text: String, kind: Kind = .text, side: Side? = nil) {
            self.text = text
            self.kind = kind
            self.side = side
        }
    }
}
