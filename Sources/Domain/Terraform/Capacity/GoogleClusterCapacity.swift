import InterlockAPI
import JSON
import Machines

/// The nodes of GKE clusters and node pools.
enum GoogleClusterCapacity {
    static func claims(_ reading: ResourceReading) -> [CapacityClaim] {
        if reading.record.type == "google_container_node_pool" {
            return [pool(reading.values, part: nil, written: reading.written, of: reading, zones: zoneCount(reading))]
        }
        return cluster(reading)
    }

    private static func cluster(_ reading: ResourceReading) -> [CapacityClaim] {
        let zones = zoneCount(reading)
        var claims: [CapacityClaim] = []
        switch reading.values.settled(blocks: ["node_pool"], by: reading.written).blocks("node_pool") {
        case .notKnown(let reason): claims.append(unknown(reason, part: "node_pool"))
        case .known(let pools):
            claims += pools.enumerated().map { index, values in
                let written = reading.written.block("node_pool", index, of: pools.count)
                return pool(values, part: "node_pool[\(index)]", written: written, of: reading, zones: zones)
            }
        }
        // The default pool of a new cluster, unless the cluster lists its own pools or removes it.
        if claims.isEmpty, reading.values.boolean("remove_default_node_pool") != .known(true),
            reading.values.boolean("enable_autopilot") != .known(true)
        {
            claims.append(defaultPool(reading, zones: zones))
        }
        return claims + provisioning(reading)
    }

    private static func defaultPool(_ reading: ResourceReading, zones: Provable<Int>) -> CapacityClaim {
        let config = nodeConfig(of: reading.values, written: reading.written)
        let numbers = reading.values.settled(attributes: ["initial_node_count"], by: reading.written)
        return CapacityClaim(
            part: "node_config", machines: machines(config),
            nodes: product(
                ResourceReading.number(numbers.integer("initial_node_count"), "initial_node_count", default: 0), zones),
            capacityType: capacityType(config), isEncryptedAtRest: GoogleCapacity.encryption, labels: labels(config))
    }

    private static func pool(
        _ values: Attribute, part: String?, written: WrittenBlock, of reading: ResourceReading,
        zones: Provable<Int>
    ) -> CapacityClaim {
        let config = nodeConfig(of: values, written: written)
        let numbers = values.settled(attributes: ["node_count", "initial_node_count"], by: written)
        let size = Size(numbers, scaling: values.block("autoscaling"), isScaled: isScaled(values), zones: zones)
        return CapacityClaim(
            part: part, machines: machines(config), nodes: size.nodes, minimumNodes: size.minimum,
            maximumNodes: size.maximum, zones: values.texts("node_locations").value ?? [],
            capacityType: capacityType(config), isEncryptedAtRest: GoogleCapacity.encryption, labels: labels(config))
    }

    /// The block with the configuration of the nodes, without values that GKE chooses.
    private static func nodeConfig(of values: Attribute, written: WrittenBlock) -> Attribute {
        values.settled(blocks: ["node_config"], by: written).block("node_config").settled(
            attributes: ["machine_type", "labels", "resource_labels"], blocks: ["guest_accelerator"],
            by: written.block("node_config"))
    }

    private static func machines(_ config: Attribute) -> [Machine] {
        if let reason = config.unknownReason("node_config") { return [.notKnown(reason)] }
        // The default machine type of GKE has no GPUs.
        return GoogleCapacity.machines(config, missing: InstanceHardware.none)
    }

    private static func labels(_ config: Attribute) -> ResourceLabels {
        LabelReader.labels(ofNodes: config, "labels", "resource_labels")
    }

    private static func isScaled(_ values: Attribute) -> Bool {
        switch values.blocks("autoscaling") {
        case .known(let blocks): !blocks.isEmpty
        case .notKnown: true
        }
    }

    private struct Size {
        var nodes: Provable<Int>
        var minimum: Int?
        var maximum: Provable<Int>?

