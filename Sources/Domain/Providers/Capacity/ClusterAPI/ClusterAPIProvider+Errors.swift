import InterlockAPI
import JSON
import KubeCore

/// Why Interlock cannot set the size of a MachineDeployment or MachinePool.
extension ClusterAPIProvider {
    func error(for pool: AdmittedPool, _ observed: CapacityObservation) -> ProvisioningError? {
        if let missing = observed.capabilities.error(using: kind) { return missing }
        let name = describe(pool)
        guard let target = observed.target else {
            return ProvisioningError(
                .targetMissing,
                "\(name) does not exist; create it without spec.replicas, or correct spec.provider.clusterAPI")
        }
        if let error = named(target, by: pool).error(for: pool) { return error }
        if let manager = annotation(ClusterAPIKey.replicasManagedBy, of: target), manager != "false" {
            return ProvisioningError(
                .conflict,
                "\"\(ProviderConditions.bounded(manager))\" sets the size of \(name); remove the annotation \(ClusterAPIKey.replicasManagedBy), or delete the pool"
            )
        }
        return unconfirmedType(pool, target, name) ?? pause(of: target, name)
    }

    /// Only the author of the machine template knows the instance type. Without the annotation, a pool could name a
    /// cheap instance type and get expensive machines.
    private func unconfirmedType(
        _ pool: AdmittedPool, _ target: JSONValue, _ name: String
    ) -> ProvisioningError? {
        let type = pool.spec.instanceType ?? ""
        guard let confirmed = annotation(PoolKey.instanceType, of: target), !confirmed.isEmpty else {
            return ProvisioningError(
                .unconfirmedType,
                "\(name) does not declare its instance type; its author must set the annotation \(PoolKey.instanceType)"
            )
        }
        guard confirmed != type else { return nil }
        return ProvisioningError(
            .unconfirmedType,
            "\(name) has the instance type \(ProviderConditions.bounded(confirmed)) in its annotation \(PoolKey.instanceType), but the pool has \(type.isEmpty ? "none" : type); make them match"
        )
    }

    /// The field `spec.paused` of a MachineDeployment pauses only rollouts. Cluster API still changes its size.
    func pause(of target: JSONValue, _ name: String) -> ProvisioningError? {
        let place: String
        if annotation(ClusterAPIKey.paused, of: target) != nil {
            place = "its annotation \(ClusterAPIKey.paused)"
        } else if target.isTrue(condition: "Paused") {
            place = "its cluster"
        } else {
            return nil
        }
        return ProvisioningError(.paused, "\(place) pauses \(name), so Interlock does not change it; unpause it")
    }

    private func annotation(_ key: String, of target: JSONValue) -> String? {
        target[path: "metadata", "annotations", key]?.stringValue
    }
}
