import InterlockAPI
import KubeCore
import KubeRuntime

/// Puts an admitted object into effect.
protocol Actuator: Sendable {
    associatedtype Resource: GuardedResource

    /// Applies the admitted spec, whatever the object's own spec is. Writes nothing that is up to date already.
    ///
    /// - Parameter status: its fields about the effect, such as cost and replicas, are updated.
    func apply(
        _ admitted: Resource.Spec, of resource: Resource, _ status: inout Resource.Status
    ) async throws -> ReadyState

    /// The result of a newly admitted spec, if applying it requires only the status write; nil otherwise.
    func immediateEffect(on resource: Resource, _ status: inout Resource.Status) -> ReadyState?

    /// Why the object's requested spec could not be put into effect, one sentence per reason.
    func refusals(of resource: Resource) async throws -> [String]

    /// Continues the deletion of an object that may have a finalizer.
    func finalize(_ resource: Resource) async throws -> Outcome

    /// Records events of this kind of object after its status is written.
    func recordEvents(of resource: Resource, _ after: Resource.Status)

    /// The entry that stands for this admission until the cache shows it; nil if the admission reserves nothing.
    ///
    /// - Parameter status: the status that is being written.
    func entry(for resource: Resource, status: Resource.Status) -> AssumedAdmissions.Entry?

    /// Begins and ends leases that are due. Nil if none is due; otherwise the status is written and takes effect at the
    /// next reconcile.
    func advanceLeases(of resource: Resource, now: Timestamp) async throws -> Outcome?

    /// How long until the next lease is due; nil without leases.
    func nextEvent(of resource: Resource, after now: Timestamp) -> Duration?
}

extension Actuator {
    func refusals(of resource: Resource) async throws -> [String] { [] }
    func immediateEffect(on resource: Resource, _ status: inout Resource.Status) -> ReadyState? { nil }

    func advanceLeases(of resource: Resource, now: Timestamp) async throws -> Outcome? { nil }
    func nextEvent(of resource: Resource, after now: Timestamp) -> Duration? { nil }
    func finalize(_ resource: Resource) async throws -> Outcome { .done }
    func recordEvents(of resource: Resource, _ after: Resource.Status) {}
}
