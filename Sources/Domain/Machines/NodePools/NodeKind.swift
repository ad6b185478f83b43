import InterlockAPI

/// A machine with accelerators that a NodePool can start.
public struct NodeKind: Hashable, Sendable {
    /// A machine type in lower case, or a family whose types are unknown.
    private let name: String
    private let cloud: Cloud
    private let isType: Bool
    private var isGPU = true
    /// Whether it has only a part of a GPU. Karpenter then counts no GPU.
    public private(set) var isPart = false
    /// The class in Interlock's own tables, from which the labels of nodes follow.
    private var listedClass: String?
    public private(set) var gpuClass: Provable<String>
    /// The accelerators of one node.
    public private(set) var gpus: Provable<Int>
    /// Whether it certainly has accelerators.
    public private(set) var isProven = true
    /// What one node takes of each limit, at least. Memory is in MiB.
    public private(set) var usage: [String: Int] = ["nodes": 1]

    /// In lower case; nil if it is unknown.
    public var instanceType: String? { isType ? name : nil }

    /// As the cloud writes it in the labels of nodes; nil if it is unknown.
    public var spelledInstanceType: String? { instanceType.map(cloud.spelling) }

    /// For messages.
    public var title: String { name }

    /// A machine of any cloud; nil if it certainly has no accelerators.
    ///
    /// - Parameter described: what the PriceBooks say about the type.
    public init?(instanceType: String, described: InstanceTypeFacts? = nil) {
        let (name, cloud) = (instanceType.lowercased(), Cloud(ofInstanceType: instanceType))
        if let kind = NodeKind(name, on: cloud ?? .aws, described: described) {
            self = kind
        } else if cloud == nil {
            self.init(notKnown: "Interlock does not know the instance type \(name.printable(limit: 64))")
        } else {
            return nil
        }
    }

    /// A machine about which nothing is known.
    init(notKnown reason: String) {
        name = "instances of an unknown type"
        cloud = .aws
        isType = false
        isProven = false
        gpuClass = .notKnown(reason)
        gpus = .notKnown(reason)
    }

    /// Nil if it certainly has no accelerators.
    ///
    /// - Parameter described: what the PriceBooks say about the type.
    init?(_ name: String, isType: Bool = true, on cloud: Cloud, described: InstanceTypeFacts?) {
        self.name = name
        self.isType = isType
        self.cloud = cloud
        let unknown = "\(name) has accelerators of an unknown class; add it to instanceTypes of a PriceBook"
        gpuClass = .notKnown(unknown)
        gpus = .notKnown(unknown)
        isGPU = !OtherAccelerators.isFamily(of: name, on: cloud)
        if let entry = GPUInstanceTypes.table(of: cloud)[name] {
            listedClass = entry.gpuClass
            isPart = entry.isPart
            gpus = .known(entry.count)
            if !isPart { usage[MachineType.resource(ofGPUClass: entry.gpuClass)] = entry.count }
        } else if let entry = OtherAccelerators.entry(of: name, on: cloud) {
            listedClass = entry.acceleratorClass
            gpus = .known(entry.count)
            usage.merge(entry.resources) { $1 }
        } else if let described {
            gpus = .known(max(1, described.gpus))
            if let resource = described.resource { usage[resource] = max(1, described.gpus) }
        } else if isGPU, !cloud.hardware(of: name).hasGPU, GPUNamePatterns.hardware(in: name) == nil {
            guard case .notKnown(let reason) = cloud.hardware(of: name) else { return nil }
            isProven = false
            gpuClass = .notKnown(reason)
            gpus = .notKnown(reason)
        }
        if let known = described?.gpuClass ?? listedClass { gpuClass = .known(known) }
        let size = size
        usage["cpu"] = size?.cpus
        // Karpenter expects 7.5% less than the cloud states, and 64 MiB less on ARM.
        usage["memory"] = size?.mebibytes.map { ($0 - (isARM ? 64 : 0)) * 925 / 1000 }
    }

    private var size: MachineSize? { cloud.isWritten(name) ? MachineSize(of: name, on: cloud) : nil }

    private var isARM: Bool { ["nvidia-t4g", "nvidia-gb200", "nvidia-gb300"].contains(listedClass) }

    /// The name under which a limit counts its accelerators.
    public var acceleratorResource: String? { usage.keys.filter { $0.utf8.contains(UInt8(ascii: "/")) }.min() }

    func meets(_ requirement: LabelRequirement) -> Bool {
        requirement.allows(value(of: requirement.label), ignoresCase: cloud == .azure)
    }

