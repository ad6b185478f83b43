/// Why a signed statement does not count. The text continues the name of its author: `is for a different object`.
public struct StatementError: Error, Sendable, Hashable, CustomStringConvertible {
    public enum Cause: Sendable, Hashable {
        /// It does not have the form that `docs/guides/approve/identities.md` describes.
        case form
        /// It is about another object.
        case object
        /// No signer has this key under this name.
        case signer
        /// The key did not sign this text.
        case signature
        /// It is too early or has expired.
        case time
        /// It is about another plan of the object. Everything else is valid, and its author is proven.
        case plan
    }

    public var cause: Cause
    public var description: String
    /// The statement, where it could be parsed. Its author is proven only with `Cause.plan` and `Cause.time`.
    public var statement: PlanStatement?

    public init(_ cause: Cause, _ description: String, statement: PlanStatement? = nil) {
        self.cause = cause
        self.description = description
        self.statement = statement
    }
}
