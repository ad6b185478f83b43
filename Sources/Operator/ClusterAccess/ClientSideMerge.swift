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

    /// A patch cannot tell elements with the same key apart, such as UDP and TCP on one port. It changes the first, or removes all.
    package struct DuplicateKey: Error {
        package let list: String
    }

    /// The object for a dry run of its replacement; nil for other kinds.
    package static func result(of manifest: JSONValue, after earlier: JSONValue, on live: JSONValue) throws
        -> JSONValue?
    {
        guard
            ["apps/v1", "batch/v1"].contains(live["apiVersion"])
                || (live["apiVersion"] == "v1" && live["kind"] == "Service")
        else { return nil }
        let merged: JSONValue = try merge(
            manifest.withAnnotations, after: earlier.withoutIdentity, into: live, named: "")
        // Without a version, a new status cannot make the dry run fail.
        return merged.merging(patch: ["metadata": ["resourceVersion": .null]])
    }

    static func key(of element: JSONValue, in list: String) -> JSONValue? {
        mergeKeys[list]?.lazy.compactMap { element[$0] }.first
    }

    private static func merge(_ new: JSONValue, after old: JSONValue?, into live: JSONValue?, named name: String)
        throws -> JSONValue
    {
        if mergeKeys[name] != nil, let elements = new.arrayValue, let present = live?.arrayValue {
            return .array(try merge(elements, after: old?.arrayValue ?? [], into: present, named: name))
        }
        guard let fields = new.objectValue, var members = live?.objectValue else { return new }
        // A strategy and a volume keep only the fields that the manifest names.
        let keepsOthers: Bool = !["strategy", "volumes"].contains(name) || fields.isEmpty
        members.removeAll { fields[$0.key] == nil && (!keepsOthers || old?[$0.key] != nil) }
        for (key, value) in fields {
            let merged: JSONValue = try merge(value, after: old?[key], into: members[key], named: key)
            members[key] = merged.isNull ? nil : merged
        }
        return .object(members)
    }

    /// Elements that share a key stay as they are, and move to the place of the first.
    private static func merge(_ new: [JSONValue], after old: [JSONValue], into live: [JSONValue], named name: String)
        throws -> [JSONValue]
    {
        func key(_ element: JSONValue) -> JSONValue? { Self.key(of: element, in: name) }
        func distinct(_ list: [JSONValue]) -> [JSONValue] {
            var seen: Set<JSONValue?> = []
            return list.filter { seen.insert(key($0)).inserted }
        }
        let groups: [[JSONValue?: [JSONValue]]] = [new, old, live].map { Dictionary(grouping: $0, by: key) }
        let (named, earlier, present) = (groups[0], groups[1], groups[2])
        let shared: Set<JSONValue?> = Set(groups.flatMap { $0.filter { $0.value.count > 1 }.keys })
        if !shared.isEmpty, new == old { return live }
        for key in shared {
            guard let wanted = named[key] else { continue }
            guard wanted == earlier[key], wanted.count == present[key]?.count else { throw DuplicateKey(list: name) }
        }
        return try merge(distinct: distinct(new), after: distinct(old), into: distinct(live), named: name).flatMap {
            shared.contains(key($0)) ? present[key($0)] ?? [] : [$0]
        }
    }

    private static func merge(
        distinct new: [JSONValue], after old: [JSONValue], into live: [JSONValue], named name: String
    ) throws -> [JSONValue] {
        func key(_ element: JSONValue) -> JSONValue? { Self.key(of: element, in: name) }
        func byKey(_ list: [JSONValue]) -> [JSONValue?: JSONValue] { Dictionary(list.map { (key($0), $0) }) { $1 } }
        let (named, earlier, present) = (byKey(new), byKey(old), byKey(live))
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
            result.append(try merge(element, after: earlier[key(element)], into: present[key(element)], named: name))
        }
        return result + others
    }
}
