/// An expression that can be evaluated many times, from any thread.
///
/// Names are resolved, constants are computed, and patterns are compiled. A program has no mutable state.
public struct Program: Sendable {
    public let source: Source
    /// The type of the result according to the checker; `dyn` without a check.
    public let type: ValueType
    private let root: Node
    /// The number of local names.
    private let placeCount: Int
    /// The maximum number of nested values in a result. A value that contains another one many times needs little
    /// memory, but writing it could take forever.
    private static let maximumExtent = 2_000_000

    /// Creates a program from a checked expression.
    ///
    /// - Parameter environment: the environment of the check.
    public init(_ checked: CheckedExpression, in environment: Environment) {
        self.init(checked.parsed, references: checked.references, type: checked.type, environment)
    }

    /// Creates a program from an expression without a check. Names are resolved here; types are checked only by the
    /// evaluation.
    public init(_ parsed: ParsedExpression, in environment: Environment) {
        self.init(parsed, references: nil, type: .dynamic, environment)
    }

    private init(
        _ parsed: ParsedExpression, references: ExpressionReferences?, type: ValueType, _ environment: Environment
    ) {
        var planner = Planner(environment, references: references)
        root = planner.plan(parsed.root)
        placeCount = planner.placeCount
        source = parsed.source
        self.type = type
    }

    /// Returns the value, which can be an error or an unknown value, and its cost.
    ///
    /// - Parameter activation: for the environment of the program, or for an extension of it.
    public func evaluate(_ activation: borrowing Activation, limits: Limits = Limits()) -> Evaluation {
        evaluate(activation.slots, unknowns: activation.unknowns, limits: limits)
    }

    /// Evaluates an expression without variables.
    public func evaluate(limits: Limits = Limits()) -> Evaluation {
        evaluate([], unknowns: [], limits: limits)
    }

    @inline(__always)
    private func evaluate(
        _ variables: ContiguousArray<VariableSlot>, unknowns: [Attribute], limits: Limits
    ) -> Evaluation {
        variables.withUnsafeBufferPointer { variables in
            unknowns.withUnsafeBufferPointer { unknowns in
                withUnsafePointer(to: limits) { limits in evaluate(variables, unknowns: unknowns, limits: limits) }
            }
        }
    }

    @inline(__always)
    private func evaluate(
        _ variables: UnsafeBufferPointer<VariableSlot>, unknowns: UnsafeBufferPointer<Attribute>,
        limits: UnsafePointer<Limits>
    ) -> Evaluation {
        withUnsafeTemporaryAllocation(of: Value?.self, capacity: max(placeCount, 1)) { places in
            guard let locals = places.baseAddress else { return Evaluation(value: .failure(.other, "no memory")) }
            locals.initialize(repeating: nil, count: placeCount)
            // Most rules have no local names, and the call is not free for none.
            defer { if placeCount > 0 { locals.deinitialize(count: placeCount) } }
            var frame = Frame(variables: variables, locals: locals, unknowns: unknowns, limits: limits)
            let value = root.evaluate(&frame)
            if frame.isOverLimit { return Evaluation(value: Frame.costError, cost: frame.cost) }
            if case .bool(let flag) = value { return Evaluation(value: .bool(flag), cost: frame.cost) }
            return Evaluation(
                value: value.holdsAtMost(Self.maximumExtent) ? value : Frame.sizeError, cost: frame.cost)
        }
    }
}

extension Environment {
    /// Parses, checks and plans an expression.
    ///
    /// - Parameter expecting: the required type of the result. The type `dyn` is always accepted.
    public func compile(_ source: Source, expecting: ValueType? = nil) throws(CompileError) -> Program {
        Program(try check(parse(source), expecting: expecting), in: self)
    }
}
