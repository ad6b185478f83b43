/// Calls and operators.
extension Planner {
    mutating func planCall(
        _ expression: Expression, _ function: String, _ target: Expression?, _ arguments: [Expression]
    ) -> Node {
        if target == nil, let node = planOperator(expression, function, arguments) { return node }
        let (overloads, isMember) = resolve(expression, function, target)
        var nodes: [Node] = []
        nodes.reserveCapacity(arguments.count + 1)
        if isMember, let target { nodes.append(plan(target)) }
        for argument in arguments { nodes.append(plan(argument)) }
        if let node = planMatch(overloads, nodes, offset: expression.offset) { return node }
        if let node = planAlternative(overloads, nodes) { return node }
        let dispatch = Dispatch(function, overloads, argumentCount: nodes.count, isMember: isMember)
        let offset = expression.offset
        switch nodes.count {
        // A function without arguments may return a different value each time, so the call is not a constant.
        case 0: return CallNode(dispatch, nodes, offset: offset)
        case 1: return folded(UnaryCallNode(dispatch, nodes[0], offset: offset), nodes)
        case 2:
            let node = BinaryCallNode(dispatch, nodes[0], nodes[1], offset: offset)
            return planAffix(overloads, nodes, otherwise: node) ?? folded(node, nodes)
        default: return folded(CallNode(dispatch, nodes, offset: offset), nodes)
        }
    }

    /// The overloads of a call, and whether its target is an argument or part of the function's name.
    private func resolve(
        _ expression: Expression, _ function: String, _ target: Expression?
    ) -> (overloads: [Overload], isMember: Bool) {
        if let references {
            guard case .overloads(let overloads)? = references[expression.id] else { return ([], target != nil) }
            return (overloads, target != nil && overloads.contains(where: \.isMember))
        }
        guard let target else { return (global(function), false) }
        if let namespace = target.qualifiedName, namespace.hasPrefix(".") || local(Self.root(of: namespace)) == nil {
            let overloads = global(namespace + "." + function)
            if !overloads.isEmpty { return (overloads, false) }
        }
        return (environment.overloads(of: function, isMember: true), true)
    }

    private func global(_ function: String) -> [Overload] {
        for candidate in environment.candidates(for: function) {
            let overloads = environment.overloads(of: candidate, isMember: false)
            if !overloads.isEmpty { return overloads }
        }
        return []
    }

    private static func root(of name: String) -> String {
        String(name.prefix { $0 != "." })
    }

    private func planAlternative(_ overloads: [Overload], _ nodes: [Node]) -> Node? {
        guard nodes.count == 2, overloads.count == 1 else { return nil }
        switch overloads[0].id {
        case "optional_or_optional": return AlternativeNode(nodes[0], nodes[1], unwraps: false)
        case "optional_orValue_value": return AlternativeNode(nodes[0], nodes[1], unwraps: true)
        default: return nil
        }
    }

    /// `a.b.startsWith('x')` and `a.b.endsWith('x')`.
    private func planAffix(_ overloads: [Overload], _ nodes: [Node], otherwise node: Node) -> Node? {
        guard overloads.count == 1, overloads[0].cost == nil else { return nil }
        switch overloads[0].id {
        case "starts_with_string": return TextTestNode(.prefix, of: nodes[0], with: nodes[1], otherwise: node)
        case "ends_with_string": return TextTestNode(.suffix, of: nodes[0], with: nodes[1], otherwise: node)
        default: return nil
        }
    }

    /// `text.matches('pattern')` with a compiled pattern. An invalid pattern is an error only if it is evaluated.
    private func planMatch(_ overloads: [Overload], _ nodes: [Node], offset: Int32) -> Node? {
        guard nodes.count == 2, overloads.count == 1,
            overloads[0].id == "matches" || overloads[0].id == "matches_string",
            let constant = nodes[1] as? ConstantNode, case .string(let pattern) = constant.value
        else { return nil }
        do {
            return folded(MatchNode(nodes[0], try RegularExpression(pattern), offset: offset), nodes)
        } catch {
            return ErrorNode(EvaluationError(.invalidArgument, "\(error)", offset: offset))
        }
    }
}
