import InterlockAPI
import JSON
import KubeCore

/// A pod in the answer to a query.
struct NeighborPod {
    let object: JSONValue

    var uid: String? { object[path: "metadata", "uid"]?.stringValue }
    var labels: [String: String] { object[path: "metadata", "labels"].texts }
    var state: PodState { PodState(object["status"]) }
    /// A pod that is being deleted no longer serves, whatever its conditions say.
    var isServing: Bool { state.isReady && object[path: "metadata", "deletionTimestamp"] == nil }

    /// The name of its workload where that is plain from its owner, or else its own.
    var title: String {
        let name: String = object[path: "metadata", "name"]?.stringValue ?? ""
        guard let owner = WorkloadState.controller(in: object[path: "metadata", "ownerReferences"]) else {
            return "pod \(name)"
        }
        guard owner.kind.name == "ReplicaSet", let hash = labels["pod-template-hash"], owner.name.hasSuffix("-\(hash)")
        else { return "\(owner.kind.name) \(owner.name)" }
        return "Deployment \(owner.name.dropLast(hash.count + 1))"
    }
}

/// What the status of a pod says.
struct PodState {
    let isReady: Bool
    let isFinished: Bool
    /// Whether no container has run yet, not even an init container.
    let isUnstarted: Bool

    init(_ status: JSONValue?) {
        isReady = status.hasCondition("Ready")
        isFinished = ["Succeeded", "Failed"].contains(status?["phase"])
        let containers = ["initContainerStatuses", "containerStatuses"].flatMap { status?[$0]?.arrayValue ?? [] }
        isUnstarted =
            status?["phase"] == "Pending"
            && containers.allSatisfy {
                $0[path: "state", "waiting"] != nil && $0["restartCount"]?.integerValue ?? 0 == 0
            }
    }

    var isWorking: Bool { !isFinished && !isUnstarted }
}

extension JSONValue? {
    /// The members of an object that are texts.
    var texts: [String: String] {
        var texts: [String: String] = [:]
        for (key, value) in self?.objectValue ?? [:] { texts[key] = value.stringValue }
        return texts
    }

    /// For a status.
    func hasCondition(_ type: JSONValue) -> Bool {
        self?["conditions"]?.arrayValue?.contains { $0["type"] == type && $0["status"] == "True" } == true
    }

    /// For a label selector. One that cannot be read is taken to select.
    func selects(_ labels: [String: String]) -> Bool {
        guard let self, !self.isNull else { return false }
        do { return try LabelSelector(json: self).matches(labels) } catch { return true }
    }
}
