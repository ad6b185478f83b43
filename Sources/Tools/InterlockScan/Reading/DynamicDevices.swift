import Gate
import JSON
import KubeCore

/// A device of Dynamic Resource Allocation.
struct DynamicDevice: Sendable, Hashable {
    var driver: String
    var name: String
}

/// The devices that ResourceSlices offer on each node.
struct OfferedDevices: Sendable {
    static let kind: ResourceKind = ResourceKind(
        group: "resource.k8s.io", version: "v1", kind: "ResourceSlice", plural: "resourceslices", isNamespaced: false)

    private struct Devices: Sendable {
        /// Whole devices and the parents of MIG devices. A driver can offer one GPU in both forms.
        var physical: Set<String> = []
        /// The same GPUs again, for virtual machines and under other names.
        var passthrough: Set<String> = []
        var products: Set<String> = []
        var profiles: [String: String] = [:]

        mutating func add(_ device: PackedJSON, of driver: String) {
            guard let name = device.string(at: "name") else { return }
            // The first versions of the API have the attributes one level deeper.
            let attributes: PackedJSON? = (device["basic"] ?? device)["attributes"]
            func attribute(_ key: String) -> String? {
                attributes?.string(at: key, "string") ?? attributes?.string(at: "\(driver)/\(key)", "string")
            }
            switch attribute("type") {
            case "vfio":
                // Its product name is from the PCI database, and would look like a second model.
                passthrough.insert(name)
                return
            case "mig":
                // NVIDIA's driver names it after its parent: `gpu-0-mig-1g10gb-19-0`.
                let parent: String? = name.firstRange(of: "-mig").map { String(name[..<$0.lowerBound]) }
                physical.insert(parent ?? attribute("parentUUID") ?? name)
                profiles[name] = attribute("profile")
            default: physical.insert(name)
            }
            if let product = attribute("productName"), !product.isEmpty { products.insert(product) }
        }
    }

    /// By node and driver.
    private var devices: [String: [String: Devices]] = [:]

    mutating func add(slice: PackedJSON) {
        guard let spec = slice["spec"], let node = spec.string(at: "nodeName"), let driver = spec.string(at: "driver")
        else { return }
        for device in spec["devices"]?.elements ?? [] {
            devices[node, default: [:]][driver, default: Devices()].add(device, of: driver)
        }
    }

    /// By driver.
    func inventories(on node: String) -> [String: DriverInventory] {
        (devices[node] ?? [:]).mapValues {
            DriverInventory(
                physicalDevices: max($0.physical.count, $0.passthrough.count), products: $0.products,
                profiles: $0.profiles)
        }
    }
}

/// The devices that ResourceClaims hold. Several pods can share a claim, so the claims count, and not the pods.
struct ClaimedDevices: Sendable {
    struct Claim: Sendable {
        var node: String
        var namespace: String
        var pods: Int
        var devices: [DynamicDevice]
    }

    static let kind: ResourceKind = ResourceKind(
        group: "resource.k8s.io", version: "v1", kind: "ResourceClaim", plural: "resourceclaims")

    private(set) var claims: [Claim] = []

    mutating func add(claim packed: PackedJSON) {
        // The scheduler makes such a claim for an extended resource, which is counted with its pod.
        guard packed.string(at: "metadata", "annotations", "resource.kubernetes.io/extended-resource-claim") == nil,
            let status = packed["status"]?.value, let allocation = status["allocation"]
        else { return }
        // A monitor's access leaves the device free.
        let results = (allocation[path: "devices", "results"]?.arrayValue ?? []).filter { $0["adminAccess"] != true }
        let fields = allocation[path: "nodeSelector", "nodeSelectorTerms"]?[0]?["matchFields"]?.arrayValue ?? []
        let selected = fields.first { $0["key"] == "metadata.name" }?["values"]?[0]
        guard let node = (selected ?? results.first?["pool"])?.stringValue else { return }
        claims.append(
            Claim(
                node: node, namespace: packed.string(at: "metadata", "namespace") ?? "",
                pods: status["reservedFor"]?.arrayValue?.count ?? 0,
                devices: results.map {
                    DynamicDevice(driver: $0["driver"]?.stringValue ?? "", name: $0["device"]?.stringValue ?? "")
                }))
    }
}
