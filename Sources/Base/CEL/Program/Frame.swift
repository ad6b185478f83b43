/// The state of one evaluation: variables, local names, and the cost so far.
///
/// It owns nothing, because counting references would take as long as a short rule. All that it points to belongs to
/// `Program.evaluate`, which creates the frame and outlives it.
struct Frame: ~Copyable {
    let variables: UnsafeBufferPointer<VariableSlot>
    /// The values of local names; nil if a name is not computed yet.
    let locals: UnsafeMutablePointer<Value?>
    let unknowns: UnsafeBufferPointer<Attribute>
    let costLimit: UInt64
    private let limits: UnsafePointer<Limits>
    var cost: UInt64 = 0
    /// The number of elements in lists created by additions. An addition costs 1 for any size, so this limit is
    /// separate.
    private var growth: UInt64 = 0
    private var iterations: UInt32 = 0

    init(
        variables: UnsafeBufferPointer<VariableSlot>, locals: UnsafeMutablePointer<Value?>,
        unknowns: UnsafeBufferPointer<Attribute>, limits: UnsafePointer<Limits>
    ) {
        self.variables = variables
        self.locals = locals
        self.unknowns = unknowns
        self.limits = limits
        costLimit = limits.pointee.cost
    }

    @inline(__always)
    mutating func spend(_ cost: UInt64) {
        let (sum, overflow) = self.cost.addingReportingOverflow(cost)
        self.cost = overflow ? .max : sum
    }

    var isOverLimit: Bool { cost > costLimit }

    /// Whether the additional cost exceeds the limit. If so, the budget is used up and the evaluation ends.
    @inline(__always)
    mutating func wouldExceed(_ more: UInt64) -> Bool {
        guard more > 0 else { return false }
        let (sum, overflow) = cost.addingReportingOverflow(more)
        guard overflow || sum > costLimit else { return false }
        spend(more)
        return true
    }

    static let costError = Value.failure(.costLimit, "the expression was ended: it costs more than its limit allows")

    static let sizeError = Value.failure(.costLimit, "the expression was ended: its value holds too many others")

    /// Call it before each iteration of a macro. Returns an error if the evaluation must end.
    @inline(__always)
    mutating func iterate() -> Value? {
        iterations &+= 1
        if isOverLimit { return Self.costError }
        if iterations % Limits.interruptInterval == 0 { return checkInterrupt() }
        return nil
    }

    private func checkInterrupt() -> Value? {
        guard let interrupt = limits.pointee.interrupt, interrupt() else { return nil }
        return .failure(.interrupted, "the evaluation was interrupted")
    }

    /// Call it before a list of this size is created from others. Returns an error if the evaluation must end.
    mutating func grow(_ elements: Int) -> Value? {
        growth &+= UInt64(elements)
        return growth > costLimit ? Self.costError : nil
    }

    /// The value of a variable.
    @inline(__always)
    mutating func variable(_ slot: Int, _ name: String) -> Value {
        guard slot < variables.count else { return Self.missing(name) }
        switch variables[slot].content {
        case .value(let value): return value
        case .unset: return Self.missing(name)
        case .lazy(let lazy): return compute(lazy, name)
        }
    }

    private mutating func compute(_ lazy: LazyValue, _ name: String) -> Value {
        var rest = limits.pointee
        rest.cost = costLimit - min(cost, costLimit)
        let evaluation = lazy.value(name, limits: rest)
        spend(evaluation.cost)
        return evaluation.value
    }

    private static func missing(_ name: String) -> Value {
        .failure(.noSuchVariable, "the variable \(name) has no value")
    }

    /// Whether nothing in a variable is unknown.
    @inline(__always)
    func knows(_ variable: String) -> Bool { unknowns.isEmpty || !hasUnknown(in: variable) }

    private func hasUnknown(in variable: String) -> Bool {
        unknowns.contains { $0.variable.hasSameBytes(as: variable) }
    }

    /// The unknown value for an attribute; nil if the attribute is known.
    func unknown(_ attribute: Attribute) -> Value? {
        guard unknowns.contains(where: { attribute.overlaps($0) }) else { return nil }
        return .unknown(UnknownValue(attribute))
    }

    /// Like `unknown`, but nil if only parts of the attribute are unknown: then it exists and is not null.
    func unknownItself(_ attribute: Attribute) -> Value? {
        guard unknowns.contains(where: { $0.path.count <= attribute.path.count && attribute.overlaps($0) }) else {
            return nil
        }
        return .unknown(UnknownValue(attribute))
    }

    /// The result of a presence test. If the attribute is missing but has unknown parts, the result is unknown.
    func settled(_ presence: Value, of attribute: Attribute) -> Value {
        guard case .bool(false) = presence else { return presence }
        return unknown(attribute) ?? presence
    }
}
