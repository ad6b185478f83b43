import InterlockAPI
import JSON
import KubeCore
import Machines
import Text

/// Why Interlock cannot set the size of a managed node group.
extension NodeGroupProvider {
    /// The group with the size that it has to get.
    func plan(
        for pool: AdmittedPool, _ observed: CapacityObservation
    ) throws(ProvisioningError) -> (group: ObservedGroup, size: NodeGroupSize) {
        if let missing = observed.capabilities.error(using: layout.resource) { throw missing }
        let title = reference(of: pool).title
        guard let group = group(of: pool, observed) else {
            throw ProvisioningError(
                .targetMissing, "\(title) does not exist; create it, or correct spec.provider.nodeGroup")
        }
        if let error = group.target.error(for: pool) { throw error }
        if let pause = layout.pauses.first(where: { $0.isSet(in: group.object) })?.path.last {
            throw ProvisioningError(
                .paused,
                "with the annotation \(pause), \(layout.operatorName) does not apply \(title), so Interlock does not change it; remove the annotation"
            )
        }
        // Config Connector cannot create a node pool that has both sizes.
        if let initial = layout.initialSize, group.object.count(at: initial) ?? 0 > 0, !group.exists,
            group.source != .nodes, !pool.records(group.object)
        {
            throw ProvisioningError(
                .targetMissing,
                "\(layout.operatorName) has not created \(title) yet, so Interlock does not change it; wait until it exists"
            )
        }
        guard
            let size = NodeGroupSize(
                group, floor: max(0, pool.spec.floor), size: max(0, pool.spec.desiredReplicas),
                wasAutoscaled: pool.wasAutoscaled)
        else {
            throw ProvisioningError(
                .unconfirmedType,
                "\(title) counts its nodes per zone, but lists no zones; set its spec.nodeLocations, or wait until \(layout.operatorName) has created it"
            )
        }
        if !pool.records(group.object), let error = surplus(of: group, above: size, in: pool.spec) { throw error }
        return (group, size)
    }

    /// Why taking the group over could remove nodes.
    private func surplus(
        of group: ObservedGroup, above size: NodeGroupSize, in spec: GPUNodePoolSpec
    ) -> ProvisioningError? {
        let (facts, title) = (group.facts, group.target.title)
        // The size of an autoscaled group is not what runs, except where the operator enforces it.
        let requested = size.isAutoscaled && layout.autoscaler != nil ? nil : facts.size
        let most = max(group.staying, requested ?? 0, facts.reported ?? 0)
        if most > size.limit {
            let zones = size.limit < spec.desiredReplicas ? " in \(facts.zones.count) zones of equal size" : ""
            let needed = facts.step.map { (most + $0 - 1) / $0 * $0 } ?? most
            return ProvisioningError(
                .conflict,
                "\(title) has \(NumberText.count(most, "node")), but the pool allows \(size.limit)\(zones), so Interlock does not take it over; set spec.replicas to \(needed), and scale down afterward"
            )
        }
        guard group.source == .unknown, group.exists, size.limit < facts.limit ?? .max else { return nil }
        let advice = facts.limit.map { "set spec.replicas to its maximum of \($0)" } ?? "set its size"
        return ProvisioningError(
            .conflict,
            "the nodes of \(title) are unknown, and may be more than the pool allows, so Interlock does not take it over; \(advice), or annotate it with \(NodeGroupKey.cluster)=this if they join this cluster"
        )
    }

    /// Why the group's machines are not those that were admitted, and priced.
    func mismatch(of group: ObservedGroup, with spec: GPUNodePoolSpec) -> ProvisioningError? {
        let (facts, title) = (group.facts, group.target.title)
        guard !facts.instanceTypes.isEmpty else {
            let hasTemplate = layout.template.flatMap(group.object.value(at:)) != nil
            let advice =
                hasTemplate
                ? "the annotation \(PoolKey.instanceType) to the one in its launch template"
                : layout.machineTypes.joined(separator: ".")
            return ProvisioningError(
                .unconfirmedType,
                "\(title) does not declare its instance type, so the pool can only scale down; its author must set \(advice)"
            )
        }
        return Self.difference(of: facts, from: spec).map { found, admitted in
            ProvisioningError(
                .unconfirmedType,
                "\(title) has \(ProviderConditions.bounded(found)), but the pool has \(admitted), so the pool can only scale down; make them match"
            )
        }
    }

    private static func difference(
        of facts: NodeGroupFacts, from spec: GPUNodePoolSpec
    ) -> (found: String, admitted: String)? {
        let types = spec.allInstanceTypes
        if let other = facts.instanceTypes.first(where: { type in
            !types.contains { $0.lowercased() == type.lowercased() }
        }) {
            let place = facts.isTypeDeclared ? " in its annotation \(PoolKey.instanceType)" : ""
            return ("the instance type \(other)\(place)", types.isEmpty ? "none" : types.joined(separator: ", "))
        }
        if facts.instanceTypes.contains(where: MachineType.acceptsAttachedGPUs) {
            let count = facts.accelerators.reduce(0) { $0 + $1.count }
            let classes = facts.accelerators.map { MachineType.gpuClass(ofGoogleAccelerator: $0.type) ?? $0.type }
            if count != spec.gpusPerNode || !classes.allSatisfy(spec.allGPUClasses.contains) {
                let found = count == 0 ? "no accelerator" : "\(count) \(classes.joined(separator: " and "))"
                return ("\(found) per node", "\(spec.gpusPerNode) \(spec.allGPUClasses.joined(separator: " or "))")
            }
        }
        if !spec.allCapacityTypes.contains(facts.capacityType) {
            return (
                "the capacity type \(facts.capacityType.rawValue)",
                spec.allCapacityTypes.map(\.rawValue).joined(separator: " or ")
            )
        }
        if let region = facts.region, region != spec.region { return ("the region \(region)", spec.region) }
        let zones = facts.zones.map { Int($0) == nil ? $0 : "\(spec.region)-\($0)" }
        guard !spec.zones.isEmpty, let other = zones.first(where: { !spec.zones.contains($0) }) else { return nil }
        return ("the zone \(other)", spec.zones.joined(separator: ", "))
    }
}
