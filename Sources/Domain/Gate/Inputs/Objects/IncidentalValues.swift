import InterlockAPI
import JSON

/// What differs between two attempts at one update, although its sender has not chosen it: the ports and addresses that the API
/// server allocates, the order in which a merge leaves a list, and what a reloader has written into the pod template.
///
/// The functions take content as `WrittenContent` has it.
enum IncidentalValues {
    /// The lists of a pod or a Service whose order has no effect.
    private static let unordered: Set<String> = ["env", "volumes", "volumeMounts", "ports", "imagePullSecrets"]

    /// In any other kind, a list with one of those names can have an order that matters, such as a priority.
    static func occur(in kind: TargetKind) -> Bool { kind == .service || ["apps", "batch"].contains(kind.group) }

    /// An updated Service with 0 for each node port that the update allocates, which is how a manifest asks for one.
    ///
    /// - Parameter managedFields: of the result. No field manager has the values that the API server has allocated.
    static func withoutAllocations(_ after: JSONValue, since before: JSONValue, managedFields: JSONValue?) -> JSONValue
    {
        // A client can clear them, and could then pass off a port of its choice as an allocated one.
        guard let managers = managedFields?.arrayValue, !managers.isEmpty else { return after }
        func isChosen(_ path: String...) -> Bool {
            managers.contains { entry in
                (["fieldsV1", "f:spec"] + path).reduce(entry as JSONValue?) { $0?[$1] } != nil
            }
        }
        let taken: Set<JSONValue> = Set((before[path: "spec", "ports"]?.arrayValue ?? []).compactMap { $0["nodePort"] })
        var content: JSONValue = after
        content["spec"]?["ports"] = after[path: "spec", "ports"]?.arrayValue.map { ports in
            .array(
                ports.map { port in
                    let key: JSONValue = ["port": port["port"] ?? 0, "protocol": port["protocol"] ?? "TCP"]
                    guard let number = port["nodePort"], !taken.contains(number),
                        !isChosen("f:ports", "k:\(key.text())", "f:nodePort")
                    else { return port }
                    return port.merging(patch: ["nodePort": 0])
                })
        }
        for field in ["healthCheckNodePort", "clusterIP", "clusterIPs"]
        where before[path: "spec", field] == nil && !isChosen("f:\(field)")
            && after[path: "spec", "clusterIP"] != "None"
        {
            content["spec"]?[field] = nil
        }
        return content
    }

    /// The result of an update with the elements of its lists in their earlier order, and the new ones last.
    ///
    /// A template whose lists have only changed their order stays as it is, because that replaces its pods.
    static func inOrder(_ after: JSONValue, of before: JSONValue) -> JSONValue {
        var content: JSONValue = after
        for (field, value) in after["spec"]?.objectValue ?? [:] {
            let earlier: JSONValue? = before[path: "spec", field]
            let arranged: JSONValue = mappingLists(in: value, named: field, beside: earlier) { list, earlier in
                let places: [String: Int] = Dictionary(earlier.enumerated().map { (identity(of: $1), $0) }) { $1 }
                let sorted: [JSONValue] = list.sorted {
                    places[identity(of: $0)] ?? .max < places[identity(of: $1)] ?? .max
                }
                return fixed(in: sorted) == fixed(in: list) ? sorted : list
            }
            if arranged != earlier { content["spec"]?[field] = arranged }
        }
        return content
    }

    /// The same for all results of one update.
    static func comparable(_ content: JSONValue, of kind: TargetKind) -> JSONValue {
        guard occur(in: kind), var spec = content["spec"] else { return content }
        spec["template"] = spec["template"].map(withoutReloads)
        spec = mappingLists(in: spec, named: "spec", beside: nil) { list, _ in
            let first: [JSONValue] = fixed(in: list)
            return (first + list.filter { !first.contains($0) }.sorted { identity(of: $0) < identity(of: $1) }).map {
                $0["nodePort"] == nil ? $0 : $0.merging(patch: ["nodePort": 0])
            }
        }
        spec["healthCheckNodePort"] = nil
        if spec["clusterIP"] != "None" { (spec["clusterIP"], spec["clusterIPs"]) = (nil, nil) }
        var content: JSONValue = content
        content["spec"] = spec
        return content
    }

