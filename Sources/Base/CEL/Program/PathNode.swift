import JSON
import Synchronization

/// A path of fields from a variable or a local name: `object.spec.replicas`, `labels['env']`.
///
/// In a JSON document, the path is followed in the document itself, and only the result becomes a value.
final class PathNode: Node, @unchecked Sendable {
    let root: Node
    let fields: [String]
    private let slot: Int
    private let place: Int
    /// Empty for a local name, which is never unknown.
    private let variable: String
    let cost: UInt64
    private let offset: Int32
    /// The last positions of the fields. This is only a hint, so concurrent evaluations may overwrite it.
    private let hints = Atomic<UInt64>(0)

    /// - Parameter root: a variable or a local name.
    init(root: Node, fields: [String], offset: Int32) {
        self.root = root
        self.fields = fields
        self.offset = offset
        let start = root as? VariableNode
        slot = start?.slot ?? -1
        variable = start?.name ?? ""
        place = (root as? LocalNode)?.place ?? -1
        cost = UInt64(fields.count) + 1
    }

    /// The node with another field.
    func appending(_ field: String, offset: Int32) -> PathNode {
        PathNode(root: root, fields: fields + [field], offset: offset)
    }

    override func evaluate(_ frame: inout Frame) -> Value {
        guard case .value(let json) = knownEnd(&frame) else { return unknown(&frame) ?? resolve(&frame) }
        frame.spend(cost)
        return Value(json.pointee)
    }

    @inline(never)
    override func resolve(_ frame: inout Frame) -> Value {
        if case .value(let json) = end(&frame) {
            frame.spend(cost)
            return Value(json.pointee)
        }
        var value = root.resolve(&frame)
        for field in fields {
            frame.spend(1)
            let next = value.selecting(field, offset: offset)
            if next.isFailure { return value.isFailure ? next : missing(next, &frame) }
            value = next
        }
        return value
    }

    /// The error for a missing field, with its attribute.
    private func missing(_ failure: Value, _ frame: inout Frame) -> Value {
        guard case .error(let error) = failure, error.kind == .noSuchKey, let attribute = attribute(&frame) else {
            return failure
        }
        return .error(EvaluationError(error.kind, error.message, offset: error.offset, attribute: attribute))
    }

    /// Like `end`, but unreachable if any part of the variable is unknown.
    @inline(__always)
    func knownEnd(_ frame: inout Frame) -> JSONPathEnd { frame.knows(variable) ? end(&frame) : .unreachable }

    /// Where the path ends, if it leads only through JSON. Nothing is spent.
    ///
    /// The variable or the local name owns the value: use it before another node is evaluated.
    @inline(__always)
    func end(_ frame: inout Frame) -> JSONPathEnd {
        guard slot >= 0 else { return endInLocal(&frame) }
        guard slot < frame.variables.count, let document = frame.variables[slot].unretained else { return .unreachable }
        return document._withUnsafeGuaranteedRef { end(in: $0.object) }
    }

    @inline(never)
    private func endInLocal(_ frame: inout Frame) -> JSONPathEnd {
        guard place >= 0, case .map(let map)? = frame.locals[place], case .json(let object) = map.storage else {
            return .unreachable
        }
        return end(in: object)
    }

    @inline(__always)
    private func end(in object: JSONObject) -> JSONPathEnd {
        let known = hints.load(ordering: .relaxed)
        var places = JSONPathHints(bits: known)
        let end = object.end(of: fields, hints: &places)
        if places.bits != known { hints.store(places.bits, ordering: .relaxed) }
        return end
    }

    override func attribute(_ frame: inout Frame) -> Attribute? {
        root.attribute(&frame)?.appending(fields.map { .field($0) })
    }
}
