import Gate
import InterlockAPI
import JSON
import Machines

/// Looks for a request for GPUs in an object whose format Interlock does not know.
struct GPURequestSearch {
    let prices: PriceTable

    /// The field of the first request, such as `spec.workers[0].resources.limits.nvidia.com/gpu`; nil if there is none.
    func field(in object: JSONValue) -> String? {
        var content = object
        content["status"] = nil
        return field(in: content, at: "", isResources: false)
    }

    /// Whether objects of a kind mention GPUs only to limit, offer or describe them, and run no pods.
    static func onlyDescribesGPUs(_ kind: TargetKind) -> Bool {
        describingGroups.contains { kind.group == $0 || kind.group.hasSuffix(".\($0)") }
            || describingSuffixes.contains(where: kind.name.hasSuffix)
    }

    private static let describingGroups: [String] = [
        "resource.k8s.io", "apiextensions.k8s.io", "admissionregistration.k8s.io", "autoscaling.k8s.io",
        "kueue.x-k8s.io", "kustomize.config.k8s.io", "karpenter.sh", "gatekeeper.sh", "kyverno.io",
    ]
    private static let describingSuffixes: [String] = [
        "Quota", "LimitRange", "Queue", "PodGroup", "Class", "Policy", "Profile", "Runtime", "Template",
        "LLMInferenceServiceConfig",
    ]

    /// Their keys are labels or variables, such as `gpu: "1"` in a selector.
    private static let ignoredFields: Set<String> = [
        "metadata", "labels", "annotations", "nodeSelector", "nodeLabels", "matchLabels", "selector", "env",
    ]
    /// In lowercase and without separators.
    private static let countFields: Set<String> = [
        "gpu", "gpus", "gpucount", "gpunum", "gpulimit", "numgpu", "numgpus", "requestgpu", "tpu", "tpus",
        "acceleratorcount",
    ]

    /// - Parameter isResources: whether `value` is the `limits` or `requests` of something.
    private func field(in value: JSONValue, at path: String, isResources: Bool) -> String? {
        for (index, element) in (value.arrayValue ?? []).enumerated() {
            if let found = field(in: element, at: "\(path)[\(index)]", isResources: false) { return found }
        }
        for (key, member) in value.objectValue ?? [:] where !Self.ignoredFields.contains(key) {
            let own = path.isEmpty ? key : "\(path).\(key)"
            if isRequest(key, member, isResource: isResources) { return own }
            if let found = field(in: member, at: own, isResources: key == "limits" || key == "requests") {
                return found
            }
        }
        return nil
    }

    private func isRequest(_ key: String, _ value: JSONValue, isResource: Bool) -> Bool {
        let name = key.lowercased().filter { $0 != "-" && $0 != "_" }
        switch name {
        case "resourceclaims": return value.arrayValue?.isEmpty == false
        // KAITO names machines instead of GPUs, and KubeAI a profile such as `nvidia-gpu-h100:2`.
        case "instancetype": return value.stringValue.map { MachineType($0) != nil } ?? false
        case "resourceprofile": return value.stringValue.map { $0.contains("gpu") || $0.contains("tpu") } ?? false
        default: break
        }
        if Self.countFields.contains(name) || name.hasPrefix("gpusper") || name.hasSuffix(".gpu.amount") {
            return ([value] + ["count", "quantity", "number", "amount"].compactMap { value[$0] })
                .contains(where: Self.isPositive)
        }
        guard key.contains("/"), Self.isPositive(value) else { return false }
        let known = PodDevices(resources: [key: 1]).accelerators(claims: [:], prices: prices, gpuClass: nil)
        return known.total > 0 || (isResource && known.unknown != nil && name.contains("gpu"))
    }

    /// Whether it is a number or a quantity above zero.
    private static func isPositive(_ value: JSONValue) -> Bool {
        guard value.objectValue == nil, value.arrayValue == nil else { return false }
        let digits = (value.stringValue ?? value.text()).prefix { $0.isNumber || $0 == "." || $0 == "+" }
        return digits.contains { $0.isNumber && $0 != "0" }
    }
}
