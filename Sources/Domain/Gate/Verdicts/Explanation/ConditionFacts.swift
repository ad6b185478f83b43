import CEL

/// Finds the subexpressions that determined a condition's value, and describes them in words: `the impact is High`.
///
/// It evaluates a limited number of subexpressions, one at a time, and quotes any that it cannot break down further.
struct ConditionFacts {
    private let evaluate: (Expression) -> Value
    private let variables: [String: Expression]
    private let words: ValueWords
    private var steps: Int = 200

    /// - Parameter variables: the definitions, by their names in expressions.
    init(variables: [String: Expression], words: ValueWords, evaluate: @escaping (Expression) -> Value) {
        self.variables = variables
        self.words = words
        self.evaluate = evaluate
    }

    /// Empty for a literal.
    ///
    /// - Parameter truth: the value of the condition.
    mutating func facts(of condition: Expression, being truth: Bool) -> [String] {
        if case .literal = condition.form { return [] }
        steps -= 1
        let found = steps > 0 ? decidingFacts(of: condition, being: truth) : nil
        return found ?? ["\(words.name(of: condition)) is \(truth)"]
    }

    private mutating func decidingFacts(of condition: Expression, being truth: Bool) -> [String]? {
        if let definition = condition.dottedName.flatMap({ variables[$0] }) {
            return facts(of: definition, being: truth)
        }
        switch condition.form {
        case .select(let operand, let field, isTest: true):
            return ["\(words.name(of: operand)).\(field) is \(truth ? "set" : "not set")"]
        case .call(Operator.not, nil, let operands) where operands.count == 1:
            return facts(of: operands[0], being: !truth)
        case .call(Operator.and, nil, _), .call(Operator.or, nil, _):
            return junction(condition, being: truth)
        case .call(Operator.conditional, nil, let operands) where operands.count == 3:
            guard let choice = self.truth(of: operands[0]) else { return nil }
            return facts(of: operands[0], being: choice) + facts(of: operands[choice ? 1 : 2], being: truth)
        case .call(let function, let target, let arguments):
            let operands = [target].compactMap(\.self) + arguments
            guard operands.count == 2, let relation = Relation(function, isTrue: truth) else { return nil }
            let sides = operands.map { words.side($0, value: value(of: $0)) }
            return [relation.sentence(sides[0], sides[1])]
        case .comprehension(let loop):
            return witness(in: loop, being: truth)
        default: return nil
        }
    }

    /// For `&&` and `||`, describes the operands whose value equals that of the whole expression.
    private mutating func junction(_ condition: Expression, being truth: Bool) -> [String]? {
        let deciding = condition.junctionOperands.filter { self.truth(of: $0) == truth }
        guard !deciding.isEmpty else { return nil }
        // `has(a.b)` before a use of `a.b` only guards against an evaluation error, so it is left out.
        let telling = deciding.filter { !$0.isPresenceGuard(being: truth) }
        return (telling.isEmpty ? deciding : telling).flatMap { facts(of: $0, being: truth) }
    }

    /// The first element that makes `exists` true, or `all` false.
    private mutating func witness(in loop: Expression.Comprehension, being truth: Bool) -> [String]? {
        guard let predicate = loop.predicate(decidingBy: truth), case .list(let list) = value(of: loop.range) else {
            return nil
        }
        for index in list.indices where steps > 0 {
            guard let element = loop.range.element(at: index) else { return nil }
            let condition = predicate.replacing(loop.variable, with: element)
            if self.truth(of: condition) == truth { return facts(of: condition, being: truth) }
        }
        return nil
    }

    private mutating func truth(of condition: Expression) -> Bool? {
        if case .bool(let truth) = value(of: condition) { truth } else { nil }
    }

    private mutating func value(of expression: Expression) -> Value {
        steps -= 1
        return steps > 0 ? evaluate(expression) : .failure(.costLimit, "the condition is too complex")
    }
}