    /// Whether a field of the spec changes in nothing else. Such a change is deliberate, and can replace pods or break clients.
    static func areOnlyChange(from before: JSONValue, to after: JSONValue, of kind: TargetKind) -> Bool {
        let (old, new): (JSONValue, JSONValue) = (comparable(before, of: kind), comparable(after, of: kind))
        return (after["spec"]?.objectValue ?? [:]).contains { field, value in
            before[path: "spec", field].map { $0 != value } == true
                && old[path: "spec", field] == new[path: "spec", field]
        }
    }

    /// Reloader and Wave restart pods by writing a digest of their configuration into an annotation or a variable.
    static func withoutReloads(_ template: JSONValue) -> JSONValue {
        var template: JSONValue = template
        for key in ["reloader.stakater.com/last-reloaded-from", "wave.pusher.com/config-hash"] {
            template["metadata"]?["annotations"]?[key] = nil
        }
        if template[path: "metadata", "annotations"] == [:] { template["metadata"]?["annotations"] = nil }
        func isDigest(_ variable: JSONValue) -> Bool {
            let name: String = variable["name"]?.stringValue ?? ""
            return name.hasPrefix("STAKATER_") && (name.hasSuffix("_SECRET") || name.hasSuffix("_CONFIGMAP"))
                && variable["valueFrom"] == nil && variable["value"]?.stringValue?.contains("$(") != true
        }
        let containers: [JSONValue]? = template[path: "spec", "containers"]?.arrayValue?.map { container in
            let variables: [JSONValue] = container["env"]?.arrayValue?.filter { !isDigest($0) } ?? []
            var container: JSONValue = container
            container["env"] = variables.isEmpty ? nil : .array(variables)
            return container
        }
        template["spec"]?["containers"] = containers.map(JSONValue.array)
        return template
    }

    private static func identity(of element: JSONValue) -> String {
        let value: JSONValue? = element["mountPath"] ?? element["containerPort"] ?? element["port"] ?? element["name"]
        return "\(value?.text() ?? "") \(element["protocol"]?.stringValue ?? "")"
    }

    /// The elements whose order matters: variables that refer to each other with `$(NAME)`, and those that override each other.
    private static func fixed(in list: [JSONValue]) -> [JSONValue] {
        let references: [String] = list.compactMap { $0["value"]?.stringValue }.filter { $0.contains("$(") }
        let counts: [String: Int] = Dictionary(list.map { (identity(of: $0), 1) }, uniquingKeysWith: +)
        return list.filter { element in
            let reference: String = "$(\(element["name"]?.stringValue ?? ""))"
            return counts[identity(of: element)] != 1 || element["value"]?.stringValue?.contains("$(") == true
                || references.contains { $0.contains(reference) }
        }
    }

    /// - Parameter transform: gets each unordered list, and the one at the same place in `earlier`.
    private static func mappingLists(
        in value: JSONValue, named name: String, beside earlier: JSONValue?,
        _ transform: (_ list: [JSONValue], _ earlier: [JSONValue]) -> [JSONValue]
    ) -> JSONValue {
        if var members = value.objectValue {
            for (key, member) in members {
                members[key] = mappingLists(in: member, named: key, beside: earlier?[key], transform)
            }
            return .object(members)
        }
        guard let list = value.arrayValue else { return value }
        let others: [JSONValue] = earlier?.arrayValue ?? []
        // Comparing the elements of a list with each other takes quadratic time.
        guard list.count <= 500 else { return value }
        if unordered.contains(name) { return .array(transform(list, others)) }
        guard ["containers", "initContainers"].contains(name) else { return value }
        return .array(
            list.map { container in
                mappingLists(
                    in: container, named: "", beside: others.first { $0["name"] == container["name"] }, transform)
            })
    }
}
