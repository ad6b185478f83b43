import InterlockAPI

/// What extended resources and device classes are, in accelerators. A name that is not here is unknown, and never zero.
struct DeviceCatalog: Sendable {
    enum Device: Sendable, Hashable {
        /// - Parameter resource: under which nodes offer the whole accelerator; nil if that may be any.
        case accelerator(units: Int, resource: String?)
        /// Memory or cores of an accelerator. A pod that names only these gets one.
        case property(resource: String)
        case other
    }

    /// From PriceBooks.
    private let declared: [String: Int]
    /// The resources of instance types in PriceBooks.
    private let offered: Set<String>

    init(books: [PriceBook]) {
        let units = books.flatMap(\.spec.devices).map { device in
            let gpus = min(max(device.gpus, .zero), FixedDecimal(1 << 10))
            return (
                device.name, Int(gpus.scaled(by: Int64(Accelerators.unitsPerGPU), over: FixedDecimal.scale).millionths)
            )
        }
        declared = Dictionary(units, uniquingKeysWith: max)
        offered = Set(books.flatMap(\.spec.instanceTypes).compactMap(\.resource))
    }

    /// - Parameter gpuClass: of the nodes; nil if it is not known.
    func device(named name: String, on gpuClass: String?) -> Device? {
        let classPrefix = "deviceclass.resource.kubernetes.io/"
        let name = name.hasPrefix(classPrefix) ? String(name.dropFirst(classPrefix.count)) : name
        let known = Self.builtIn(name, on: gpuClass)
        guard let units = declared[name] else {
            return known ?? (offered.contains(name) ? Self.whole(name) : nil)
        }
        if units == 0 { return .other }
        if case .accelerator(_, let resource)? = known { return .accelerator(units: units, resource: resource) }
        return .accelerator(units: units, resource: offered.contains(name) ? name : nil)
    }

    private static func whole(_ resource: String) -> Device {
        .accelerator(units: Accelerators.unitsPerGPU, resource: resource)
    }

    /// A shared GPU counts as a whole one: only its node knows how many pods share it.
    private static let accelerators: [String: [String]] = [
        AcceleratorResources.nvidia: [
            "nvidia.com/gpu.shared", "nvidia.com/pgpu", "nvidia.com/vgpu", "volcano.sh/vgpu-number", "gpu.nvidia.com",
            "mig.nvidia.com",
        ],
        AcceleratorResources.amd: ["gpu.amd.com"], AcceleratorResources.intel: ["gpu.intel.com/xe", "gpu.intel.com"],
        AcceleratorResources.tpu: ["tpu.google.com"],
        AcceleratorResources.neuron: ["aws.amazon.com/neurondevice", "neuron.aws.com"],
        AcceleratorResources.gaudi: ["gaudi.intel.com"],
    ]

    private static let properties: [String: [String]] = [
        AcceleratorResources.nvidia: [
            "nvidia.com/gpumem", "nvidia.com/gpumem-percentage", "nvidia.com/gpucores", "nvidia.com/priority",
            "volcano.sh/vgpu-memory", "volcano.sh/vgpu-memory-percentage", "volcano.sh/vgpu-cores",
        ],
        AcceleratorResources.intel: ["gpu.intel.com/millicores", "gpu.intel.com/memory.max", "gpu.intel.com/tiles"],
    ]

    /// Network cards, links between GPUs, small devices of the node, and Kubernetes' own names. `*` stands for any text.
    private static let others = [
        "nvidia.com/hostdev", "nvidia.com/mlnxnics", "nvidia.com/rdma*", "nvidia.com/roce*", "nvidia.com/sriov*",
        "rdma/*", "mellanox.com/*", "intel.com/*sriov*", "vpc.amazonaws.com/*", "networking.gke.io.networks/*",
        "devices.kubevirt.io/*", "sgx.intel.com/*", "aws.ec2.nitro/*", "*/fuse", "*/tun",
        "kubernetes.io/*", "management.workload.openshift.io/cores", "compute-domain-*.nvidia.com", "dra.net",
        "efa.networking.k8s.aws",
    ]

    private static func builtIn(_ name: String, on gpuClass: String?) -> Device? {
        if let entry = accelerators.first(where: { $0.key == name || $0.value.contains(name) }) {
            return whole(entry.key)
        }
        if let entry = properties.first(where: { $0.value.contains(name) }) { return .property(resource: entry.key) }
        // Every Neuron device has at least two cores.
        if name == "aws.amazon.com/neuroncore" {
            return .accelerator(units: Accelerators.unitsPerGPU / 2, resource: AcceleratorResources.neuron)
        }
        if let slices = slicesPerGPU(of: name, on: gpuClass) {
            return .accelerator(units: Accelerators.unitsPerGPU / slices, resource: AcceleratorResources.nvidia)
        }
        return others.matchesName(name) ? .other : nil
    }

    /// How many MIG slices of a profile such as `1g.10gb` fit one GPU. Where GPUs differ, the fewest.
    private static func slicesPerGPU(of name: String, on gpuClass: String?) -> Int? {
        let prefix = "nvidia.com/mig-"
        guard name.hasPrefix(prefix) else { return nil }
        let profile = name.dropFirst(prefix.count).split(separator: ".").filter { $0 != "shared" }
        switch profile.joined(separator: ".") {
        case "1g.5gb", "1g.12gb", "1g.18gb", "1g.23gb": return 7
        // It is an eighth of the memory of an 80 GB card, and a quarter of an A100 with 40 GB.
        case "1g.10gb": return gpuClass.map { $0.contains("80gb") || $0.contains("h100") } == true ? 7 : 4
        case "2g.10gb", "2g.20gb", "2g.24gb", "2g.35gb", "2g.45gb": return 3
        // A GPU has one slice with the media engines: 1g.10gb.me.
        case _ where profile.count != 2: return 1
        default: return ["1g": 4, "2g": 2, "3g": 2][String(profile[0])] ?? 1
        }
    }
}