        init(
            _ values: Attribute, scaling: Attribute, isScaled: Bool, zones: Provable<Int>
        ) {
            let count = values.integer("node_count")
            let initial = values.integer("initial_node_count")
            let asked =
                count == .known(nil) || count == .known(0) && initial != .known(nil) && isScaled ? initial : count
            nodes = product(ResourceReading.number(asked, "node_count", default: 0), zones)
            guard isScaled else { return }
            let total = scaling.integer("total_max_node_count")
            let perZone = scaling.integer("max_node_count")
            if case .known(let most?) = total, most > 0 {
                maximum = .known(most)
            } else if perZone != .known(nil) {
                maximum = product(ResourceReading.required(perZone, "autoscaling.max_node_count"), zones)
            } else {
                maximum = .notKnown(total.reason ?? "autoscaling sets no max_node_count")
            }
            minimum =
                (scaling.integer("total_min_node_count").value ?? nil)
                ?? (scaling.integer("min_node_count").value ?? nil)
        }
    }

    /// The nodes that auto-provisioning can add, for each kind of GPU.
    private static func provisioning(_ reading: ResourceReading) -> [CapacityClaim] {
        let scaling = reading.values.settled(blocks: ["cluster_autoscaling"], by: reading.written)
            .block("cluster_autoscaling")
        guard !scaling.isMissing, scaling.boolean("enabled") != .known(false),
            let limits = scaling.blocks("resource_limits").value
        else { return [] }
        return limits.compactMap { limit in
            guard case .known(let type?) = limit.text("resource_type"), type != "cpu", type != "memory",
                let gpuClass = GoogleAccelerator.gpuClass(type)
            else { return nil }
            return CapacityClaim(
                part: "cluster_autoscaling.\(type.prefix(63))",
                machines: [Machine(instanceType: nil, hardware: .gpu(gpuClass: gpuClass, count: .known(1)))],
                nodes: .known(0),
                maximumNodes: ResourceReading.required(limit.integer("maximum"), "resource_limits.maximum"),
                isEncryptedAtRest: GoogleCapacity.encryption)
        }
    }

    /// The number of zones in which each pool has nodes.
    private static func zoneCount(_ reading: ResourceReading) -> Provable<Int> {
        let locations = reading.values.texts("node_locations")
        let isCluster = reading.record.type == "google_container_cluster"
        let location = reading.values.text("location")
        let isZone: Bool? = location.value.flatMap { $0 }.map { GoogleRegion.isZone($0) }
        if !reading.stated("node_locations").isMissing {
            // node_locations does not contain the main zone of a zonal cluster.
            switch locations {
            case .known(let zones) where !zones.isEmpty:
                return .known(zones.count + (isCluster && isZone == true ? 1 : 0))
            case .notKnown(let reason): return .notKnown(reason)
            case .known: break
            }
        }
        if !isCluster {
            let finding = reading.find(
                ResourceTypes.googleClusters, named: [("cluster", reading.values.text("cluster"))], at: [["cluster"]])
            if let cluster = finding.records.first.flatMap(reading.reading(of:)) { return zoneCount(cluster) }
        }
        switch isZone {
        case true: return .known(1)
        // GKE chooses three zones for a regional cluster.
        case false: return .known(3)
        case nil: return location.reason.map { .notKnown($0) } ?? .notKnown("location is not set")
        }
    }

    private static func capacityType(_ config: Attribute) -> Provable<CapacityType> {
        for name in ["spot", "preemptible"] {
            switch config.boolean(name) {
            case .known(true): return .known(.spot)
            case .notKnown(let reason) where !config.isUnknown: return .notKnown(reason)
            default: break
            }
        }
        return .known(.onDemand)
    }

    private static func unknown(_ reason: String, part: String) -> CapacityClaim {
        CapacityClaim(
            part: part, machines: [.notKnown(reason)], nodes: .notKnown(reason),
            isEncryptedAtRest: GoogleCapacity.encryption)
    }

    private static func product(_ nodes: Provable<Int>, _ zones: Provable<Int>) -> Provable<Int> {
        nodes.flatMap { nodes in
            if nodes == 0 { return .known(0) }
            return zones.flatMap { zones in
                let (product, overflow) = nodes.multipliedReportingOverflow(by: zones)
                return overflow ? .notKnown("the number of nodes is too large to count") : .known(product)
            }
        }
    }
}
