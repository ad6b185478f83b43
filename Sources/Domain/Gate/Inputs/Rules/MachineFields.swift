import CEL

/// The fields of a pool's spec that differ between its machines. An expression is evaluated once for each set of values that the
/// machines have in the fields that it reads.
struct MachineFields: OptionSet, Sendable {
    let rawValue: UInt8

    static let instanceType: MachineFields = MachineFields(rawValue: 1)
    static let gpuClass: MachineFields = MachineFields(rawValue: 2)
    /// The GPUs of a node, and with them the numbers of nodes.
    static let gpus: MachineFields = MachineFields(rawValue: 4)
    static let capacityType: MachineFields = MachineFields(rawValue: 8)
    static let all: MachineFields = [.instanceType, .gpuClass, .gpus, .capacityType]

    private static let byName: [String: MachineFields] = [
        "instanceType": .instanceType, "gpuClass": .gpuClass, "capacityType": .capacityType, "gpusPerNode": .gpus,
        "replicas": .gpus, "initialReplicas": .gpus, "floor": .gpus, "ceiling": .gpus,
    ]

    /// The fields that an expression may read: all, where it passes on the object or its spec as a whole.
    ///
    /// - Parameter variables: what the variables of the policy read together.
    static func read(by expression: Expression, variables: MachineFields) -> MachineFields {
        guard let path = expression.path else {
            return expression.subexpressions.reduce([]) { $0.union(read(by: $1, variables: variables)) }
        }
        if path[0] == "variables" { return variables }
        guard path[0] == "object" || path[0] == "oldObject" else { return [] }
        guard path.count > 1 else { return .all }
        guard path[1] == "spec" else { return [] }
        return path.count > 2 ? byName[path[2]] ?? [] : .all
    }
}

extension Expression {
    /// The names in `a.b.c`; nil for anything else. Not empty.
    fileprivate var path: [String]? {
        switch form {
        case .identifier(let name): [String(name.drop { $0 == "." })]
        case .select(let operand, let field, _): operand.path.map { $0 + [field] }
        default: nil
        }
    }

    /// The expressions directly inside of this one.
    var subexpressions: [Expression] {
        switch form {
        case .literal, .identifier: []
        case .select(let operand, _, _): [operand]
        case .call(_, let target, let arguments): [target].compactMap(\.self) + arguments
        case .list(let elements): elements.map(\.value)
        case .map(let entries): entries.flatMap { [$0.key, $0.value] }
        case .structure(_, let fields): fields.map(\.value)
        case .comprehension(let fold): [fold.range, fold.initial, fold.condition, fold.step, fold.result]
        }
    }
}
