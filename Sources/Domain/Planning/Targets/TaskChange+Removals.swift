import Gate
import InterlockAPI
import JSON

/// In a patch, `null` removes a field. A task uses server-side apply, which cannot remove every field.
extension TaskChange {
    static let removalAdvice: String =
        "a task cannot remove this field, so give it another value, or remove it with a direct write such as kubectl patch"

    /// The API server drops a null from a status, and with it the knowledge that the change is about that field.
    var storableContent: JSONObject? {
        func storable(_ object: JSONObject) -> JSONObject {
            JSONObject(
                object.map { key, value in
                    (key, value.isNull ? "" : value.objectValue.map { JSONValue.object(storable($0)) } ?? value)
                })
        }
        return content.map(storable)
    }

    /// The path of a field that the change sets to null or to an empty list, and that would stay or only become empty or zero; nil if there is none.
    func failedRemoval(from live: JSONValue?, leaving result: JSONValue) -> String? {
        func search(_ wanted: JSONValue, _ old: JSONValue?, _ new: JSONValue?, at path: String) -> String? {
            guard let old, let new, ![[:], [], "", .null].contains(old) else { return nil }
            // A list whose elements have keys is merged, so an empty one removes only what tasks have added.
            if wanted == [] { return new.arrayValue?.isEmpty == false ? path : nil }
            if wanted.isNull {
                // Any other value gets its default, which can be the value that it had.
                let isCollection: Bool = old.objectValue != nil || old.arrayValue != nil
                return new == "" || (new == "0" && old != "0") || target.kind == .configMap
                    || (isCollection && new == old) ? path : nil
            }
            for (key, value) in wanted.objectValue ?? [:] {
                if let found = search(value, old[key], new[key], at: "\(path).\(key)") { return found }
            }
            for (index, element) in (wanted.arrayValue ?? []).enumerated() {
                guard let name = element["name"] else { continue }
                let (before, after) = (old.element(named: name), new.element(named: name))
                if let found = search(element, before, after, at: "\(path)[\(index)]") { return found }
            }
            return nil
        }
        return search(.object(content ?? [:]), live, result, at: target.kind.contentField)
    }
}

extension JSONValue {
    fileprivate func element(named name: JSONValue) -> JSONValue? { arrayValue?.first { $0["name"] == name } }
}
