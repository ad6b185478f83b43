import JSON

/// What the three-way patch of Helm 3 or `kubectl apply` makes of a workload or a Service, before the API server adds its defaults.
///
/// A server-side dry run cannot show that. It keeps the old fields beside the new ones, and puts lists in another order.
package enum ClientSideMerge {
    /// The lists that Kubernetes merges, and the fields that identify their elements. It replaces all other lists.
    static let mergeKeys: [String: [String]] = [
        "containers": ["name"], "initContainers": ["name"], "env": ["name"], "volumes": ["name"],
        "imagePullSecrets": ["name"], "resourceClaims": ["name"], "schedulingGates": ["name"],
        "volumeMounts": ["mountPath"], "volumeDevices": ["devicePath"], "ports": ["containerPort", "port"],
        "hostAliases": ["ip"], "topologySpreadConstraints": ["topologyKey"], "ownerReferences": ["uid"],
    ]

    /// A patch cannot add a second element with the same key, such as UDP on the number of a TCP port. It loses one of them.
    package struct DuplicateKey: Error {
        package let list: String
    }

    /// The object for a dry run of its replacement; nil for other kinds, and if a changed list has duplicates already.
    package static func result(of manifest: JSONValue, after earlier: JSONValue, on live: JSONValue) throws
        -> JSONValue?
    {
        guard
            ["apps/v1", "batch/v1"].contains(live["apiVersion"])
                || (live["apiVersion"] == "v1" && live["kind"] == "Service")
        else { return nil }
        let merged: JSONValue? = try merge(
            manifest.withAnnotations, after: earlier.withoutIdentity, into: live, named: "")
        // Without a version, a new status cannot make the dry run fail.
        return merged?.merging(patch: ["metadata": ["resourceVersion": .null]])
    }

    static func key(of element: JSONValue, in list: String) -> JSONValue? {
        mergeKeys[list]?.lazy.compactMap { element[$0] }.first
    }

    private static func merge(_ new: JSONValue, after old: JSONValue?, into live: JSONValue?, named name: String)
        throws -> JSONValue?
    {
        if mergeKeys[name] != nil, let elements = new.arrayValue, let present = live?.arrayValue {
            return try merge(elements, after: old?.arrayValue ?? [], into: present, named: name).map(JSONValue.array)
        }
        guard let fields = new.objectValue, var members = live?.objectValue else { return new }
        // A strategy and a volume keep only the fields that the manifest names.
        let keepsOthers: Bool = !["strategy", "volumes"].contains(name) || fields.isEmpty
        members.removeAll { fields[$0.key] == nil && (!keepsOthers || old?[$0.key] != nil) }
        for (key, value) in fields {
            guard let merged = try merge(value, after: old?[key], into: members[key], named: key) else { return nil }
            members[key] = merged.isNull ? nil : merged
        }
        return .object(members)
    }

    private static func merge(_ new: [JSONValue], after old: [JSONValue], into live: [JSONValue], named name: String)
        throws -> [JSONValue]?
    {
        func key(_ element: JSONValue) -> JSONValue? { Self.key(of: element, in: name) }
        func byKey(_ list: [JSONValue]) -> [JSONValue?: JSONValue] { Dictionary(list.map { (key($0), $0) }) { $1 } }
        let (named, earlier, present) = (byKey(new), byKey(old), byKey(live))
        guard present.count == live.count else { return new == old ? live : nil }
        guard named.count == new.count else { throw DuplicateKey(list: name) }
        let kept: [JSONValue] = live.filter { named[key($0)] != nil || earlier[key($0)] == nil }
        // The API server edits the list in place, so new elements count as present in the places that deletions have freed.
        let order: [JSONValue?] = (kept + new.filter { present[key($0)] == nil }).prefix(live.count).map(key)
        let places: [JSONValue?: Int] = Dictionary(order.enumerated().map { ($1, $0) }) { $1 }
        var others: ArraySlice<JSONValue> = kept.filter { named[key($0)] == nil }[...]
        var result: [JSONValue] = []
        for element in new {
            while let other = others.first, let place = places[key(element)], places[key(other)] ?? .max < place {
                result.append(others.removeFirst())
            }
            guard
                let merged = try merge(element, after: earlier[key(element)], into: present[key(element)], named: name)
            else { return nil }
            result.append(merged)
        }
        return result + others
    }
}
