import Gate
import InterlockAPI
import JSON

/// An object before and after a change in the cluster.
struct ContentChange {
    /// Stands for an earlier value that the cluster no longer has. No object contains a NUL.
    static let unknown: JSONValue = "\u{0}"

    private(set) var before: JSONValue
    private(set) var after: JSONValue

    /// Without what has no place in a manifest: the status, and the time of a restart.
    init(before: JSONValue, after: JSONValue) {
        func lasting(_ content: JSONValue) -> JSONValue {
            var content = content
            content["status"] = nil
            guard var annotations = content[path: "spec", "template", "metadata", "annotations"] else { return content }
            annotations[WrittenContent.restartAnnotation] = nil
            content["spec"]?["template"]?["metadata"]?["annotations"] = annotations == [:] ? nil : annotations
            return content
        }
        (self.before, self.after) = (lasting(before), lasting(after))
    }

    /// The change of a direct write. Its patch has the positions of list elements in the cluster, so only the target as
    /// it was before or after the write tells which elements these are.
    ///
    /// - Parameters:
    ///   - live: the target; nil if it cannot be read.
    ///   - status: of the write's task.
    /// - Returns: nil if the patch has positions, and the target has changed in another way.
    init?(_ write: RequestedWrite, live: JSONValue?, status: AgentTaskStatus) throws {
        let operations = try JSONPatch(.array(write.patch.map(JSONValue.object))).operations
        let admitted: AdmittedTarget? = status.admission?.targets.first { $0.change == write.name }
        if let live, let admitted, ObjectWrite.progress(of: write, admitted: admitted, live: live) == .written,
            let after = ObjectWrite(from: live, to: live).before
        {
            let before: JSONValue = try JSONPatch(operations.reversed().compactMap(Self.inverse)).apply(to: after)
            let planned = status.plan?.changes.first { $0.name == write.name }?.differences ?? []
            self.init(before: Self.namingRemoved(in: before, at: "", by: planned), after: after)
        } else if let pending = try Self.pending(write, on: live), var before = pending.before {
            // The replicas do not count toward the target's digest, so they may already be the new ones.
            if write.patch.contains(where: { $0["path"] == "/spec/replicas" }) {
                before["spec"]?["replicas"] = Self.unknown
            }
            self.init(before: before, after: pending.after ?? before)
        } else {
            var (before, after): (JSONValue, JSONValue) = ([:], [:])
            for operation in write.patch {
                let path: [String] = try JSONPointer(parsing: operation["path"]?.stringValue ?? "").tokens
                guard write.target.kind == .configMap || !path.contains(where: { Int($0) != nil || $0 == "-" }) else {
                    return nil
                }
                before = Self.setting(operation["op"] == "add" ? nil : Self.unknown, at: path[...], in: before)
                after = Self.setting(operation["value"], at: path[...], in: after)
            }
            self.init(before: before, after: after)
        }
    }

    /// Nil unless the target is as it was when the write was requested.
    private static func pending(_ write: RequestedWrite, on live: JSONValue?) throws -> ObjectWrite? {
        do throws(ObjectWrite.Problem) {
            return try ObjectWrite(write, on: live)
        } catch {
            guard error.isOutdated else { throw error }
            return nil
        }
    }

    private static func inverse(_ operation: JSONPatch.Operation) -> JSONPatch.Operation? {
        switch operation {
        case .add(let path, _): .remove(path)
        case .remove(let path): .add(path, unknown)
        case .replace(let path, _): .replace(path, unknown)
        // No write with these is admitted.
        case .move, .copy, .test: nil
        }
    }

    /// Gives the removed elements of lists the names that the plan has for them, such as in `/spec/env/[name=A]/name`.
    private static func namingRemoved(in value: JSONValue, at path: String, by planned: [FieldDifference]) -> JSONValue
    {
        func step(_ name: String) -> String { JSONPointer([name]).description }
        if let members = value.objectValue {
            return .object(
                JSONObject(members.map { ($0.key, namingRemoved(in: $0.value, at: path + step($0.key), by: planned)) }))
        }
        guard let list = value.arrayValue else { return value }
        func place(_ name: String) -> String { path + step("[name=\(name)]") }
        var removed: [JSONValue] = planned.compactMap { field in
            guard field.to == nil, let name = field.from?.stringValue, field.path == place(name) + "/name" else {
                return nil
            }
            return ["name": .string(name)]
        }
        if removed.count != list.count(where: { $0 == unknown }) { removed = [] }
        return .array(
            list.enumerated().map { index, element in
                guard element != unknown else { return removed.popLast() ?? unknown }
                let inner: String = element["name"]?.stringValue.map(place) ?? "\(path)/\(index)"
                return namingRemoved(in: element, at: inner, by: planned)
            })
    }

    private static func setting(_ new: JSONValue?, at path: ArraySlice<String>, in value: JSONValue) -> JSONValue {
        guard let key = path.first else { return new ?? value }
        var object = value
        object[key] = path.count == 1 ? new : setting(new, at: path.dropFirst(), in: value[key] ?? [:])
        return object
    }
}
