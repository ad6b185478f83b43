import JSON
import Machines

/// Warns about machines with accelerators that a resource could create in addition to its capacity.
enum UnreadMachines {
    /// A clause about the resource; nil if its capacity and NodePools contain all machines.
    ///
    /// - Parameter isRead: whether Interlock knows the GPU machines of this type of resource.
    static func clause(
        of reading: ResourceReading, _ contents: ResourceContents, hasCapacity: Bool, isRead: Bool
    ) -> String? {
        let record = reading.record
        switch record.operation {
        case .create, .replace, .replaceByForgetting: break
        case .update: if !UnlistedCapacity.isRewritten(record), !hidesFormerValue(reading) { return nil }
        case .noOp, .read, .delete, .forget: return nil
        }
        return contents.unread ?? services(of: reading, contents)
            ?? (hasCapacity ? nil : unknownProvider(of: reading))
            ?? AcceleratorMentions.clause(of: reading, contents, ignoresGPUs: hasCapacity || isRead)
    }

    /// Whether the configuration sets an attribute whose new value is not known yet.
    private static func hidesFormerValue(_ reading: ResourceReading) -> Bool {
        (reading.values.unknown.objectValue ?? [:]).contains { name, mask in
            !UnknownPaths.of(mask, limit: 1).isEmpty && !reading.lookup.settings[name].isHarmless
                && reading.inventory.configuration.isUnset(name, of: reading.record) != true
        }
    }

    private static func services(of reading: ResourceReading, _ contents: ResourceContents) -> String? {
        let record = reading.record
        if GPUWorkloads.asksForGPUs(contents, type: record.type) {
            return "requests GPUs, and its cluster may add nodes for it that no rule can check here"
        }
        let before = ResourceReading(record, .before, lookup: reading.lookup).flatMap(cluster)
        if let service = cluster(reading), record.operation != .update || before == nil {
            return "\(service) adds nodes automatically for its workloads, and no rule can check these here"
        }
        return nil
    }

    private static func unknownProvider(of reading: ResourceReading) -> String? {
        let record = reading.record
        guard Cloud(resourceType: record.type) == nil, !MentionedCapacity.containsTemplate(record.type),
            ResourceTypes.mayHaveMachines(record.type)
        else { return nil }
        let provider = record.type.prefix { $0 != "_" }
        let named = NamedMachines(reading, cloud: nil)
        if let type = named.unread {
            return "whether \(type.prefix(64)) has GPUs is not known, because Interlock does not know the instance "
                + "types of \(provider)"
        }
        guard ResourceTypes.isMachine(record.type), !named.hasOthers else { return nil }
        return "whether it has GPUs is not known, because Interlock does not know the instance types of \(provider)"
    }

    /// The service of a managed cluster that creates nodes for its pods; nil if it is off.
    private static func cluster(_ reading: ResourceReading) -> String? {
        let values = reading.values
        switch reading.record.type {
        case "google_container_cluster": return values.boolean("enable_autopilot") == .known(true) ? "Autopilot" : nil
        case "aws_eks_cluster":
            return values.block("compute_config").boolean("enabled") == .known(true) ? "Auto Mode" : nil
        case "azurerm_kubernetes_cluster":
            let mode = values.block("node_provisioning_profile").text("mode")
            return mode == .known("Auto") ? "node auto-provisioning" : nil
        default: return nil
        }
    }
}
