import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Finds machines and Nodes by the target to which they belong.
enum MachineIndex {
    static let index = Index<JSONValue>("target") { object in
        guard let json = object.value, let target = MachineProviders.target(ofMachine: json) else {
            return []
        }
        return [target.indexValue]
    }

    static let aliasName = "alias"

    /// Finds targets by the name under which their machines know them, if that is another one.
    static func aliases(of kind: ResourceKind) -> Index<JSONValue> {
        Index<JSONValue>(aliasName) { object in
            let target = ResourceReference(kind: kind, key: object.key)
            guard let alias = MachineProviders.provider(ofTargets: kind)?.alias(of: target, object: object.value),
                alias != target
            else { return [] }
            return [alias.indexValue]
        }
    }
}

/// Finds pools by their targets.
enum ProviderIndex {
    static let name = "provider"

    static let index = Index<GPUNodePool>(name) { targets(of: $0).map(\.indexValue) }

    /// The targets of the admitted and the requested spec, and the one recorded in the status, which the pool may not
    /// have released yet.
    static func targets(of object: CachedObject<GPUNodePool>) -> Set<ResourceReference> {
        guard let pool = object.value else { return [] }
        let specs = [pool.status.admitted, pool.spec].compactMap(\.self)
        var targets = Set(specs.compactMap { pool.target(of: $0) })
        if let recorded = pool.recordedTarget { targets.insert(recorded.reference) }
        return targets
    }
}

extension ResourceReference {
    var indexValue: String { "\(kind.plural)/\(key)" }
}

extension GPUNodePool {
    func target(of spec: GPUNodePoolSpec) -> ResourceReference? {
        guard case .provider(let provider) = ProviderChoice(for: spec) else { return nil }
        return provider.target(of: AdmittedPool(self, with: spec))
    }

    var recordedTarget: RecordedTarget? { status.provider.flatMap { RecordedTarget($0, of: key) } }
}

extension ClusterCache {
    /// The pools with this target.
    func pools(at target: ResourceReference) -> [ObjectKey] {
        pools.store.objects(index: ProviderIndex.name, value: target.indexValue).map(\.key)
    }

    /// The error if another pool's status records the object. Annotations on the object do not count, because other
    /// users can write them.
    func conflict(over object: JSONValue, at target: ResourceReference, with pool: GPUNodePool) -> ProvisioningError? {
        guard let uid = object[path: "metadata", "uid"]?.stringValue, pool.status.provider?.uid != uid else {
            return nil
        }
        let owner = pools(at: target).first { key in
            guard key != pool.key, let other = pools.store[key]?.value else { return false }
            return other.status.provider?.uid == uid
        }
        return owner.map {
            ProvisioningError(
                .conflict,
                "\(target.kind.kind) \(target.key.name) belongs to GPUNodePool \($0); delete that pool, or name another object"
            )
        }
    }
}
