import CEL

/// An error in a policy. An enforced policy with an error blocks what it matches.
public struct PolicyProblem: Error, Sendable, Hashable, CustomStringConvertible {
    /// A place in the text of a field, in lines and characters from 1.
    public struct Place: Sendable, Hashable {
        public let line: Int
        public let column: Int

        public init(line: Int, column: Int) {
            self.line = line
            self.column = column
        }
    }

    /// In the form `spec.approvals[0].when`.
    public let field: String
    /// For an expression.
    public let place: Place?
    /// What is wrong and what is possible, without a period.
    public let message: String

    public init(field: String, place: Place? = nil, message: String) {
        self.field = field
        self.place = place
        self.message = message
    }

    /// `spec.rules.validations[0].expression:1:18: …`
    public var description: String {
        let place = place.map { ":\($0.line):\($0.column)" } ?? ""
        return field.isEmpty ? message : "\(field)\(place): \(message)"
    }
}

extension PolicyProblem {
    /// The first errors of an expression.
    static func all(of error: CompileError, in field: String) -> [PolicyProblem] {
        error.problems.prefix(4).map { problem in
            let (line, column) = error.source.position(at: problem.offset)
            return PolicyProblem(field: field, place: .init(line: line, column: column), message: problem.message)
        }
    }
}
