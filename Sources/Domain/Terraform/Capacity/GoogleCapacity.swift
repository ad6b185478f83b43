import InterlockAPI
import JSON
import Machines

/// The nodes of Compute Engine instances and instance groups.
enum GoogleCapacity {
    static func claims(_ reading: ResourceReading) -> [CapacityClaim]? {
        switch reading.record.type {
        case "google_compute_instance": [instance(reading, nodes: 1, settled(reading.record, reading.side, reading))]
        case "google_compute_instance_from_machine_image": [instance(reading, nodes: 1, reading.values)]
        case "google_compute_instance_from_template": [fromTemplate(reading)]
        case "google_compute_instance_template", "google_compute_region_instance_template":
            [instance(reading, nodes: 0, settled(reading.record, reading.side, reading))]
        case "google_compute_instance_group_manager", "google_compute_region_instance_group_manager":
            groupManager(reading)
        case "google_compute_resize_request": [resizeRequest(reading)]
        case "google_compute_reservation": [reservation(reading)]
        case "google_container_node_pool", "google_container_cluster": GoogleClusterCapacity.claims(reading)
        default: nil
        }
    }

    /// Google encrypts all data at rest.
    static let encryption = Provable.known(true)

    /// An instance or template without accelerators in its configuration has none, even if the provider can fill the
    /// attribute in.
    static func settled(_ record: ResourceRecord, _ side: Side, _ reading: ResourceReading) -> Attribute {
        (record[side] ?? .missing).settled(
            blocks: ["guest_accelerator"], by: reading.inventory.configuration.written(record))
    }

    private static func instance(_ reading: ResourceReading, nodes: Int, _ values: Attribute) -> CapacityClaim {
        CapacityClaim(
            machines: machines(values), nodes: .known(nodes), zones: zone(reading),
            capacityType: capacityType(reading.values), isEncryptedAtRest: encryption)
    }

    private static func fromTemplate(_ reading: ResourceReading) -> CapacityClaim {
        var claim = instance(reading, nodes: 1, reading.values)
        let type = reading.stated("machine_type")
        if type.isMissing {
            let templates = Templates(
                ("source_instance_template", reading.values.text("source_instance_template")),
                at: ["source_instance_template"], of: reading)
            claim.machines = templates.machines
            claim.capacityType = templates.capacityType
            claim.templates = templates.addresses
            claim.labels = templates.labels
        }
        return claim
    }

    /// The templates of all versions of a group.
    private static func templates(of reading: ResourceReading) -> Templates {
        var templates = Templates()
        switch reading.values.blocks("version") {
        case .notKnown(let reason): templates.unknownReason = reason
        case .known(let versions):
            for version in versions {
                templates.add(
                    Templates(
                        ("instance_template", version.text("instance_template")), at: ["version", "instance_template"],
                        of: reading))
            }
        }
        return templates
    }

    /// Nodes in addition to the size of a group.
    private static func resizeRequest(_ reading: ResourceReading) -> CapacityClaim {
        let name = "instance_group_manager"
        let finding = reading.find(
            ResourceTypes.googleGroups, named: [(name, reading.values.text(name))], at: [[name]])
        var templates = Templates()
        templates.unknownReason = finding.unknownReason
        let groups = finding.records.compactMap(reading.reading(of:))
        for group in groups { templates.add(self.templates(of: group)) }
        return CapacityClaim(
            machines: groups.compactMap { flexibleMachines($0, templates) }.first ?? templates.machines,
            nodes: ResourceReading.required(reading.values.integer("resize_by"), "resize_by"), zones: zone(reading),
            capacityType: templates.capacityType, isEncryptedAtRest: encryption, templates: templates.addresses,
            labels: templates.labels)
    }

    private static func groupManager(_ reading: ResourceReading) -> [CapacityClaim] {
        let templates = templates(of: reading)
        let target = reading.values.integer("target_size")
        let isLeft = reading.stated("target_size").isMissing
        let autoscaled = maximum(of: reading)
        let nodes: Provable<Int> =
            if !isLeft && target != .known(nil) {
                ResourceReading.required(target, "target_size")
            } else {
                autoscaled ?? .notKnown("target_size is not set, and no autoscaler in the plan targets the group")
            }
        return [
            CapacityClaim(
                machines: flexibleMachines(reading, templates) ?? templates.machines, nodes: nodes,
                maximumNodes: autoscaled,
                zones: zone(reading) + reading.knownTexts("distribution_policy_zones"),
                capacityType: templates.capacityType, isEncryptedAtRest: encryption, templates: templates.addresses,
                labels: templates.labels)
        ]
    }

