import CEL
import InterlockAPI
import JSON

/// Display text for the names and values in the expressions of one change.
///
/// Anyone who can read a task can read this text, even without permission to read the target, so only allowlisted
/// values are shown.
struct ValueWords {
    let kind: TargetKind
    let currency: String?
    /// The definitions, by their names in expressions.
    let variables: [String: Expression]

    private static let names: [String: String] = [
        "plan.impact": "the impact", "cost.hourlyDelta": "the cumulative added cost per hour",
        "cost.hourlyBefore": "the cost per hour before the change",
        "cost.hourlyAfter": "the cost per hour after the change",
        "cost.worstCase": "the worst-case cost", "object.kind": "the kind", "requester.username": "the requester",
        "agent.name": "the agent", "agent.riskClass": "the agent's risk class",
        "object.metadata.namespace": "the namespace", "namespaceObject.metadata.name": "the namespace",
    ]

    /// Fields whose text is no secret, in any object but a ConfigMap.
    private static let openFields: Set<String> = [
        "apiVersion", "kind", "image", "model", "riskClass", "region", "lease", "onFailure", "serviceAccountName",
    ]

    func name(of expression: Expression) -> String {
        if let name = expression.dottedName.flatMap({ Self.names[$0] }) { return name }
        let text = expression.description
        return text.count > 160 ? text.prefix(160) + "…" : text
    }

    func side(_ expression: Expression, value: Value) -> Relation.Side {
        var side = Relation.Side(name: name(of: expression), isConstant: expression.isConstant)
        var steps = 64
        guard isOpen(expression, value: value, steps: &steps) else { return side }
        side.exactValue = Self.text(of: value)
        side.value = side.exactValue
        guard case .double(let number) = value, let path = path(of: expression),
            path[0] == "cost" || path[0] == "budget"
        else { return side }
        if let millionths = Int64(exactly: (number * Double(Money.scale)).rounded()) {
            let amount = Money(millionths: millionths)
            side.value = (path.last == "left" ? amount.roundedDown : amount).text
            side.unit = currency
        } else if number == .infinity {
            side.value = "unlimited"
        }
        return side
    }

    private static func text(of value: Value) -> String? {
        switch value {
        case .null: "null"
        case .bool(let flag): "\(flag)"
        case .int(let number): number.groupedText
        case .uint(let number): number.groupedText
        case .double(let number): Int64(exactly: number)?.groupedText ?? "\(number)"
        case .string(let text) where text.utf8.count <= 128:
            text.isPlainName ? text : Expression.Literal.string(text).description
        case .duration, .timestamp: value.json.stringValue
        case .list(let list) where list.count <= 8:
            list.allSatisfy(\.isShortScalar) ? "[\(list.compactMap(text(of:)).joined(separator: ", "))]" : nil
        default: nil
        }
    }

    /// Whether everything that the value is computed from may be shown.
    private func isOpen(_ expression: Expression, value: Value? = nil, steps: inout Int) -> Bool {
        steps -= 1
        guard steps > 0 else { return false }
        if let definition = expression.dottedName.flatMap({ variables[$0] }) {
            return isOpen(definition, value: value, steps: &steps)
        }
        if let path = path(of: expression) {
            // Secrets are strings, except in Helm chart values, so other numbers and booleans are safe to show. A
            // number that is computed from a string is not a plain path and does not reach this branch.
            switch value {
            case .int?, .double?, .bool?, .null?: return !path.contains("values")
            default: return isOpen(path)
            }
        }
        switch expression.form {
        case .literal: return true
        case .list(let elements): return elements.allSatisfy { isOpen($0.value, steps: &steps) }
        case .call("size", _, _): return true
        case .call(_, let target, let arguments):
            return ([target].compactMap(\.self) + arguments).allSatisfy { isOpen($0, steps: &steps) }
        default: return false
        }
    }

    private func isOpen(_ path: [String]) -> Bool {
        let (root, fields) = (path[0], path.dropFirst())
        if ["plan", "cost", "budget"].contains(root) || path == ["requester", "username"] { return true }
        if path == ["agent", "name"] || fields == ["metadata", "name"] || fields == ["metadata", "namespace"] {
            return true
        }
        let isTarget = root == "object" || root == "oldObject"
        if isTarget, kind == .gpuNodePool { return fields.first != "metadata" }
        if isTarget, !kind.isOwn, kind != .cloudResource, fields.count > 1 {
            return fields.first == "spec" && OpenFields.contain(fields.dropFirst(), of: kind)
        }
        let isFreeText = ["data", "env", "annotations", "labels"].contains(where: fields.contains)
        return !isFreeText && fields.last.map { Self.openFields.contains($0) || $0 == "replicas" } == true
    }

    /// The variable and the fields that an expression selects, with `*` for an index; nil if it computes something.
    private func path(of expression: Expression) -> [String]? {
        switch expression.form {
        case .identifier(let name): return name == "variables" ? nil : [name]
        case .select(let operand, let field, isTest: false): return path(of: operand).map { $0 + [field] }
        case .call(Operator.index, nil, let operands) where operands.count == 2:
            guard case .literal(let key) = operands[1].form else { return nil }
            if case .string(let field) = key { return path(of: operands[0]).map { $0 + [field] } }
            return path(of: operands[0]).map { $0 + ["*"] }
        default: return nil
        }
    }
}

extension Value {
    fileprivate var isShortScalar: Bool {
        switch self {
        case .null, .bool, .int, .uint, .double: true
        case .string(let text): text.utf8.count <= 128
        default: false
        }
    }
}
