import JSON
import Machines

/// Finds machines with GPUs in the attributes of a resource type that Interlock does not know.
struct NamedMachines {
    private(set) var machines: [Machine] = []
    /// The first machine type that could have GPUs.
    private(set) var unread: String?
    /// Whether the resource names a machine type that certainly has no GPUs.
    private(set) var hasOthers = false

    private let reading: ResourceReading
    /// Nil for a provider whose machine types are unknown.
    private let cloud: Cloud?
    private let isMachine: Bool
    /// GPUs without a model name. They count only if no model is named.
    private var unspecifiedGPU: InstanceHardware?

    private static let maximum = 32

    init(_ reading: ResourceReading, cloud: Cloud?) {
        self.reading = reading
        self.cloud = cloud
        isMachine = cloud != nil || ResourceTypes.isMachine(reading.record.type)
        visit(reading.values, at: [], isAccelerator: false)
        if let unspecifiedGPU, machines.isEmpty { machines = [Machine(instanceType: nil, hardware: unspecifiedGPU)] }
    }

    private mutating func addUnspecifiedGPU(_ name: String) {
        unspecifiedGPU = unspecifiedGPU ?? GPUNamePatterns.hardware(nil, name)
    }

    /// Recursion is limited by the depth of the document.
    private mutating func visit(_ value: Attribute, at path: [String], isAccelerator: Bool) {
        guard machines.count < Self.maximum else { return }
        let kind = path.last.map { reading.lookup.attributes[$0] } ?? .other
        if kind == .unrelated { return }
        if value.isUnknown || value.isSensitive { return addUnknown(value, at: path, kind) }
        let isAccelerator = isAccelerator || kind == .accelerator
        switch value.value {
        case .string(let text):
            // Disks and networks have types and sizes, too.
            let isMachines = cloud != nil || kind == .machineType || isAccelerator || isMachine && isAboutNodes(path)
            if isMachines, kind != .other || isAccelerator { add(text, kind, isAccelerator: isAccelerator) }
        case .bool(let flag): if isAccelerator, flag { addUnspecifiedGPU(reading.record.type) }
        case .integer(let number): if isAccelerator, number > 0 { addUnspecifiedGPU(reading.record.type) }
        case .double(let number): if isAccelerator, number > 0 { addUnspecifiedGPU(reading.record.type) }
        case .null, .array, .object: visitMembers(of: value, at: path, isAccelerator: isAccelerator)
        }
    }

    private func isAboutNodes(_ path: [String]) -> Bool {
        guard path.count > 1 else { return true }
        let words = ["node", "pool", "worker", "machine", "instance", "compute", "resources"]
        return words.contains(where: path[path.count - 2].contains)
    }

    private mutating func visitMembers(of value: Attribute, at path: [String], isAccelerator: Bool) {
        if path.last == "instance_requirements", !value.isMissing {
            let blocks = value.value.arrayValue.map { $0.map { Attribute($0) } } ?? [value]
            machines += blocks.flatMap(InstanceRequirements.machines).filter { $0.hardware != .none }
            return
        }
        if case .array(let elements) = value.value {
            let masks = value.unknown.arrayValue ?? []
            for index in 0..<max(elements.count, masks.count) {
                let element = Attribute(
                    index < elements.count ? elements[index] : .null,
                    unknown: index < masks.count ? masks[index] : false)
                visit(element, at: path, isAccelerator: isAccelerator)
            }
            return
        }
        let object = value.value.objectValue ?? [:]
        let isOther = object.contains { isOtherAccelerator($0.key, $0.value.stringValue) }
        if let name = (object["name"] ?? object["key"])?.stringValue, object["value"] != nil {
            // `{name = "InstanceType", value = "g5.xlarge"}`
            return visit(value["value"], at: path + [name], isAccelerator: isAccelerator)
        }
        let unknown = (value.unknown.objectValue ?? [:]).map(\.key).filter { object[$0] == nil }
        let attributes = reading.lookup.attributes
        for key in object.map(\.key) + unknown {
            // `sku = {name = "Standard_ND96asr_v4"}`
            let isInner = key == "name" && path.last.map { attributes[$0] != .other } == true
            if isOther, isAccelerator || attributes[key] == .accelerator { continue }
            visit(value[key], at: isInner ? path : path + [key], isAccelerator: isAccelerator)
        }
    }

    /// Detects TPUs and other accelerators in attributes for GPUs.
    private func isOtherAccelerator(_ name: String, _ text: String?) -> Bool {
        guard let text, [.accelerator, .possibleMachineType].contains(reading.lookup.attributes[name]) else {
            return false
        }
        let start = text.prefix(16).lowercased()
        return ["tpu", "inferentia", "trainium", "neuron", "gaudi"].contains { start.hasPrefix($0) }
    }

