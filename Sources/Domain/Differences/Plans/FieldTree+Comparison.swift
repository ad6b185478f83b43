import JSON

/// What can be shown without the target: the changed fields, under the keys that lead to them.
extension FieldTree {
    /// - Parameters:
    ///   - mark: of the objects and lists on the way.
    ///   - isComplete: whether the tree has all fields that change.
    func comparisons(_ mark: Comparison.Mark, isComplete: Bool) -> [Comparison] {
        switch shape {
        case .leaf(let field):
            guard field.before?.json?.isLeaf == false || field.after?.json?.isLeaf == false else {
                return [.leaf(field.before, field.after)]
            }
            return [Self.alone(field.before, .removed), Self.alone(field.after, .added)].compactMap(\.self)
        case .object(let trees):
            let members = trees.flatMap { key, tree in
                let command = isComplete && (key == "command" || key == "args") ? tree.wholeCommand : nil
                return (command ?? tree.comparisons(mark, isComplete: isComplete)).map {
                    Comparison.Member(key: key, value: $0)
                }
            }
            return [.object(members, mark)]
        case .list(let elements):
            let items = elements.enumerated().flatMap { index, element in
                element.tree.comparisons(mark, isComplete: isComplete).map { item in
                    var item = item
                    if mark == .same || index != element.position { item.remark = "item \(element.position + 1)" }
                    return item
                }
            }
            return [Comparison(mark: mark, content: .items(items))]
        case .named(let key, let elements, let order):
            let names = order?.after?.json?.arrayValue?.compactMap(\.stringValue) ?? []
            let places = JSONObject(names.enumerated().map { ($1, .integer(Int64($0))) })
            let sorted = elements.sorted {
                places[$0.name]?.integerValue ?? -1 < places[$1.name]?.integerValue ?? -1
            }
            var items = sorted.flatMap { $0.tree.element(named: $0.name, by: key, mark, isComplete: isComplete) }
            let isOrderShown = order?.before == nil && elements.count { places[$0.name] != nil } == names.count
            if let order, !isOrderShown || order.after?.remark != nil {
                let earlier = order.before.map { "; previously: " + Self.text(ofOrder: $0) } ?? ""
                let note = "in the order " + (order.after.map(Self.text(ofOrder:)) ?? "") + earlier
                items.append(Comparison(mark: .changed, content: .note(note)))
            }
            return [Comparison(mark: mark, content: .items(items))]
        }
    }

    private static func alone(_ value: Comparison.Value?, _ mark: Comparison.Mark) -> Comparison? {
        guard let value else { return nil }
        if let json = value.json, value.remark == nil { return .whole(json, mark) }
        return .leaf(mark == .removed ? value : nil, mark == .added ? value : nil)
    }

    /// An element is new or removed if its name is. Otherwise the name is not among the fields, and comes from the path.
    private func element(named name: String, by key: String, _ mark: Comparison.Mark, isComplete: Bool) -> [Comparison]
    {
        guard case .object(let trees) = shape else { return comparisons(mark, isComplete: isComplete) }
        if case .leaf(let field)? = trees.first(where: { $0.key == key })?.tree.shape {
            return comparisons(field.after == nil ? .removed : .added, isComplete: isComplete)
        }
        return comparisons(mark, isComplete: isComplete).map { element in
            guard case .members(let members) = element.content else { return element }
            return .object([Comparison.Member(key: key, value: .whole(.string(name), mark))] + members, mark)
        }
    }

    private static func text(ofOrder order: Comparison.Value) -> String {
        guard order.remark == nil, let names = order.json?.arrayValue else { return "unknown" }
        let text = names.map { $0.text() }.joined(separator: ", ")
        return ShownText.pieces(of: text, .changed).map(\.text).joined()
    }

    /// A command is written as a whole, so the task has all its words, and the fields have those that were different.
    private var wholeCommand: [Comparison]? {
        guard case .list(let elements) = shape, let after = requested?.arrayValue else { return nil }
        var before: [JSONValue?] = after
        for (position, tree) in elements {
            guard case .leaf(let field) = tree.shape, field.before?.remark == nil,
                field.after?.json == requested?[position],
                position <= before.count
            else { return nil }
            if position == before.count {
                before.append(field.before?.json)
            } else {
                before[position] = field.before?.json
            }
        }
        let earlier = before.compactMap(\.self)
        return Comparison.of(earlier.isEmpty ? nil : .array(earlier), .array(after))
    }
}
