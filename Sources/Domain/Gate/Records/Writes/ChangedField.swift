import JSON
import KubeCore

/// The smallest part of an object that a write changed and that can be restored without touching the rest.
///
/// List elements are addressed by name and not by index, so that a path stays valid when someone adds another element.
struct ChangedField: Sendable, Hashable {
    /// Kubernetes omits these when they are empty, so each of their members is a field even if the whole map is new. Any
    /// other new object, such as a probe, is only valid as a whole.
    private static let maps: Set<String> = [
        "metadata", "labels", "annotations", "data", "binaryData", "nodeSelector", "resources", "limits", "requests",
    ]
    private static let elementKeys: [String] = ["name", "mountPath", "containerPort", "port"]

    let steps: [String]
    let before: JSONValue?
    let after: JSONValue?
    /// The index of a removed element. The order of variables and init containers has a meaning.
    var position: Int?

    var path: String { steps.reduce(JSONPointer()) { $0.appending($1) }.description }

    static func steps(of path: String) -> [String] {
        OpenFields.allSteps(of: path).map { $0.replacing("~1", with: "/").replacing("~0", with: "~") }
    }

    /// In an order in which removed elements return to their places.
    static func all(from old: JSONValue?, to new: JSONValue?, at steps: [String] = []) -> [ChangedField] {
        guard old != new else { return [] }
        let absent: JSONObject? = maps.contains(steps.last ?? "") ? [:] : nil
        if let old = old == nil ? absent : old?.objectValue, let new = new == nil ? absent : new?.objectValue {
            return Set(old.keys + new.keys).sorted().flatMap { all(from: old[$0], to: new[$0], at: steps + [$0]) }
        }
        if let old = (old ?? []).arrayValue, let new = (new ?? []).arrayValue,
            let fields = elements(from: old, to: new, at: steps)
        {
            return fields
        }
        return [ChangedField(steps: steps, before: old, after: new)]
    }

    /// Nil if the elements have no unique key, or changed their order.
    private static func elements(from old: [JSONValue], to new: [JSONValue], at steps: [String]) -> [ChangedField]? {
        for key in elementKeys {
            let oldNames: [String] = old.compactMap { step(of: $0, by: key) }
            let newNames: [String] = new.compactMap { step(of: $0, by: key) }
            guard Set(oldNames).count == old.count, Set(newNames).count == new.count else { continue }
            let written: [String: JSONValue] = Dictionary(zip(newNames, new)) { first, _ in first }
            let known: Set<String> = Set(oldNames)
            guard oldNames.filter({ written[$0] != nil }) == newNames.filter(known.contains) else { return nil }
            let changed: [ChangedField] = oldNames.enumerated().flatMap { index, name in
                written[name].map { all(from: old[index], to: $0, at: steps + [name]) }
                    ?? [ChangedField(steps: steps + [name], before: old[index], after: nil, position: index)]
            }
            let added: [ChangedField] = newNames.filter { !known.contains($0) }.map {
                ChangedField(steps: steps + [$0], before: nil, after: written[$0])
            }
            return added + changed
        }
        return nil
    }

    private static func step(of element: JSONValue, by key: String) -> String? {
        (element[key]?.stringValue ?? element[key]?.integerValue.map { String($0) }).map { "[\(key)=\($0)]" }
    }

    private static func index(of step: String, in elements: [JSONValue]) -> Int? {
        let key = String(step.dropFirst().prefix { $0 != "=" })
        // With a repeated name, the last element is the one that counts.
        return elements.lastIndex { Self.step(of: $0, by: key) == step }
    }

    static func value(at steps: [String], in content: JSONValue) -> JSONValue? {
        steps.reduce(Optional(content)) { value, step in
            guard let elements = value?.arrayValue else { return value?[step] }
            return index(of: step, in: elements).map { elements[$0] }
        }
    }

    /// The content with the previous value; nil if the object that had the field is gone.
    func restored(in content: JSONValue) -> JSONValue? { restore(steps[...], in: content, named: "") }

    private func restore(_ rest: ArraySlice<String>, in parent: JSONValue?, named name: String) -> JSONValue? {
        guard let step = rest.first else { return nil }
        let isLast: Bool = rest.count == 1
        if var elements = parent == nil && step.hasPrefix("[") ? [] : parent?.arrayValue {
            let index: Int? = Self.index(of: step, in: elements)
            guard isLast else {
                guard let index, let element = restore(rest.dropFirst(), in: elements[index], named: step) else {
                    return nil
                }
                elements[index] = element
                return .array(elements)
            }
            if let index { elements.remove(at: index) }
            if let before { elements.insert(before, at: max(0, min(index ?? position ?? .max, elements.count))) }
            return .array(elements)
        }
        guard var members = parent == nil && Self.maps.contains(name) ? [:] : parent?.objectValue else { return nil }
        guard let value = isLast ? before : restore(rest.dropFirst(), in: members[step], named: step) else {
            members[step] = nil
            return isLast ? .object(members) : nil
        }
        // The API server would drop it, and an earlier write must find the object as that write left it.
        let isEmpty: Bool = value == [] || (value == [:] && Self.maps.contains(step) && step != "resources")
        members[step] = !isLast && isEmpty ? nil : value
        return .object(members)
    }
}
