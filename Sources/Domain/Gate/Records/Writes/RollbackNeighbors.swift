import InterlockAPI
import JSON
import KubeCore

/// What the rollback of one object means for the pods and workloads of its namespace.
package enum RollbackNeighbors {
    /// The kinds whose objects can need one that the rollback would delete.
    package static let userKinds: [TargetKind] = WorkloadReading.kinds + [.cronJob, .job, .pod]

    /// Whether workloads refer to objects of this kind by name.
    package static func canBeUsed(_ kind: TargetKind) -> Bool {
        kind == .configMap || kind.rawValue == "ServiceAccount"
    }

    /// A pod or a Job follows its controller, if that is checked too. An operator's own kind is not.
    /// A serving pod counts by itself, because the rollout that would replace it can stall.
    private static func isIndependentAndActive(_ workload: JSONValue) -> Bool {
        let pod = PodView(workload)
        if pod.isServing, pod.spec["containers"] != nil { return true }
        let status: JSONValue? = workload["status"]
        let owner: TargetKind? = WorkloadState.controller(in: workload[path: "metadata", "ownerReferences"])?.kind
        let isOfDeployment: Bool = owner?.name == "ReplicaSet" && pod.label("pod-template-hash") != nil
        return !isOfDeployment && owner.map(userKinds.contains) != true && !pod.isFinished
            && !status.hasCondition("Complete") && !status.hasCondition("Failed")
    }

    /// A spec without its optional references, which pods can do without.
    private static func required(in value: JSONValue?) -> JSONValue {
        if let elements = value?.arrayValue { return .array(elements.map { required(in: $0) }) }
        guard let members = value?.objectValue else { return value ?? .null }
        return members["optional"] == true
            ? .null : .object(JSONObject(members.map { ($0.key, required(in: $0.value)) }))
    }

    /// The paths of the keys that the rollback would remove from a ConfigMap, and that a workload names.
    package static func keys(
        removedBy reversal: WriteReversal, from name: String, neededBy workload: JSONValue
    )
        -> [String]
    {
        func keys(in value: JSONValue?) -> [JSONValue] {
            if let elements = value?.arrayValue { return elements.flatMap { keys(in: $0) } }
            return mountedKeys(of: name, in: value)
                + (value?.objectValue ?? [:]).flatMap { field, member -> [JSONValue] in
                    guard ["configMap", "configMapKeyRef"].contains(field) else { return keys(in: member) }
                    let uses: [JSONValue] =
                        member["name"] == .string(name) ? member["items"]?.arrayValue ?? [member] : []
                    return uses.compactMap { $0["key"] }
                }
        }
        guard isIndependentAndActive(workload) else { return [] }
        let named: [JSONValue] = keys(in: required(in: workload["spec"]))
        return removedKeys(reversal).filter { named.contains(.string($0.key)) }.map { "/\($0.field)/\($0.key)" }
    }

    /// The keys that a PodSpec mounts with `subPath`.
    private static func mountedKeys(of name: String, in pod: JSONValue?) -> [JSONValue] {
        let volumes: [JSONValue?] = (pod?["volumes"]?.arrayValue ?? []).filter { EffectSearch.mentions(name, in: $0) }
            .map { $0["name"] }
        return PodView(["spec": pod ?? [:]]).containerSpecs.flatMap { $0["volumeMounts"]?.arrayValue ?? [] }
            .filter { volumes.contains($0["name"]) }.compactMap { $0["subPath"] }
    }

    package static func removesKeys(_ reversal: WriteReversal) -> Bool { !removedKeys(reversal).isEmpty }

    private static func removedKeys(_ reversal: WriteReversal) -> [(field: String, key: String)] {
        guard let after = reversal.after else { return [] }
        return ["data", "binaryData"].flatMap { field in
            (reversal.before?[field]?.objectValue?.keys ?? []).filter { after[field]?[$0] == nil }.map { (field, $0) }
        }
    }

    /// The ConfigMaps that the object would read again.
    package static func configMaps(restoredBy reversal: WriteReversal) -> [String] {
        let current: [String] = EffectSearch.configMaps(in: reversal.before?["spec"])
        return EffectSearch.configMaps(in: reversal.after?["spec"]).filter { !current.contains($0) }
    }

    /// The Secrets that the object would read again, or of which it would read other keys.
    package static func secrets(restoredBy reversal: WriteReversal) -> [String] {
        func references(in value: JSONValue?) -> [JSONValue] { EffectSearch.references(to: "secret", in: value) }
        let current: [JSONValue] = references(in: reversal.before?["spec"])
        return references(in: reversal.after?["spec"]).filter { !current.contains($0) }.compactMap {
            ($0["name"] ?? $0["secretName"])?.stringValue
        }
    }

    /// Whether a workload needs an object.
    package static func uses(_ write: RecordedWrite, _ workload: JSONValue) -> Bool {
        guard isIndependentAndActive(workload) else { return false }
        if write.kind == .configMap { return EffectSearch.mentions(write.name, in: required(in: workload["spec"])) }
        return [PodView(workload), PodView.template(in: workload["spec"])].contains {
            $0.spec["serviceAccountName"] == .string(write.name)
        }
    }

    /// Whether restoring the object leaves failing pods in place. A StatefulSet waits for its unready pod before it continues
    /// any rollout, and nothing restarts a pod for a ConfigMap, or under the strategy OnDelete.
    package static func leavesPods(_ reversal: WriteReversal, of kind: TargetKind) -> Bool {
        guard case .restore(let patch) = reversal.action else {
            return kind == .configMap && reversal.action == .delete
        }
        if kind == .configMap { return patch["data"] != nil || patch["binaryData"] != nil }
        return patch[path: "spec", "template"] != nil
            && (kind == .statefulSet || reversal.after?[path: "spec", "updateStrategy", "type"] == "OnDelete")
    }

    /// Whether a pod still has values that its object has lost since, as after the agent's own undo.
    ///
    /// - Parameter writtenAt: the time of the latest recorded write to those values. The removal of a key leaves no time in the object.
    package static func isBehind(_ pod: PodView, _ live: JSONValue, of kind: TargetKind, writtenAt: Timestamp) -> Bool {
        let metadata: JSONValue? = live["metadata"]
        switch kind {
        case .configMap:
            let writers: [JSONValue] = (metadata?["managedFields"]?.arrayValue ?? []).filter {
                $0[path: "fieldsV1", "f:data"] != nil || $0[path: "fieldsV1", "f:binaryData"] != nil
            }
            let times: [Timestamp] = writers.compactMap { PodView.time($0["time"]) } + [writtenAt.withoutFraction]
            return times.contains { $0 > pod.createdAt ?? $0 }
        case .statefulSet:
            return live[path: "status", "updateRevision"]?.stringValue.map { $0 != pod.revision } == true
        case .daemonSet:
            return live[path: "spec", "updateStrategy", "type"] == "OnDelete"
                && metadata?[path: "annotations", "deprecated.daemonset.template.generation"]?.stringValue
                    != pod.label("pod-template-generation")
        default: return false
        }
    }

    /// Whether a write can leave failing pods that nothing replaces, even when its values are gone.
    package static func mayLeavePods(_ write: RecordedWrite) -> Bool {
        [.configMap, .statefulSet, .daemonSet].contains(write.kind)
            && write.changes.contains { ["/data", "/binaryData", "/spec/template"].contains(where: $0.path.hasPrefix) }
    }

    /// Whether a pod is not ready, started with the values of the writes, and has a controller that will replace it.
    ///
    /// - Parameter writes: to one object, the latest first.
    package static func isStuck(_ pod: PodView, after writes: [RecordedWrite]) -> Bool {
        guard let first = writes.last, let workload = pod.workload, pod.isActive, !pod.hasReadyContainers,
            WorkloadReading.kinds.contains(where: { $0.name == workload.kind }),
            let created = pod.createdAt, created >= first.at.withoutFraction
        else { return false }
        return first.kind == .configMap
            ? EffectSearch.mentions(first.name, in: pod.spec)
            : workload.kind == first.kind.name && workload.name == first.name
    }
}
