import InterlockAPI
import JSON
import KubeCore

/// The spec of a Job as Interlock runs it.
public enum JobTemplate {
    /// How long a Job may run if neither its spec nor the change says so.
    static let duration = Int64(3_600)

    /// Fills in what the change leaves open, so that the plan shows it.
    ///
    /// Kubernetes may start a pod twice, whatever the spec says. With these values it does so only after a failure of the
    /// node or the control plane.
    ///
    /// - Parameter pool: the pool that runs the Job, with its admitted spec; nil if the spec selects the nodes.
    public static func prepared(_ spec: JSONObject, on pool: (key: ObjectKey, admitted: GPUNodePoolSpec)?) -> JSONObject
    {
        var spec = spec
        func fill(_ object: inout JSONObject, _ key: String, _ value: JSONValue) {
            if object[key] == nil { object[key] = value }
        }
        fill(&spec, "backoffLimit", 0)
        fill(&spec, "activeDeadlineSeconds", .integer(duration))
        // The result has to be read before the Job is deleted.
        if let seconds = spec["ttlSecondsAfterFinished"]?.integerValue {
            let shortestTTLSeconds: Int64 = 3_600
            spec["ttlSecondsAfterFinished"] = .integer(max(seconds, shortestTTLSeconds))
        }
        var template = spec["template"]?.objectValue ?? [:]
        var pod = template["spec"]?.objectValue ?? [:]
        fill(&pod, "restartPolicy", "Never")
        for field in ["containers", "initContainers"] {
            guard let containers = pod[field]?.arrayValue else { continue }
            pod[field] = .array(
                containers.map { container in
                    guard var container = container.objectValue else { return container }
                    // The pod's status then has the last lines of a container that failed.
                    fill(&container, "terminationMessagePolicy", "FallbackToLogsOnError")
                    return .object(container)
                })
        }
        if let pool { place(&pod, on: pool) }
        template["spec"] = .object(pod)
        spec["template"] = .object(template)
        return spec
    }

    /// Interlock or Karpenter labels the nodes of NodePools. For other providers, the Job's author must select the
    /// nodes.
    private static func place(_ pod: inout JSONObject, on pool: (key: ObjectKey, admitted: GPUNodePoolSpec)) {
        var labels = pool.admitted.provider.nodePool.map { [(ReferenceLabel.nodePool, $0.name)] } ?? []
        if pool.admitted.provider.karpenter != nil {
            labels = [(PoolKey.name, pool.key.name), (PoolKey.namespace, pool.key.namespace)]
        }
        if !labels.isEmpty {
            var selector = pod["nodeSelector"]?.objectValue ?? [:]
            // An existing selector for a different pool is kept, so that the gate denies the Job.
            for (label, value) in labels where selector[label] == nil { selector[label] = .string(value) }
            pod["nodeSelector"] = .object(selector)
        }
        var taints = pool.admitted.taints.map { (key: $0.key, effect: $0.effect.rawValue) }
        if pool.admitted.isReference {
            // The taints are defined in the referenced object and are unknown here. By convention, the taint key is the
            // accelerator's resource name.
            let asked = PodDevices(pod: .object(pod)).accelerators(claims: [:], prices: .none, gpuClass: nil).units.keys
            taints += AcceleratorResources.taintKeys.filter { key in
                asked.contains(key) && !taints.contains { $0.key == key }
            }
            .map { (key: $0, effect: "NoSchedule") }
        }
        let tolerated: [JSONValue] = taints.map { taint in
            ["key": .string(taint.key), "operator": "Exists", "effect": .string(taint.effect)]
        }
        if !tolerated.isEmpty { pod["tolerations"] = .array((pod["tolerations"]?.arrayValue ?? []) + tolerated) }
    }

    /// The spec with an id in the environment of every container. For steps of tasks, it is a key for work that must happen
    /// once.
    public static func identified(_ spec: JSONObject, by id: String, variable: String = idVariable) -> JSONObject {
        var spec = spec
        var template = spec["template"]?.objectValue ?? [:]
        var pod = template["spec"]?.objectValue ?? [:]
        for field in ["containers", "initContainers"] {
            guard let containers = pod[field]?.arrayValue else { continue }
            pod[field] = .array(
                containers.map { container in
                    guard var container = container.objectValue else { return container }
                    let others = (container["env"]?.arrayValue ?? []).filter { $0["name"]?.stringValue != variable }
                    container["env"] = .array(others + [["name": .string(variable), "value": .string(id)]])
                    return .object(container)
                })
        }
        template["spec"] = .object(pod)
        spec["template"] = .object(template)
        return spec
    }

    /// The spec of a Job as the API server stores it, without what differs in each Job: its id, and the labels that the server
    /// gives its pods.
    public static func judged(_ stored: JSONValue) -> JSONValue {
        var spec = stored
        if spec["manualSelector"] != true {
            spec["selector"] = nil
            var labels = spec[path: "template", "metadata", "labels"]?.objectValue ?? [:]
            for name in ["controller-uid", "job-name"] {
                labels[name] = nil
                labels["batch.kubernetes.io/" + name] = nil
            }
            spec["template"]?["metadata"]?["labels"] = labels.isEmpty ? nil : .object(labels)
            spec["template"]?["metadata"]?["creationTimestamp"] = nil
            if spec[path: "template", "metadata"] == [:] { spec["template"]?["metadata"] = nil }
        }
        for field in ["containers", "initContainers"] {
            guard let containers = spec[path: "template", "spec", field]?.arrayValue else { continue }
            spec["template"]?["spec"]?[field] = .array(
                containers.map { container in
                    var container = container
                    let others = (container["env"]?.arrayValue ?? []).filter { $0["name"]?.stringValue != idVariable }
                    container["env"] = others.isEmpty ? nil : .array(others)
                    return container
                })
        }
        return spec
    }

    public static let idVariable = "INTERLOCK_STEP_ID"
}
