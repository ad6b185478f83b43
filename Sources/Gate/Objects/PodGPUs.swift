import JSON

/// The GPUs of one pod; nil where resource claims have them, whose number is not known.
///
/// - Parameter template: a PodTemplateSpec.
public func gpusPerPod(ofTemplate template: JSONValue) -> Int? {
    guard let pod = template["spec"], let running = pod["containers"]?.arrayValue else { return 0 }
    if pod["resourceClaims"]?.arrayValue?.isEmpty == false { return nil }
    var sidecars = 0
    var starting = 0
    // A sidecar keeps its GPUs beside all containers that start after it.
    for container in pod["initContainers"]?.arrayValue ?? [] {
        if container["restartPolicy"] == "Always" {
            sidecars += gpus(of: container)
        } else {
            starting = max(starting, sidecars + gpus(of: container))
        }
    }
    return max(starting, running.reduce(sidecars) { $0 + gpus(of: $1) })
}

private func gpus(of container: JSONValue) -> Int {
    let resources = container["resources"]
    let names = Set((resources?["limits"]?.objectValue?.keys ?? []) + (resources?["requests"]?.objectValue?.keys ?? []))
    return names.filter(isGPU).reduce(0) { sum, name in
        let amounts = ["limits", "requests"].compactMap { resources?[$0]?[name] }
        // An amount such as 1k is no usual number of GPUs, and counts as too many.
        let count = amounts.map { $0.integerValue.map { Int($0) } ?? $0.stringValue.flatMap(Int.init) ?? 1 << 20 }.max()
        return sum + min(max(count ?? 0, 0), 1 << 20)
    }
}

/// `nvidia.com/gpu`, `nvidia.com/mig-1g.10gb`, `amd.com/gpu`, `gpu.intel.com/i915`.
private func isGPU(_ resource: String) -> Bool {
    resource.contains("/") && (resource.contains("gpu") || resource.hasPrefix("nvidia.com/"))
}
