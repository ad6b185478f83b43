import InterlockAPI
import KubeCore

/// The object for which budget is reserved.
struct ReservationHolder: Sendable, Hashable {
    var kind: ResourceKind
    var key: ObjectKey
    var uid: String

    init<Resource: CustomResource>(_ resource: Resource) {
        kind = Resource.kind
        key = resource.key
        uid = resource.metadata.uid
    }

    init(kind: ResourceKind, _ metadata: ObjectMeta) {
        (self.kind, key, uid) = (kind, ObjectKey(namespace: metadata.namespace, name: metadata.name), metadata.uid)
    }

    /// `kind/namespace/name`.
    var title: String { "\(kind.kind)/\(key.namespace)/\(key.name)" }

    /// Nil if the reservation names neither a task nor a pool.
    init?(_ reservation: Reservation) {
        let parts = reservation.holder.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3, let kind = [AgentTask.kind, GPUNodePool.kind].first(where: { $0.kind == parts[0] })
        else { return nil }
        self.kind = kind
        key = ObjectKey(namespace: parts[1], name: parts[2])
        uid = reservation.uid
    }
}
