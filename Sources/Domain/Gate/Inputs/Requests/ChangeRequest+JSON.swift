import InterlockAPI
import JSON
import KubeCore

/// A request as a journal keeps it, so that other policies can judge it later.
///
/// Without what only a Terraform plan has.
extension ChangeRequest {
    public var json: JSONValue {
        var members: JSONObject = ["uid": .string(uid), "namespace": .string(namespace)]
        members["namespaceLabels"] = namespaceLabels?.json
        members["requester"] = requester?.json
        members["requesterGroups"] = requesterGroups?.json
        if isRequesterUnknowable { members["isRequesterUnknowable"] = true }
        if isApprovedRollback { members["isApprovedRollback"] = true }
        if hasAcceptedSurge { members["hasAcceptedSurge"] = true }
        if isClusterScoped { members["isClusterScoped"] = true }
        if !coEditors.isEmpty { members["coEditors"] = coEditors.json }
        members["agent"] = agent?.json
        members["changes"] = .array(changes.map(\.json))
        members["task"] = task
        members["source"] = source?.json
        members["bounds"] = bounds?.json
        members["lease"] = lease?.json
        if !unavailable.isEmpty { members["unavailable"] = unavailable.json }
        return .object(members)
    }

    public init(json: JSONValue) throws(DecodingFailure) {
        let members = json.objectValue ?? [:]
        var changes: [TargetChange] = []
        for change in members["changes"]?.arrayValue ?? [] { changes.append(try TargetChange(json: change)) }
        self.init(
            uid: try members.decode("uid"), namespace: try members.decode("namespace"),
            namespaceLabels: try members.decodeIfPresent("namespaceLabels"),
            requester: try members.decodeIfPresent("requester"),
            requesterGroups: try members.decodeIfPresent("requesterGroups"), changes: changes, task: members["task"],
            bounds: try members.decodeIfPresent("bounds"), lease: try members.decodeIfPresent("lease"),
            unavailable: try members.decode("unavailable", default: []))
        isRequesterUnknowable = try members.decode("isRequesterUnknowable", default: false)
        isApprovedRollback = try members.decode("isApprovedRollback", default: false)
        hasAcceptedSurge = try members.decode("hasAcceptedSurge", default: false)
        isClusterScoped = try members.decode("isClusterScoped", default: false)
        source = try members.decodeIfPresent("source")
        coEditors = try members.decode("coEditors", default: [])
        if let agent = members["agent"] { self.agent = try RequestingAgent(json: agent) }
    }
}

extension RequestingAgent {
    fileprivate var json: JSONValue {
        var members: JSONObject = [
            "name": .string(name), "riskClass": riskClass.json, "isEnabled": .bool(isEnabled), "owners": owners.json,
        ]
        members["users"] = users?.json
        members["labels"] = labels?.json
        members["spec"] = spec
        return .object(members)
    }

    fileprivate init(json: JSONValue) throws(DecodingFailure) {
        let members = json.objectValue ?? [:]
        self.init(
            name: try members.decode("name"), riskClass: try members.decode("riskClass"),
            isEnabled: try members.decode("isEnabled"), users: try members.decodeIfPresent("users"),
            owners: try members.decode("owners", default: []), labels: try members.decodeIfPresent("labels"),
            spec: members["spec"])
    }
}

extension TargetChange {
    fileprivate var json: JSONValue {
        var members: JSONObject = [
            "name": .string(name), "kind": kind.json, "target": .string(target), "labels": labels.json,
            "operation": operation.json,
        ]
        members["targetUID"] = targetUID?.json
        members["before"] = before
        members["after"] = after
        if !scaling.isEmpty { members["scaling"] = scaling.json }
        if !unapproved.isEmpty { members["unapproved"] = unapproved.json }
        members["through"] = through?.json
        members["nodes"] = nodes?.json
        members["evictions"] = evictions?.json
        members["apiVersion"] = apiVersion?.json
        members["pool"] = pool?.json
        let owners = owners
        if !owners.isEmpty { members["owners"] = owners.json }
        if !claims.isEmpty {
            members["claims"] = .object(JSONObject(claims.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }))
        }
        members["mostReplicas"] = mostReplicas?.json
        // Annotations, statuses and referenced objects can contain secrets, and stay out.
        members["owner"] = state.owner?.json
        members["minReplicasBefore"] = state.minReplicasBefore?.json
        members["minReplicasAfter"] = state.minReplicasAfter?.json
        members["leasedSince"] = leasedSince?.json
        members["isUndo"] = state.isUndo ? true : nil
        members["verb"] = direct?.verb.json
        members["otherFields"] =
            direct?.otherFields.map { field in
                field.path.hasPrefix("/metadata/labels/")
                    ? field : FieldDifference(path: field.path, from: nil, to: nil)
            }.json
        return .object(members)
    }

    fileprivate init(json: JSONValue) throws(DecodingFailure) {
        let members = json.objectValue ?? [:]
        self.init(
            name: try members.decode("name"), kind: try members.decode("kind"), target: try members.decode("target"),
            targetUID: try members.decodeIfPresent("targetUID"), labels: try members.decode("labels", default: [:]),
            operation: try members.decode("operation"), before: members["before"], after: members["after"],
            scaling: try members.decode("scaling", default: []), nodes: try members.decodeIfPresent("nodes"))
        apiVersion = try members.decodeIfPresent("apiVersion")
        unapproved = try members.decode("unapproved", default: [])
        evictions = try members.decodeIfPresent("evictions")
        knownOwners = try members.decode("owners", default: [])
        through = try members.decodeIfPresent("through")
        pool = try members.decodeIfPresent("pool")
        for (title, requests) in members["claims"]?.objectValue ?? [:] { claims[title] = requests }
        mostReplicas = try members.decodeIfPresent("mostReplicas")
        state.owner = try members.decodeIfPresent("owner")
        state.minReplicasBefore = try members.decodeIfPresent("minReplicasBefore")
        state.minReplicasAfter = try members.decodeIfPresent("minReplicasAfter")
        leasedSince = try members.decodeIfPresent("leasedSince")
        state.isUndo = try members.decode("isUndo", default: false)
        if let verb: WriteVerb = try members.decodeIfPresent("verb") {
            direct = DirectChange(verb: verb, otherFields: try members.decode("otherFields", default: []))
        }
    }
}
