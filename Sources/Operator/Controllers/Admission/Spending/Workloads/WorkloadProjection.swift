import Gate
import InterlockAPI
import JSON
import KubeCore

/// Reduces objects to the fields that costs depend on, before an informer stores them. A cluster can have tens of
/// thousands of pods, and most of a pod is its environment, its volumes and its status.
struct WorkloadProjection: Sendable {
    let watched: WatchedKind
    let kinds: WorkloadKinds

    /// Nil for an object that neither costs anything nor links a pod to its owner.
    func reduced(_ object: PackedJSON, of resource: ResourceKind) -> PackedJSON? {
        var kept: JSONValue = ["metadata": .object(metadata(of: object))]
        switch watched.role {
        case .nodes: return Self.node(object, metadata: kept)
        case .nodePools, .queues: kept["spec"] = object["spec"]?.value
        case .autoscalers: kept = whole(object, of: resource)
        case .pods: addDevices(of: object, to: &kept)
        case .workloads where mayCost(whole(object, of: resource)): kept = whole(object, of: resource)
        case .workloads, .owners:
            // A Deployment keeps up to ten ReplicaSets without pods.
            let isEmpty = object.integer(at: "spec", "replicas") == 0 && object.integer(at: "status", "replicas") == 0
            if isEmpty, resource.kind == "ReplicaSet" { return nil }
        }
        let isLink = kept["spec"] == nil && [.pods, .workloads, .owners].contains(watched.role)
        guard !isLink || kept[path: "metadata", "ownerReferences"] != nil || kept[path: "metadata", "labels"] != nil
        else { return nil }
        return PackedJSON(kept)
    }

    private func metadata(of object: PackedJSON) -> JSONObject {
        var kept = JSONObject()
        guard let metadata = object["metadata"] else { return kept }
        for key in ["name", "namespace", "uid", "resourceVersion"] { kept[key] = metadata[key]?.value }
        if let owner = metadata["ownerReferences"]?.elements?.first(where: { $0["controller"]?.value == true }) {
            var reference: JSONObject = ["controller": true]
            for key in ["apiVersion", "kind", "name"] { reference[key] = owner[key]?.value }
            kept["ownerReferences"] = [.object(reference)]
        }
        var labels = JSONObject()
        for key in watched.labels { labels[key] = metadata["labels"]?[key]?.value }
        if !labels.isEmpty { kept["labels"] = .object(labels) }
        return kept
    }

    /// The items of a list do not name their kind.
    private func whole(_ object: PackedJSON, of resource: ResourceKind) -> JSONValue {
        var whole = object.value
        whole["apiVersion"] = .string(resource.apiVersion)
        whole["kind"] = .string(resource.kind)
        whole["metadata"]?["annotations"]?["kubectl.kubernetes.io/last-applied-configuration"] = nil
        return whole
    }

    private func mayCost(_ object: JSONValue) -> Bool {
        guard object[path: "metadata", "deletionTimestamp"] == nil else { return false }
        let change = TargetChange(unchanged: object)
        return !kinds.references(of: change).isEmpty || kinds.shapes(of: change).after?.mayCost == true
    }

    /// Without its images, addresses and conditions.
    private static func node(_ node: PackedJSON, metadata: JSONValue) -> PackedJSON {
        var kept = metadata
        var annotations = JSONObject()
        for (key, value) in node["metadata"]?["annotations"]?.value.objectValue ?? [:]
        where key.hasPrefix("cluster.x-k8s.io/") {
            annotations[key] = value
        }
        kept["metadata"]?["annotations"] = .object(annotations)
        kept["metadata"]?["labels"] = node["metadata"]?["labels"]?.value
        kept["spec"] = node["spec"]?.value
        kept["status"] = ["capacity": node["status"]?["capacity"]?.value ?? [:]]
        return PackedJSON(kept)
    }

    // MARK: Pods

    /// Adds nothing for a pod without devices.
    private func addDevices(of pod: PackedJSON, to kept: inout JSONValue) {
        guard let spec = pod["spec"] else { return }
        var needed = JSONObject()
        for field in ["initContainers", "containers"] {
            needed[field] = spec[field]?.elements.map { .array($0.map(Self.resources)) }
        }
        for field in ["overhead", "resourceClaims"] { needed[field] = spec[field]?.value }
        let annotations = PodDevices.annotations(of: pod)
        guard !PodDevices(pod: .object(needed), annotations: annotations).isEmpty,
            !PodDevices.reservationNamespaces.contains(pod.string(at: "metadata", "namespace") ?? "")
        else { return }
        kept["metadata"]?["annotations"] = annotations
        for field in ["nodeSelector", "resources"] { needed[field] = spec[field]?.value }
        needed["affinity"] = spec["affinity"]?["nodeAffinity"].map { ["nodeAffinity": $0.value] }
        var status = JSONObject()
        if let node = spec.string(at: "nodeName"), !node.isEmpty {
            status["node"] = .string(node)
            status["from"] = Self.timeOfBinding(pod).map(JSONValue.string)
        } else {
            needed["tolerations"] = spec["tolerations"]?.value
            let isGated = spec["schedulingGates"]?.elements?.isEmpty == false
            status["queue"] = isGated ? pod["metadata"]?["labels"]?[Queues.label]?.value : nil
        }
        if ["Succeeded", "Failed"].contains(pod.string(at: "status", "phase")) {
            status["until"] = .string(Self.timeOfEnd(pod) ?? "")
        }
        kept["spec"] = .object(needed)
        kept["status"] = .object(status)
    }

    private static func resources(ofContainer container: PackedJSON) -> JSONValue {
        var kept = JSONObject()
        for field in ["resources", "restartPolicy"] { kept[field] = container[field]?.value }
        return .object(kept)
    }

    /// A pod that was created with the name of its node has no such condition at first.
    private static func timeOfBinding(_ pod: PackedJSON) -> String? {
        let scheduled = pod["status"]?["conditions"]?.elements?.first {
            $0.string(at: "type") == "PodScheduled" && $0.string(at: "status") == "True"
        }
        return scheduled?.string(at: "lastTransitionTime") ?? pod.string(at: "status", "startTime")
            ?? pod.string(at: "metadata", "creationTimestamp")
    }

    /// The end of its last container, or else the last change of a condition. These times are in UTC, so they sort as text.
    private static func timeOfEnd(_ pod: PackedJSON) -> String? {
        let containers = ["containerStatuses", "initContainerStatuses"].map { pod["status"]?[$0]?.elements ?? [] }
        return containers.joined().compactMap { $0.string(at: "state", "terminated", "finishedAt") }.max()
            ?? pod["status"]?["conditions"]?.elements?.compactMap { $0.string(at: "lastTransitionTime") }.max()
    }
}
