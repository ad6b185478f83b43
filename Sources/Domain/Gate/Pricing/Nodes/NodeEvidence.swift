import JSON
import Machines

/// What a Node says about its accelerators. Most nodes of a group say the same.
package struct NodeEvidence: Sendable, Hashable {
    package var instanceType: String?
    package var platform: NodePlatform?
    /// The extended resources in its capacity.
    package var capacity: [String: Int] = [:]
    /// What ResourceSlices offer, by driver.
    package var drivers: [String: DriverInventory] = [:]
    /// The number of physical devices, by a label.
    private(set) var labelledCount: Int?
    /// As in `NVIDIA-A100-SXM4-40GB` or `nvidia-tesla-t4`.
    private(set) var model: String?
    /// Whether a label says that it has accelerators.
    private(set) var isLabelled: Bool = false
    /// How many pods can share one unit, by time-slicing or MPS.
    private(set) var replicas: Int = 1
    /// The MIG profile that one `nvidia.com/gpu` stands for, as in `1g.5gb`.
    private(set) var profile: String?
    /// The memory of one GPU.
    private(set) var memoryMiB: Int?

    private static let countLabels: [String] = [
        "karpenter.k8s.aws/instance-gpu-count", "karpenter.k8s.aws/instance-accelerator-count",
        "eks.amazonaws.com/instance-gpu-count", "eks.amazonaws.com/instance-accelerator-count",
        "karpenter.azure.com/sku-gpu-count", "cloud.google.com/gke-accelerator-count", "gpu.nvidia.com/count",
    ]
    private static let modelLabels: [String] = [
        "cloud.google.com/gke-accelerator", "cloud.google.com/gke-tpu-accelerator", "nvidia.com/gpu.product",
        "amd.com/gpu.product-name", "karpenter.k8s.aws/instance-gpu-name", "eks.amazonaws.com/instance-gpu-name",
        "karpenter.k8s.aws/instance-accelerator-name", "karpenter.azure.com/sku-gpu-name",
        "gpu.nvidia.com/class", "gpu.nvidia.com/model", "nebius.com/gpu-name", "doks.digitalocean.com/gpu-model",
        "k8s.amazonaws.com/accelerator", "cluster-api/accelerator",
    ]
    /// The last ones are NVIDIA's 3D controllers. Its vendor number alone may be a chip for a screen.
    private static let presenceLabels: [String] = [
        "nvidia.com/gpu.present", "kubernetes.azure.com/accelerator", "feature.node.kubernetes.io/amd-gpu",
        "intel.feature.node.kubernetes.io/gpu", "feature.node.kubernetes.io/pci-0302_10de.present",
    ]

    init(labels: JSONValue, capacity: JSONValue) {
        func text(_ key: String) -> String? {
            labels[key]?.stringValue.flatMap { ["", "false", "none"].contains($0) ? nil : $0 }
        }
        func number(_ key: String) -> Int? {
            text(key).flatMap { Int($0) }.flatMap { (1...1 << 10).contains($0) ? $0 : nil }
        }
        instanceType = text("node.kubernetes.io/instance-type") ?? text("beta.kubernetes.io/instance-type")
        self.capacity = PodDevices(pod: ["overhead": capacity]).resources
        // With MIG's strategy `single`, the product ends with the profile, and `gpu.count` counts slices.
        let product = text("nvidia.com/gpu.product").map(Self.withoutSharing)
        let slice = product?.split(separator: "-MIG-").dropFirst().first.map(String.init)
        profile = slice ?? text("cloud.google.com/gke-gpu-partition-size")
        labelledCount =
            Self.countLabels.compactMap(number).first ?? (profile == nil ? number("nvidia.com/gpu.count") : nil)
        model = Self.modelLabels.compactMap(text).first.flatMap {
            Self.withoutSharing($0).split(separator: "-MIG-").first.map(String.init)
        }
        isLabelled = labelledCount != nil || model != nil || Self.presenceLabels.contains { text($0) != nil }
        memoryMiB = text("nvidia.com/gpu.memory").flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
        replicas = number("nvidia.com/gpu.replicas") ?? number("cloud.google.com/gke-max-shared-clients-per-gpu") ?? 1
    }

    /// The cloud whose instance types have this form, unless a label names another GPU than that cloud's type has.
    var suggestedCloud: Cloud? {
        guard let instanceType else { return nil }
        if let model, let listed = MachineType(instanceType), !GPUClassNames.isClass(listed.gpuClass, ofModel: model),
            GPUNames.all.contains(where: { GPUClassNames.isClass($0.gpuClass, ofModel: model) })
        {
            return nil
        }
        return MachineType.acceptsAttachedGPUs(instanceType) ? .google : Cloud(ofInstanceType: instanceType)
    }

    /// The cloud whose tables describe the instance type; nil if the type is not one of the node's own cloud.
    package var cloudOfType: Cloud? {
        guard let cloud = platform?.cloud, let instanceType else { return nil }
        let isCustom: Bool = cloud == .google && MachineType.acceptsAttachedGPUs(instanceType)
        return isCustom || Cloud(ofInstanceType: instanceType) == cloud ? cloud : nil
    }

    private static func withoutSharing(_ product: String) -> String {
        product.hasSuffix("-SHARED") ? String(product.dropLast("-SHARED".count)) : product
    }
}

/// What one driver of Dynamic Resource Allocation offers on one node.
package struct DriverInventory: Sendable, Hashable {
    var physicalDevices: Int
    /// As in `NVIDIA H100 80GB HBM3`.
    var products: Set<String>
    /// The profiles of MIG devices, such as `1g.10gb`, by device name.
    package var profiles: [String: String]

    package init(physicalDevices: Int, products: Set<String>, profiles: [String: String]) {
        self.physicalDevices = physicalDevices
        self.products = products
        self.profiles = profiles
    }
}
