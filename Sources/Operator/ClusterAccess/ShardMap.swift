import KubeCore

/// Assigns namespaces to leaders. Every process and every version must compute the same result.
///
/// A namespace belongs to shard FNV-1a-64(its name in UTF-8) mod `count`. Cluster-scoped objects belong to shard 0,
/// which also makes the admissions of all namespaces (`ReconcileRole`).
public struct ShardMap: Sendable, Hashable {
    /// The most shards. The controller's role names this many leader-election leases.
    public static let limit = 16

    /// At least 1.
    public let count: Int

    /// - Parameter count: values below 1 count as 1.
    public init(count: Int = 1) {
        self.count = max(count, 1)
    }

    public func shard(ofNamespace name: String) -> Int {
        guard !name.isEmpty else { return 0 }
        return Int(name.nameHash % UInt64(count))
    }

    package func shard(of key: ObjectKey) -> Int { shard(ofNamespace: key.namespace) }

    /// The leader-election lease of a shard. Shard 0 has the base name, so that a controller without shards is no
    /// special case.
    public static func lease(_ base: ObjectKey, shard: Int) -> ObjectKey {
        shard == 0 ? base : ObjectKey(namespace: base.namespace, name: "\(base.name)-\(shard)")
    }
}
