import JSON
import KubeRuntime
import Providers

/// A target with its machines and Nodes, as the caches have them.
///
/// Budgets read the machines of all pools again and again, and a Node takes long to decode. So they first ask whether
/// anything has changed.
struct CachedCapacity: Sendable {
    let provider: any MachineProvider.Type
    let target: CachedObject<JSONValue>?
    var machines: [CachedObject<JSONValue>] = []
    /// May include Nodes of other targets with the same alias.
    var nodes: [CachedObject<JSONValue>] = []

    var decodedMachines: [JSONValue] { machines.compactMap(\.value) }

    /// - Parameter object: the target, if the caller has just read it.
    func decodedNodes(of object: JSONValue? = nil) -> [JSONValue] {
        let named = nodes.compactMap(\.value)
        return (object ?? target?.value).map { provider.nodes(named, of: $0) } ?? named
    }

    /// Whether both have the same versions of the same objects.
    func isSame(as other: CachedCapacity) -> Bool {
        target === other.target && machines.elementsEqual(other.machines, by: ===)
            && nodes.elementsEqual(other.nodes, by: ===)
    }
}
