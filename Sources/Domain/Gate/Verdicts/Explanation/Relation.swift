import CEL

/// The relation between the two operands of a comparison, given the comparison's result.
enum Relation {
    case equal
    case unequal
    /// The wording from the left operand to the right one, and the wording for the reverse direction.
    case order(String, reversed: String)
    case member(Bool)
    /// `starts with`.
    case text(String)

    /// One operand, as people read it.
    struct Side {
        var name: String
        /// Nil if it may be a secret, or is no short value.
        var value: String?
        /// Without rounding.
        var exactValue: String?
        var isConstant: Bool
        /// The currency of an amount.
        var unit: String?

        var withValue: String {
            if isConstant { return value ?? name }
            return name + (value.map { " (\($0))" } ?? "")
        }
    }

    /// Nil for other functions.
    init?(_ function: String, isTrue: Bool) {
        let (more, less) = (
            Self.order("more than", reversed: "less than"), Self.order("less than", reversed: "more than")
        )
        let (least, most) = (Self.order("at least", reversed: "at most"), Self.order("at most", reversed: "at least"))
        switch function {
        case Operator.equals: self = isTrue ? .equal : .unequal
        case Operator.notEquals: self = isTrue ? .unequal : .equal
        case Operator.greater: self = isTrue ? more : most
        case Operator.greaterOrEqual: self = isTrue ? least : less
        case Operator.less: self = isTrue ? less : least
        case Operator.lessOrEqual: self = isTrue ? most : more
        case Operator.isIn: self = .member(isTrue)
        case "startsWith": self = .text(isTrue ? "starts with" : "does not start with")
        case "endsWith": self = .text(isTrue ? "ends with" : "does not end with")
        case "contains": self = .text(isTrue ? "contains" : "does not contain")
        case "matches": self = .text(isTrue ? "matches" : "does not match")
        default: return nil
        }
    }

    /// For example, `the cumulative added cost per hour is 393.28 USD, more than 50`.
    func sentence(_ left: Side, _ right: Side) -> String {
        let isReversed = left.isConstant && !right.isConstant
        var (subject, other) = isReversed ? (right, left) : (left, right)
        if subject.value == other.value, subject.exactValue != other.exactValue {
            (subject.value, other.value) = (subject.exactValue, other.exactValue)
        }
        let value = subject.value.map { $0 + (subject.unit.map { " \($0)" } ?? "") }
        let beginning = "\(subject.name) is " + (value.map { "\($0), " } ?? "")
        switch self {
        case .equal:
            return other.isConstant ? "\(subject.name) is \(other.withValue)" : beginning + "the same as \(other.name)"
        case .unequal:
            return beginning + "not \(other.withValue)"
        case .order(let words, let reversed):
            return beginning + "\(isReversed ? reversed : words) \(other.withValue)"
        case .member(let isMember) where isReversed:
            return "\(subject.name) \(isMember ? "contains" : "does not contain") \(other.withValue)"
        case .member(let isMember):
            if isMember, other.isConstant, let value { return "\(subject.name) is \(value)" }
            return beginning + "\(isMember ? "one" : "not one") of \(other.withValue)"
        case .text(let words):
            return "\(left.withValue) \(words) \(right.withValue)"
        }
    }
}
