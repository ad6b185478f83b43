/// What one change of a plan does to its object, as lines of YAML. Nothing in it is cut.
package struct ChangeDifference: Sendable, Hashable {
    /// The name of the change in its task.
    package var change: String
    package var lines: [Line]
    /// Why the lines are not the whole change; nil if they are, and match the plan's digest.
    package var gap: String?
    /// False if what would be written could not be shown and checked against the plan.
    package var isVerified: Bool = true

    package init(change: String, lines: [Line], gap: String? = nil) {
        self.change = change
        self.lines = lines
        self.gap = gap
    }

    package struct Line: Sendable, Hashable {
        package enum Mark: Sendable, Hashable { case same, added, removed }

        package var mark: Mark
        /// With the indentation.
        package var pieces: [Piece]
    }

    /// A run of a line. The words that differ are runs of their own.
    package struct Piece: Sendable, Hashable {
        package var text: String
        package var isChanged: Bool
    }
}
