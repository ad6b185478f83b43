import InterlockAPI
import JSON
import KubeCore

/// The name and the owner of a NodePool.
extension KarpenterProvider {
    static let googleGroup = "karpenter.k8s.gcp"

    /// The name of a new NodePool for the pool. NodePools have no namespace.
    public static func name(for pool: ObjectKey) -> String { NodePoolName.of(pool) }

    /// A NodePool keeps its earlier name, because Kubernetes cannot rename it. On Google, no machine could have that
    /// name: Compute Engine does not accept dots.
    func name(of pool: AdmittedPool) -> String {
        let earlier = Self.earlierTarget(of: pool.key)
        let isKept = pool.recordedTarget == earlier && karpenter.nodeClassRef.group != Self.googleGroup
        return isKept ? NodePoolName.earlier(of: pool.key) : NodePoolName.of(pool.key)
    }

    public static func earlierTarget(of pool: ObjectKey) -> ResourceReference? {
        ResourceReference(kind: .nodePool, key: ObjectKey(name: NodePoolName.earlier(of: pool)))
    }

    public static func isEarlierTarget(_ object: JSONValue, of pool: AdmittedPool) -> Bool {
        if isOwned(object, by: pool) { return true }
        // A deleted pool with the same name left it. If the pool still uses the name, it takes the NodePool over.
        var recorded = pool
        recorded.recordedTarget = earlierTarget(of: pool.key)
        return KarpenterProvider(pool.spec.provider)?.target(of: recorded) == recorded.recordedTarget
            && isNamed(object, after: pool.key)
    }

    /// Whether Interlock created the NodePool for exactly this pool. A user may have removed the annotation with the
    /// UID. The NodePool still belongs to the pool then, because its nodes would otherwise run forever.
    static func isOwned(_ target: JSONValue, by pool: AdmittedPool) -> Bool {
        if pool.records(target) { return true }
        if isForeign(target, to: pool) { return false }
        return target[path: "metadata", "annotations", PoolKey.uid] != nil
            || FieldOwners(of: target).managers.contains(ProviderFieldManager.name)
    }

    /// Whether the NodePool names another pool, or none.
    static func isForeign(_ target: JSONValue, to pool: AdmittedPool) -> Bool {
        if pool.records(target) { return false }
        if let uid = target[path: "metadata", "annotations", PoolKey.uid]?.stringValue {
            return uid.isEmpty || uid != pool.uid
        }
        return !isNamed(target, after: pool.key)
    }

    /// Whether Interlock created the NodePool for a pool with this namespace and name, whatever its UID was.
    package static func wasCreated(_ target: JSONValue, for pool: ObjectKey) -> Bool {
        target[path: "metadata", "annotations", PoolKey.uid]?.stringValue?.isEmpty == false
            && isNamed(target, after: pool)
    }

    /// Whether the labels name a pool with this name. It may have been an earlier one.
    static func isNamed(_ target: JSONValue, after pool: ObjectKey) -> Bool {
        let labels = target[path: "metadata", "labels"]
        return poolLabels(of: pool).allSatisfy { labels?[$0.key] == $0.value }
    }

    /// The labels with which people find the objects of a pool. No decision trusts them alone.
    static func poolLabels(of pool: ObjectKey) -> JSONObject {
        [
            PoolKey.namespace: .string(TruncatedName.of(pool.namespace, to: 63)),
            PoolKey.name: .string(TruncatedName.of(pool.name, to: 63)),
        ]
    }
}
