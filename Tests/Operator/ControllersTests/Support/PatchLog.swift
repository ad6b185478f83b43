import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import Synchronization

@testable import Controllers

/// A client with fixed objects that records every patch.
final class PatchLog: ClusterClient {
    private let objects: [ObjectKey: JSONValue]
    private let policies: [JSONValue]
    // A mutex: reconcilers write concurrently.
    private let log = Mutex<[JSONValue]>([])

    init(_ objects: [ObjectKey: JSONValue], policies: [JSONValue] = []) {
        (self.objects, self.policies) = (objects, policies)
    }

    var patches: [JSONValue] { log.withLock { $0 } }

    func get(_ reference: ResourceReference) async throws -> JSONValue? { objects[reference.key] }
    func metadata(of kind: ResourceKind) async throws -> [JSONValue] { kind == GuardPolicy.kind ? policies : [] }
    func create(_ kind: ResourceKind, in namespace: String, _ object: JSONValue) async throws -> JSONValue { object }
    func apply(
        _ reference: ResourceReference, _ manifest: JSONValue, as manager: String, mode: ApplyMode
    ) async throws -> JSONValue { objects[reference.key]?.merging(patch: manifest) ?? manifest }

    func merge(_ reference: ResourceReference, _ patch: JSONValue, into part: PatchedPart) async throws -> JSONValue {
        log.withLock { $0.append(patch) }
        return patch
    }

    func delete(_ reference: ResourceReference, uid: String, resourceVersion: String?) async throws {}
}

extension ControllerServices {
    /// Services with a fixed time and without proofs for approvals.
    static func fixture(on cluster: ClusterCache, _ access: any ClusterClient, at now: Timestamp) -> ControllerServices
    {
        // Nothing watches pods here, and the cluster has none.
        for kind in cluster.workloads.wanted { cluster.workloads.report(.current, of: kind, at: now) }
        let context = ControllerContext(
            client: access, cluster: cluster, now: { now },
            events: EventRecorder(sink: NoEvents(), controller: "test", instance: "test"),
            metrics: InterlockMetrics(), logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        return ControllerServices(
            context: context, lock: AdmissionLock(cluster: cluster), trust: { .unverified },
            reviewer: AccessReviewer(clock: ContinuousClock()))
    }
}

/// The machines of a controller that has read them all, or of one that has just started.
struct KnownMachines: PoolMachineSource {
    /// Why they are unknown; nil if there are none.
    var reason: String?

    func usage(of pool: ObjectKey) -> PoolMachines { reason.map { .unknown($0) } ?? .known([]) }
}
