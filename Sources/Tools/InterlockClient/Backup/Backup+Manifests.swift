import Gate
import InterlockAPI
import JSON
import KubeCore

/// What a restore writes for one object. It claims nothing that the earlier cluster had not proven.
extension Backup.Item {
    /// Whether the spec needs an admission, which the status records.
    var isGuarded: Bool { kind == GPUNodePool.kind || kind == AgentConfig.kind }

    /// Whether the status is restored. The controller computes that of the other kinds again.
    var hasState: Bool { isGuarded || kind == AgentTask.kind || kind == SpendLedger.kind }

    var status: JSONValue { object["status"] ?? [:] }

    /// The admitted spec of a pool or agent, without its leases.
    var admittedSpec: JSONValue? { isGuarded ? status["base"] ?? status["admitted"] : nil }

    /// The spec of a pool or agent in one form, whichever defaults were written. An invalid one stays as it is, and so
    /// equals no valid one.
    func normalized(_ spec: JSONValue) -> JSONValue {
        switch kind {
        case GPUNodePool.kind: (try? GPUNodePoolSpec(json: spec).json) ?? spec
        case AgentConfig.kind: (try? AgentConfigSpec(json: spec).json) ?? spec
        default: spec
        }
    }

    /// The object to create, without approvals. A pool, agent or task does nothing until it has its status.
    ///
    /// - Parameter uids: the new UIDs by those in the backup.
    func manifest(uids: [String: String]) -> JSONValue {
        var annotations = metadata.annotations.filter { !Stamps.isAnswer($0.key) }
        if kind == AgentTask.kind || isGuarded { annotations[RestoreKey.restoredFrom] = metadata.uid }
        // The controller believes the author of every object that is created under the admission policies.
        if isGuarded { annotations[InterlockKey.changedGeneration] = "1" }
        if isGuarded, !isAuthorProven {
            // The names remain as co-editors, which only keeps these users from approving.
            let names = [InterlockKey.changedBy, InterlockKey.alsoChangedBy].compactMap { annotations[$0] }
            let editors = Set(names.flatMap { $0.split(separator: "\n") }).subtracting(["*"]).sorted()
            annotations[InterlockKey.alsoChangedBy] = editors.isEmpty ? nil : editors.joined(separator: "\n")
            (annotations[InterlockKey.changedBy], annotations[InterlockKey.changedByGroups]) = (nil, nil)
        }
        if kind == AgentTask.kind, !isAuthorProven {
            (annotations[InterlockKey.requestedBy], annotations[InterlockKey.requestedByGroups]) = (nil, nil)
        }
        var created = ObjectMeta(name: metadata.name, namespace: metadata.namespace)
        (created.labels, created.annotations) = (metadata.labels, annotations)
        created.finalizers = metadata.finalizers.filter { $0 == InterlockKey.capacityFinalizer }
        // Kubernetes deletes an object whose owner does not exist.
        created.ownerReferences = metadata.ownerReferences.compactMap { owner in
            guard let uid = uids[owner.uid] else { return nil }
            var owner = owner
            owner.uid = uid
            return owner
        }
        var manifest: JSONValue = [
            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind), "metadata": created.json,
        ]
        if kind != .namespace { manifest["spec"] = object["spec"] }
        // Its tasks would be requested in the name of the user who restores it.
        if kind == ScheduledTask.kind { manifest["spec"]?["suspend"] = true }
        return manifest
    }

    /// The whole status with the new UIDs, so that it also has the fields that this version does not know.
    func status(uids: [String: String]) -> JSONValue { Self.replacing(uids, in: status) }

    /// The status of a pool, agent or task to write to `live`. The controller adapts that of a task, as after any other
    /// restore.
    func status(for live: JSONValue, uids: [String: String]) throws -> JSONValue {
        var restored = status(uids: uids)
        let current = live["status"] ?? [:]
        // Until the controller has seen it, an admission in it must not pass for one of this object.
        restored["observedGeneration"] = 0
        guard isGuarded else { return restored }
        let isSettled: Bool = live["spec"].map(normalized) == admittedSpec.map(normalized)
        restored["admittedBy"]?["generation"] = isSettled ? live[path: "metadata", "generation"] : 0
        for field in ["plan", "verdict", "needs", "leaving", "canceledDrains", "idle", "deletionApproved"] {
            restored[field] = nil
        }
        // An approval of a drain is about the work that ran then.
        for field in ["drains", "drainedWork"] { restored["admittedBy"]?[field] = nil }
        var approvals = try ApprovalStatus(json: current["approvals"] ?? [:])
        approvals.used = Set(approvals.used + (try ApprovalStatus(json: status["approvals"] ?? [:])).used).sorted()
        restored["approvals"] = approvals.json
        // Without these, the pool takes its provider's object over as that of an earlier pool, which removes no node.
        for field in ["uid", "replicas", "waitingSince", "joined", "takeover"] { restored["provider"]?[field] = nil }
        if let provider = current["provider"] { restored["provider"] = provider }
        // With the pool's earlier UID, a lease does not depend on its task until the controller has seen that.
        if let leases = restored["overlays"]?.arrayValue {
            restored["overlays"] = .array(leases.map { $0.merging(patch: ["poolUID": .string(metadata.uid)]) })
        }
        return restored
    }

    /// Whether the earlier controller had proven the annotations that name the requester or the last editor.
    private var isAuthorProven: Bool {
        let annotations = metadata.annotations
        guard let user = annotations[isGuarded ? InterlockKey.changedBy : InterlockKey.requestedBy] else {
            return false
        }
        let groups = annotations[isGuarded ? InterlockKey.changedByGroups : InterlockKey.requestedByGroups]
        let digest = ApprovalProof.digest(
            user, groups: groups == "" ? nil : groups,
            others: isGuarded ? annotations[InterlockKey.alsoChangedBy] : nil,
            generation: isGuarded ? metadata.generation : nil)
        return status[path: "approvals", "proof", "requester"] == .string(digest)
    }

    /// Users' text can contain a UID, too, and must stay as it was admitted. A plan must continue to match its digest.
    private static let verbatimFields: Set<String> = ["admitted", "base", "spec", "earlier", "labels", "plan"]

    /// Replaces the references to other objects.
    private static func replacing(_ uids: [String: String], in value: JSONValue) -> JSONValue {
        if let items = value.arrayValue { return .array(items.map { replacing(uids, in: $0) }) }
        guard var members = value.objectValue else { return value }
        for (key, member) in members {
            if key == "uid" || key == "taskUID", let uid = member.stringValue, let new = uids[uid] {
                members[key] = .string(new)
            } else if !verbatimFields.contains(key) {
                members[key] = replacing(uids, in: member)
            }
        }
        return .object(members)
    }
}