    /// Nil if the kind of machine does not determine the label.
    package func satisfies(_ requirement: LabelRequirement) -> Bool? {
        if case .any = value(of: requirement.label) { return nil }
        return requirement.obstacle == nil ? meets(requirement) : nil
    }

    // MARK: Labels

    func value(of label: NodeLabel?) -> LabelValue {
        switch label {
        case .instanceType: return LabelValue(instanceType)
        case .architecture: return listedClass == nil ? .any : .value(isARM ? "arm64" : "amd64")
        case .machine(let key, cloud):
            switch cloud {
            case .aws: return aws(key)
            case .google: return google(key)
            case .azure: return azure(key)
            }
        case .machine, .capacityType, .zone, .region, nil: return .any
        }
    }

    private var manufacturer: String? { listedClass.map { String($0.prefix { $0 != "-" }) } }

    private func aws(_ key: String) -> LabelValue {
        let family = name.prefix { $0 != "." }
        switch key {
        case "instance-family": return .value(String(family))
        case "instance-size": return isType ? .value(String(name.dropFirst(family.count + 1))) : .any
        case "instance-category": return .value(String(family.prefix { $0.isLetter }))
        case "instance-generation": return .value(String(family.drop { $0.isLetter }.prefix { $0.isNumber }))
        case "instance-cpu": return LabelValue(size?.cpus.map { String($0) })
        case "instance-memory": return LabelValue(size?.mebibytes.map { String($0) })
        default: break
        }
        guard isProven else { return .any }
        // EC2 describes Gaudi as a GPU.
        let isGaudi = listedClass == "habana-gaudi"
        if key.hasPrefix(isGPU || isGaudi ? "instance-accelerator-" : "instance-gpu-") { return .missing }
        switch key {
        case "instance-gpu-count", "instance-accelerator-count":
            return LabelValue(gpus.value.map { isPart ? "0" : String($0) })
        case "instance-gpu-manufacturer", "instance-accelerator-manufacturer": return LabelValue(manufacturer)
        case "instance-gpu-memory":
            return LabelValue(listedClass.flatMap { GPUMemory.mebibytes(of: name, gpuClass: $0) }.map { String($0) })
        case "instance-gpu-name":
            return LabelValue(isGaudi ? "gaudi-hl-205" : listedClass.flatMap { GPUNames[$0]?.model })
        case "instance-accelerator-name":
            return LabelValue(listedClass.map { $0.hasPrefix("aws-") ? String($0.dropFirst("aws-".count)) : $0 })
        default: return .any
        }
    }

    private func google(_ key: String) -> LabelValue {
        let parts = name.split(separator: "-").map(String.init)
        switch key {
        case "instance-family": return LabelValue(parts.first)
        case "instance-shape": return LabelValue(parts.dropFirst().first)
        case "instance-generation": return LabelValue(parts.first?.filter(\.isNumber))
        case "instance-cpu": return LabelValue(size?.cpus.map { String($0) })
        case "instance-gpu-name", "gke-accelerator":
            let names = listedClass.flatMap { GPUNames[$0]?.accelerators } ?? []
            // A class with several names does not determine the name for this type.
            return names.count == 1 ? .value(names[0]) : .any
        default: return .any
        }
    }

    /// The digit of `_v4`; nil for a first version. `V710` is a GPU.
    private var azureVersion: String? {
        let part: Substring? = name.split(separator: "_").last { $0.count == 2 && $0.first == "v" }
        return part.map { String($0.dropFirst()) }
    }

    private func azure(_ key: String) -> LabelValue {
        switch key {
        case "sku-family": return LabelValue(name.dropFirst("standard_".count).first.map { String($0) })
        case "sku-series":
            // `Standard_NC24ads_A100_v4` is of the series `NCads_v4`.
            let size: Substring = name.dropFirst("standard_".count).prefix { $0 != "_" }
            let letters: String = String(size).filter { $0.isLetter }
            return .value(azureVersion.map { "\(letters)_v\($0)" } ?? letters)
        case "sku-version": return .value(azureVersion ?? "1")
        case "sku-cpu": return LabelValue(size?.cpus.map { String($0) })
        case "sku-gpu-count": return LabelValue(gpus.value.map { String($0) })
        case "sku-gpu-manufacturer": return LabelValue(manufacturer)
        case "sku-gpu-name":
            // Karpenter takes the value from the type's name. Many names do not contain it, such as
            // `Standard_ND96asr_v4`.
            let parts = name.split(separator: "_").dropFirst(2).filter { !["xl", "ndr"].contains($0) }
            return parts.first { $0.first != "v" || $0.count > 3 }.map { .value(String($0)) } ?? .missing
        default: return .any
        }
    }
}
