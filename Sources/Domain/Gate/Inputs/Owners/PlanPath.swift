import JSON

/// The path of a field in a plan: a JSON pointer in which `[name=web]` can stand for an item of a list.
package struct PlanPath {
    let steps: [String]

    package init(_ path: String) {
        steps = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst().map {
            String($0).replacing("~1", with: "/").replacing("~0", with: "~")
        }
    }

    /// `spec.containers[name=web].image`.
    package var text: String { steps.joined(separator: ".").replacing(".[", with: "[") }

    func value(in object: JSONValue) -> JSONValue? {
        steps.reduce(Optional(object)) { value, step in value.flatMap { Self.member(step, of: $0) } }
    }

    static func member(_ step: String, of value: JSONValue) -> JSONValue? {
        guard let items = value.arrayValue else { return value[step] }
        if let index = Int(step) { return items.indices.contains(index) ? items[index] : nil }
        if step == "[order]" { return .array(items.compactMap { $0["name"] ?? $0["key"] }) }
        return items.first { item in
            ["name", "key"].contains { key in item[key]?.stringValue.map { "[\(key)=\($0)]" } == step }
        }
    }
}
