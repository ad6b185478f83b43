import Gate
import JSON

/// The fields of a plan, arranged by their paths.
struct FieldTree {
    struct Field {
        var path: [String]
        var before: Comparison.Value?
        var after: Comparison.Value?
    }

    enum Shape {
        case leaf(Field)
        case object([(key: String, tree: FieldTree)])
        /// In the order of the positions, which can have holes.
        case list([(position: Int, tree: FieldTree)])
        /// - Parameter order: the field with all names, if the plan has one.
        case named(by: String, [(name: String, tree: FieldTree)], order: Field?)
    }

    let shape: Shape
    /// What the task has at this place.
    let requested: JSONValue?

    /// In a path, a key such as `0` looks like an element of a list. The task's content tells them apart.
    ///
    /// - Parameter depth: how many steps of the paths lead here.
    init(_ fields: [Field], depth: Int, requested: JSONValue?) {
        self.requested = requested
        if var field = fields.first(where: { $0.path.count <= depth }) {
            // A status cannot tell null from a missing value.
            if field.after == nil, requested == .null { field.after = Comparison.Value(json: .null) }
            if field.after == nil, field.before == nil { field.after = Comparison.Value(remark: "null or not set") }
            shape = .leaf(field)
            return
        }
        let groups = Dictionary(grouping: fields) { Array($0.path[depth].utf16) }
            .sorted { $0.key.lexicographicallyPrecedes($1.key) }.map {
                (step: $0.value[0].path[depth], fields: $0.value)
            }
        func tree(_ fields: [Field], _ requested: JSONValue?) -> FieldTree {
            FieldTree(fields, depth: depth + 1, requested: requested)
        }
        let mayBeList = requested?.objectValue == nil && !groups.isEmpty
        let positions = groups.compactMap { group in Int(group.step).flatMap { "\($0)" == group.step ? $0 : nil } }
        if mayBeList, positions.count == groups.count, positions.allSatisfy({ (0..<Int(Int32.max)).contains($0) }) {
            let elements = zip(positions, groups).map { (position: $0, tree: tree($1.fields, requested?[$0])) }
            shape = .list(elements.sorted { $0.position < $1.position })
            return
        }
        let order = groups.first { $0.step == "[order]" && $0.fields.allSatisfy { $0.path.count == depth + 1 } }
        let others = groups.filter { $0.step != order?.step }
        for key in ["name", "key"] where mayBeList {
            let names = others.compactMap { Self.name(in: $0.step, by: key) }
            guard names.count == others.count else { continue }
            let inTask = NamedLists.named(requested?.arrayValue ?? [], by: key)
            let elements = zip(names, others).map { (name: $0, tree: tree($1.fields, inTask?[$0])) }
                .sorted { $0.name.utf16.lexicographicallyPrecedes($1.name.utf16) }
            shape = .named(by: key, elements, order: order?.fields.first)
            return
        }
        shape = .object(groups.map { ($0.step, tree($0.fields, requested?[$0.step])) })
    }

    private static func name(in step: String, by key: String) -> String? {
        let start = "[\(key)=".utf8
        guard step.utf8.starts(with: start), step.utf8.last == UInt8(ascii: "]") else { return nil }
        return String(decoding: step.utf8.dropFirst(start.count).dropLast(), as: UTF8.self)
    }

    /// The value after the change, as far as the fields tell. They do not say whether an emptied object stays, so the caller
    /// must check the result.
    func applied(to before: JSONValue?) -> JSONValue? {
        let result: JSONValue
        switch shape {
        case .leaf(let field): return field.after?.json
        case .object(let members):
            result = .object(Self.applying(members.map { ($0.key, $0.tree) }, to: before?.objectValue ?? [:]))
        case .list(let elements):
            let old = JSONObject((before?.arrayValue ?? []).enumerated().map { ("\($0)", $1) })
            result = .array(Self.applying(elements.map { ("\($0.position)", $0.tree) }, to: old).values)
        case .named(let key, let elements, let order):
            let list = before?.arrayValue ?? []
            // A list that only changes its order does not say what its elements are named by.
            let old = NamedLists.named(list, by: key) ?? NamedLists.named(list, by: "key") ?? [:]
            let new = Self.applying(elements.map { ($0.name, $0.tree) }, to: old)
            result = .array(order?.after?.json?.arrayValue?.compactMap { new[$0.stringValue ?? ""] } ?? new.values)
        }
        return result.isLeaf && requested == nil ? nil : result
    }

    private static func applying(_ trees: [(String, FieldTree)], to old: JSONObject) -> JSONObject {
        var new = old
        var removed = JSONObject()
        for (key, tree) in trees {
            if let value = tree.applied(to: old[key]) { new[key] = value } else { removed[key] = true }
        }
        new.removeAll { removed[$0.key] != nil }
        return new
    }
}
