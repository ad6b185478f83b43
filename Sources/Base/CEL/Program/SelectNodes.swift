import JSON

/// A field of any other expression.
final class SelectNode: Node, @unchecked Sendable {
    private let operand: Node
    private let field: String
    private let offset: Int32

    init(operand: Node, field: String, offset: Int32) {
        self.operand = operand
        self.field = field
        self.offset = offset
    }

    override func evaluate(_ frame: inout Frame) -> Value {
        unknown(&frame) ?? resolve(&frame)
    }

    override func resolve(_ frame: inout Frame) -> Value {
        let value = operand.resolve(&frame)
        frame.spend(1)
        return value.selecting(field, offset: offset)
    }

    override func attribute(_ frame: inout Frame) -> Attribute? {
        operand.attribute(&frame)?.appending([.field(field)])
    }
}

/// `has(operand.field)`.
final class PresenceNode: Node, @unchecked Sendable {
    private let operand: Node
    private let field: String
    private let offset: Int32
    /// The path of the field, if it starts at a variable or a local name.
    private let path: PathNode?

    init(operand: Node, field: String, offset: Int32) {
        self.operand = operand
        self.field = field
        self.offset = offset
        path =
            switch operand {
            case let path as PathNode: path.appending(field, offset: offset)
            case is VariableNode, is LocalNode: PathNode(root: operand, fields: [field], offset: offset)
            default: nil
            }
    }

    override func evaluate(_ frame: inout Frame) -> Value {
        guard let path, let isPresent = path.knownEnd(&frame).isPresent else { return test(&frame) }
        frame.spend(path.cost)
        return .bool(isPresent)
    }

    @inline(never)
    private func test(_ frame: inout Frame) -> Value {
        guard !frame.unknowns.isEmpty, let attribute = attribute(&frame) else { return presence(&frame) }
        return frame.unknownItself(attribute) ?? frame.settled(presence(&frame), of: attribute)
    }

    private func presence(_ frame: inout Frame) -> Value {
        let value = operand.resolve(&frame)
        frame.spend(1)
        return value.has(field, offset: offset)
    }

    override func attribute(_ frame: inout Frame) -> Attribute? {
        operand.attribute(&frame)?.appending([.field(field)])
    }
}

extension JSONPathEnd {
    /// Nil if the path does not lead to the object that would have the last field.
    fileprivate var isPresent: Bool? {
        switch self {
        case .value: true
        case .absent: false
        case .unreachable: nil
        }
    }
}

/// `operand.?field` and `operand[?key]`.
final class OptionalSelectNode: Node, @unchecked Sendable {
    private let operand: Node
    private let key: Node
    private let isField: Bool
    private let offset: Int32

    init(operand: Node, key: Node, isField: Bool, offset: Int32) {
        self.operand = operand
        self.key = key
        self.isField = isField
        self.offset = offset
    }

    override func evaluate(_ frame: inout Frame) -> Value {
        unknown(&frame) ?? resolve(&frame)
    }

    override func resolve(_ frame: inout Frame) -> Value {
        let value = operand.resolve(&frame)
        if value.isFailure { return value }
        let key = key.evaluate(&frame)
        if key.isFailure { return key }
        frame.spend(1)
        return value.optionalElement(key, isField: isField, offset: offset)
    }

    override func attribute(_ frame: inout Frame) -> Attribute? {
        operand.attribute(&frame).flatMap { attribute in
            key.evaluate(&frame).attributeStep.map { attribute.appending([$0]) }
        }
    }
}

/// `operand[key]`.
final class IndexNode: Node, @unchecked Sendable {
    private let operand: Node
    private let key: Node
    private let cost: UInt64
    private let offset: Int32

    init(operand: Node, key: Node, offset: Int32) {
        self.operand = operand
        self.key = key
        // If the key is read from a variable, Kubernetes charges only for reading it.
        cost = key is VariableNode || key is LocalNode || key is PathNode ? 0 : 1
        self.offset = offset
    }

    override func evaluate(_ frame: inout Frame) -> Value {
        unknown(&frame) ?? resolve(&frame)
    }

    override func resolve(_ frame: inout Frame) -> Value {
        let value = operand.resolve(&frame)
        if value.isFailure { return value }
        let key = key.evaluate(&frame)
        if key.isFailure { return key }
        frame.spend(cost)
        return value.element(key, offset: offset)
    }

    override func attribute(_ frame: inout Frame) -> Attribute? {
        operand.attribute(&frame).flatMap { attribute in
            key.evaluate(&frame).attributeStep.map { attribute.appending([$0]) }
        }
    }
}
