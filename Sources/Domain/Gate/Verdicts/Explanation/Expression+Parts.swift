import CEL

/// The forms of expressions that an explanation takes apart.
extension Expression {
    /// `a.b.c`; nil for anything but a name and its fields.
    var dottedName: String? {
        switch form {
        case .identifier(let name): name
        case .select(let operand, let field, isTest: false): operand.dottedName.map { "\($0).\(field)" }
        default: nil
        }
    }

    var isConstant: Bool {
        switch form {
        case .literal: true
        case .list(let elements): elements.allSatisfy(\.value.isConstant)
        default: false
        }
    }

    /// All operands of a chain of `&&`, or of `||`.
    var junctionOperands: [Expression] {
        guard case .call(let function, nil, let operands) = form else { return [self] }
        return operands.flatMap { operand -> [Expression] in
            if case .call(function, nil, _) = operand.form { operand.junctionOperands } else { [operand] }
        }
    }

    /// Whether it only says that something exists, if it has this value.
    func isPresenceGuard(being truth: Bool) -> Bool {
        switch form {
        case .select(_, _, isTest: true): truth
        case .call(Operator.not, nil, let operands): operands.allSatisfy { $0.isPresenceGuard(being: !truth) }
        case .call(truth ? Operator.notEquals : Operator.equals, nil, let operands):
            operands.contains { if case .literal(.null) = $0.form { true } else { false } }
        default: false
        }
    }

    /// An element of this list; nil if the list is computed, because each use would repeat that.
    func element(at index: Int) -> Expression? {
        if case .list(let elements) = form, isConstant { return elements.dropFirst(index).first?.value }
        guard isSelection else { return nil }
        let place = Expression(id: id, offset: offset, .literal(.int(Int64(index))))
        return Expression(
            id: id, offset: offset, .call(function: Operator.index, target: nil, arguments: [self, place]))
    }

    private var isSelection: Bool {
        switch form {
        case .identifier: true
        case .select(let operand, _, isTest: false): operand.isSelection
        case .call(Operator.index, nil, let operands):
            operands.first?.isSelection == true && operands.dropFirst().allSatisfy(\.isConstant)
        default: false
        }
    }

    /// This expression with `value` substituted for a loop variable. The result has duplicate node IDs, so it must be
    /// evaluated without type checking.
    func replacing(_ variable: String, with value: Expression) -> Expression {
        func replaced(_ part: Expression) -> Expression { part.replacing(variable, with: value) }
        let next: Form
        switch form {
        case .identifier(variable): return value
        case .literal, .identifier, .structure: return self
        case .select(let operand, let field, let isTest):
            next = .select(operand: replaced(operand), field: field, isTest: isTest)
        case .call(let function, let target, let arguments):
            next = .call(function: function, target: target.map(replaced), arguments: arguments.map(replaced))
        case .list(let elements):
            next = .list(elements.map { ListElement(replaced($0.value), isOptional: $0.isOptional) })
        case .map(let entries):
            next = .map(entries.map { MapEntry(replaced($0.key), replaced($0.value), isOptional: $0.isOptional) })
        case .comprehension(var loop):
            (loop.range, loop.initial) = (replaced(loop.range), replaced(loop.initial))
            if loop.accumulator != variable {
                loop.result = replaced(loop.result)
                if loop.variable != variable, loop.secondVariable != variable { loop.step = replaced(loop.step) }
            }
            next = .comprehension(loop)
        }
        return Expression(id: id, offset: offset, next)
    }
}

extension Expression.Comprehension {
    /// The predicate of an `exists` that is true, or of an `all` that is false: there one element decides.
    func predicate(decidingBy truth: Bool) -> Expression? {
        guard secondVariable == nil, case .literal(.bool(!truth)) = initial.form,
            case .call(truth ? Operator.or : Operator.and, nil, let operands) = step.form, operands.count == 2,
            case .identifier(accumulator) = operands[0].form
        else { return nil }
        return operands[1]
    }
}
