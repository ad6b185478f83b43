import InterlockAPI
import KubeCore

/// The lease of one change of a workload. It comes from a grant, the task or its approver, an annotation, or a policy, in
/// this order.
struct PlannedLease: Sendable, Hashable {
    enum Start: Sendable, Hashable {
        case new
        /// The change falls into a running lease, whose end stays.
        case continued
        /// The time starts again for what the workload already has, so all of that is judged as if it were added now.
        case renewed
    }

    static let annotationPath: String =
        "/metadata/annotations/" + InterlockKey.lease.replacingScalars { $0 == "/" ? "~1" : nil }

    var length: DurationString
    var ending: WorkloadEnding
    var start: Start = .new
    /// When the lease began that it continues or renews.
    var since: Timestamp?
    /// The budget of its grant.
    var mostTotal: Money?
    /// Whether the requester has asked for an end before that of its grant or its running lease.
    var isShortened: Bool = false
    /// The length of its grant, for the plan. The rest of that time would change a waiting plan every second.
    var grantLength: DurationString?

    var shownLength: DurationString { grantLength ?? length }
}