    /// The machines that a group can choose instead of the templates' machine type; nil if it has no such selection.
    private static func flexibleMachines(_ group: ResourceReading, _ templates: Templates) -> [Machine]? {
        let name = "instance_flexibility_policy"
        if group.stated(name).isMissing { return nil }
        let selections = group.values.block(name).blocks("instance_selections")
        if let reason = group.values[name].unknownReason(name) ?? selections.reason { return [.notKnown(reason)] }
        let machines = (selections.value ?? []).flatMap { selection -> [Machine] in
            switch selection.texts("machine_types") {
            case .notKnown(let reason): [.notKnown(reason)]
            case .known(let types): types.flatMap { templates.machines(ofType: $0) }
            }
        }
        return machines.isEmpty ? nil : machines
    }

    /// The maximum size from the autoscalers of the plan; nil if the group has none.
    private static func maximum(of group: ResourceReading) -> Provable<Int>? {
        let relation = AutoscalerIndex.Relation(
            scalers: ["google_compute_autoscaler", "google_compute_region_autoscaler"], attribute: "target",
            groups: ResourceTypes.googleGroups)
        return group.lookup.scalers.maximum(of: group, by: relation) { scaler in
            let policy = scaler.values.block("autoscaling_policy")
            return ResourceReading.required(policy.integer("max_replicas"), "autoscaling_policy.max_replicas")
        }
    }

    private static func reservation(_ reading: ResourceReading) -> CapacityClaim {
        let specific = reading.values.block("specific_reservation")
        return CapacityClaim(
            machines: machines(specific.block("instance_properties"), accelerators: "guest_accelerators"),
            nodes: ResourceReading.required(specific.integer("count"), "specific_reservation.count"),
            zones: zone(reading), capacityType: .known(.reserved), isEncryptedAtRest: encryption)
    }

    static func zone(_ reading: ResourceReading) -> [String] {
        guard case .known(let zone?) = reading.values.text("zone") else { return [] }
        return [zone]
    }

    /// The machine type together with its attached GPUs.
    static func machines(
        _ values: Attribute, accelerators name: String = "guest_accelerator", missing: InstanceHardware? = nil
    ) -> [Machine] {
        let type = values.text("machine_type")
        var machine = Machine(type, of: .google, missing: "machine_type is not set")
        if type == .known(nil), let missing { machine.hardware = missing }
        // Some machine types include GPUs. All others have only the attached ones.
        if case .gpu = machine.hardware { return [machine] }
        switch values.blocks(name) {
        case .known(let blocks):
            let attached = blocks.compactMap { attachedMachine($0, type: machine.instanceType) }
            return attached.isEmpty ? [machine] : attached
        case .notKnown(let reason):
            // Only N1 machines support attached GPUs.
            guard let type = machine.instanceType, machine.hardware == .none,
                !type.hasPrefix("n1-"), !type.hasPrefix("custom-")
            else { return [.notKnown(reason)] }
            return [machine]
        }
    }

    /// Nil for a block without GPUs.
    private static func attachedMachine(_ block: Attribute, type: String?) -> Machine? {
        let number = block["count"].isMissing ? block.integer("accelerator_count") : block.integer("count")
        let count = number.map { $0 ?? 1 }
        if case .known(let number) = count, number <= 0 { return nil }
        let name = block["type"].isMissing ? block.text("accelerator_type") : block.text("type")
        switch name {
        case .known(nil): return nil
        case .known(let name?):
            guard let gpuClass = GoogleAccelerator.gpuClass(name) else { return nil }
            return Machine(instanceType: type, hardware: .gpu(gpuClass: gpuClass, count: count))
        case .notKnown(let reason): return .notKnown("the accelerator's \(reason)")
        }
    }

    static func capacityType(_ values: Attribute) -> Provable<CapacityType> {
        let scheduling = values.block("scheduling")
        if case .known("SPOT"?) = scheduling.text("provisioning_model") { return .known(.spot) }
        if scheduling.boolean("preemptible") == .known(true) { return .known(.spot) }
        if case .known("RESERVATION_BOUND"?) = scheduling.text("provisioning_model") { return .known(.reserved) }
        return .known(.onDemand)
    }
}