    // MARK: Names of machines

    private mutating func add(_ text: String, _ kind: MachineAttribute, isAccelerator: Bool) {
        for name in text.split(separator: ",").map(String.init) {
            let name = String(name.drop(while: \.isWhitespace))
            guard let machine = machine(name, kind, isAccelerator: isAccelerator) else { continue }
            machines.append(machine)
        }
    }

    private mutating func machine(_ name: String, _ kind: MachineAttribute, isAccelerator: Bool) -> Machine? {
        let isGPU = cloud == .google && kind != .other && name.lowercased().contains("nvidia")
        if isAccelerator || isGPU { return accelerator(name) }
        let isContainer = cloud == .aws && name.hasSuffix("GPU_CONTAINER")
        let isType =
            kind == .machineType || kind == .size && isMachine
            || kind == .possibleMachineType && isMachine && cloud == nil
        guard isType || isContainer, !name.isEmpty, name.lowercased() != "cpu" else { return nil }
        let hardware: InstanceHardware?
        switch cloud {
        case .aws?:
            hardware = Self.ofEC2(name)
            if hardware == nil, name.lowercased().contains("gpu") { addUnspecifiedGPU(name) }
        case .google?: hardware = Cloud.google.hardware(of: name)
        case .azure?:
            hardware = Cloud.azure.hardware(of: name)
            if hardware?.hasGPU == false, name.lowercased().contains("gpu") { addUnspecifiedGPU(name) }
        case nil:
            hardware = Self.ofAnyCloud(name) ?? GPUNamePatterns.hardware(in: name)
            if hardware == InstanceHardware.none { hasOthers = true }
            if hardware == nil, GPUNamePatterns.meansGPUs(name) {
                addUnspecifiedGPU(name)
            } else if hardware == nil {
                unread = unread ?? name
            }
        }
        guard let hardware, hardware.hasGPU else { return nil }
        return Machine(instanceType: name, hardware: hardware)
    }

    private mutating func accelerator(_ name: String) -> Machine? {
        if cloud == .google {
            guard name.lowercased().contains("nvidia"), let gpuClass = GoogleAccelerator.gpuClass(name) else {
                return nil
            }
            let reason = UnlistedCapacity.unread(reading, "GPUs")
            return Machine(instanceType: nil, hardware: .gpu(gpuClass: gpuClass, count: .notKnown(reason)))
        }
        if let number = Int(name) {
            if number > 0 { addUnspecifiedGPU(reading.record.type) }
            return nil
        }
        if let hardware = GPUNamePatterns.hardware(in: name) { return Machine(instanceType: nil, hardware: hardware) }
        if name == "true" || GPUNamePatterns.meansGPUs(name) { addUnspecifiedGPU(name) }
        return nil
    }

    /// Short words such as `p1` are service tiers. EC2 names contain a dot, except for families and desktops.
    private static func ofEC2(_ name: String) -> InstanceHardware? {
        let isFamily = name.count < 16 && !Cloud.aws.types(ofFamily: name).isEmpty
        guard name.contains(".") || name.hasPrefix("GRAPHICS") || isFamily else { return nil }
        return Cloud.aws.hardware(of: name)
    }

    /// Nil if the type is in no table and does not have the form of a known cloud. Many providers create machines of
    /// those clouds, and some have similar names.
    private static func ofAnyCloud(_ name: String) -> InstanceHardware? {
        let clouds = [Cloud.aws, .azure, .google]
        if let cloud = clouds.first(where: { $0.isListed(name) }) { return cloud.hardware(of: name) }
        guard let cloud = clouds.first(where: { $0.isWritten(name) }) else { return nil }
        let hardware = cloud.hardware(of: name)
        if case .notKnown = hardware { return nil }
        return hardware.hasGPU && cloud != .azure ? nil : hardware
    }

    private mutating func addUnknown(_ value: Attribute, at path: [String], _ kind: MachineAttribute) {
        let configuration = reading.inventory.configuration
        guard kind == .machineType || kind == .accelerator, let name = path.last,
            let reason = value.unknownReason(name),
            !storesData, configuration.resource(reading.record) != nil, !configuration.isUnset(path, of: reading.record)
        else { return }
        if cloud == nil {
            unread = unread ?? "an instance type that is not known yet"
        } else if kind == .machineType {
            machines.append(.notKnown(reason))
        }
    }

    /// Databases, caches and search services have machines without GPUs.
    private var storesData: Bool { StorageRule[reading.record.type] != nil }
}
