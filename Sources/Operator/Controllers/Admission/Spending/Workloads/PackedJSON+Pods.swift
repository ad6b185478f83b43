import Gate
import JSON

/// Reads the few fields of a Pod that its cost depends on. A cluster can have tens of thousands of pods, and decoding
/// their environments, volumes and statuses would take most of the controller's time.
extension PackedJSON {
    /// A Pod with only its devices and its selection of nodes, which the pods of one workload share; nil if it
    /// requests no device.
    var podTemplate: JSONValue? {
        guard let spec = self["spec"] else { return nil }
        var needed: JSONObject = resourcesOfPod
        needed["resourceClaims"] = spec["resourceClaims"]?.value
        let annotations = PodDevices.annotations(of: self)
        let namespace = string(at: "metadata", "namespace") ?? ""
        guard !PodDevices(pod: .object(needed), annotations: annotations).isEmpty,
            !PodDevices.reservationNamespaces.contains(namespace)
        else { return nil }
        for field in ["nodeSelector", "terminationGracePeriodSeconds"] {
            needed[field] = spec[field]?.value
        }
        needed["affinity"] = spec["affinity"]?["nodeAffinity"].map { ["nodeAffinity": $0.value] }
        let mayNeedNode: Bool = nodeOfPod == nil || string(at: "metadata", "deletionTimestamp") != nil
        for field in ["tolerations", "affinity", "topologySpreadConstraints"] where mayNeedNode {
            needed[field] = spec[field]?.value
        }
        // The namespace only matters for claims.
        let metadata: JSONValue = [
            "namespace": .string(needed["resourceClaims"] == nil ? "" : namespace), "annotations": annotations ?? [:],
        ]
        return ["apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": .object(needed)]
    }

    /// The same for a pod without devices, with only its requests.
    var requestsOfPod: JSONValue { ["spec": .object(resourcesOfPod)] }

    private var resourcesOfPod: JSONObject {
        var needed = JSONObject()
        for field in ["initContainers", "containers"] {
            needed[field] = self["spec"]?[field]?.elements.map { .array($0.map(\.resourcesOfContainer)) }
        }
        for field in ["overhead", "resources"] { needed[field] = self["spec"]?[field]?.value }
        return needed
    }

    /// The same with only its selection of nodes; nil if it selects none, so that an autoscaler launches a cheaper node for it.
    var selectionOfPod: JSONValue? {
        var needed = JSONObject()
        needed["nodeSelector"] = self["spec"]?["nodeSelector"]?.value
        needed["affinity"] = self["spec"]?["affinity"]?["nodeAffinity"].map { ["nodeAffinity": $0.value] }
        guard !needed.isEmpty else { return nil }
        needed["tolerations"] = self["spec"]?["tolerations"]?.value
        return ["spec": .object(needed)]
    }

    /// An autoscaler removes a node that has only daemons and static pods. A pod that reserves a GPU for others leaves with them.
    var keepsNode: Bool {
        let owners: [PackedJSON] = self["metadata"]?["ownerReferences"]?.elements ?? []
        return !owners.contains { ["DaemonSet", "Node"].contains($0.string(at: "kind")) }
            && !PodDevices.reservationNamespaces.contains(string(at: "metadata", "namespace") ?? "")
    }

    private var resourcesOfContainer: JSONValue {
        var kept = JSONObject()
        for field in ["resources", "restartPolicy"] { kept[field] = self[field]?.value }
        return .object(kept)
    }

    var nodeOfPod: String? { string(at: "spec", "nodeName").flatMap { $0.isEmpty ? nil : $0 } }

    /// The LocalQueue in which it waits for quota.
    var queueOfPod: String? {
        self["spec"]?["schedulingGates"]?.elements?.isEmpty == false
            ? string(at: "metadata", "labels", Queues.label) : nil
    }

    var isFinishedPod: Bool { ["Succeeded", "Failed"].contains(string(at: "status", "phase")) }

    /// A pod that was created with the name of its node has no such condition at first.
    var bindingTimeOfPod: String? {
        let scheduled = self["status"]?["conditions"]?.elements?.first {
            $0.string(at: "type") == "PodScheduled" && $0.string(at: "status") == "True"
        }
        return scheduled?.string(at: "lastTransitionTime") ?? string(at: "status", "startTime")
            ?? string(at: "metadata", "creationTimestamp")
    }

    /// Nil unless it waits for a node.
    var unschedulableTimeOfPod: String? {
        guard nodeOfPod == nil, !isFinishedPod else { return nil }
        return self["status"]?["conditions"]?.elements?.first { $0.string(at: "reason") == "Unschedulable" }?
            .string(at: "lastTransitionTime")
    }

    /// Nil unless it is terminating after an eviction or a preemption.
    var evictionTimeOfPod: String? {
        guard integer(at: "metadata", "deletionGracePeriodSeconds") != nil else { return nil }
        return self["status"]?["conditions"]?.elements?.first { $0.string(at: "type") == "DisruptionTarget" }?
            .string(at: "lastTransitionTime")
    }

    /// The end of its last container, or else the last change of a condition. These times are in UTC, so they sort as
    /// text.
    var endTimeOfPod: String? {
        let containers = ["containerStatuses", "initContainerStatuses"].map { self["status"]?[$0]?.elements ?? [] }
        let ends: [[String]] = containers.map { $0.compactMap { $0.string(at: "state", "terminated", "finishedAt") } }
        // On a lost node, only the init containers have ended.
        let isComplete: Bool = !ends[0].isEmpty && ends[0].count == containers[0].count
        let changes: [String]? =
            isComplete
            ? nil : self["status"]?["conditions"]?.elements?.compactMap { $0.string(at: "lastTransitionTime") }
        return (ends[0] + ends[1] + (changes ?? [])).max()
    }
}
