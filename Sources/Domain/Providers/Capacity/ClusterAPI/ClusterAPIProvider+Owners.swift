import Gate
import InterlockAPI
import JSON

extension ClusterAPIProvider {
    /// The manifests that set another size for the target, each with the field that the user has to change.
    package func sizeOwners(of target: JSONValue, resizedTo size: Int) -> [FieldOwner] {
        let isAutoscaled = ClusterAPISize.isAutoscaled(target, wasAutoscaled: false)
        let field = JSONPointer(
            isAutoscaled ? ["metadata", "annotations", ClusterAPIKey.maximumSize] : ClusterAPISize.replicasPath)
        guard let value = target.value(at: field), (value.stringValue ?? value.text()) != String(size) else {
            return []
        }
        let name = isAutoscaled ? "the autoscaler's size annotations" : "replicas"
        let list = clusterAPI.kind == .machinePool ? "machinePools" : "machineDeployments"
        let cluster = ProviderConditions.bounded(target[path: "spec", "clusterName"]?.stringValue ?? "")
        return ObjectManagers(of: target).owners(of: [field.description], in: target).filter { $0.restores != .unknown }
            .map {
                var owner = $0
                owner.object = "\(clusterAPI.kind.rawValue) \(clusterAPI.name)"
                owner.remedy =
                    owner.manager == FieldManager.clusterTopology
                    ? "remove \(name) from its entry in spec.topology.workers.\(list) of Cluster \(cluster)"
                    : "remove \(name) from its manifest"
                return owner
            }
    }
}
