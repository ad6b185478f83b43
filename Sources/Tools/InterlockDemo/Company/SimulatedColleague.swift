import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Logging

/// Gives the second approval, some seconds after the visitor gave the first.
struct SimulatedColleague: Sendable {
    /// Time for the visitor to see that one approval is not enough.
    private static let delay = Duration.seconds(6)

    let name: String
    let session: ClusterSession
    let visitor: String
    let logger: Logger

    func run() async {
        await withDiscardingTaskGroup { group in
            for kind in [AgentTask.kind, GPUNodePool.kind, AgentConfig.kind] {
                group.addTask { await session.followAll(kind, logger: logger) { try await second($0, kind) } }
            }
        }
    }

    private func second(_ json: JSONValue, _ kind: ResourceKind) async throws {
        guard GuardedFacts(json).state(of: kind) == TaskPhase.awaitingApproval.rawValue else { return }
        let object = try GuardedObject(json: json, kind: kind)
        let given = object.approvals?.given.filter { $0.counts && $0.answer == .approve } ?? []
        guard let first = given.first(where: { $0.by == visitor }), !given.contains(where: { $0.by == name }) else {
            return
        }
        try await Task.sleep(for: Self.delay)
        try await session.inNamespace(object.metadata.namespace).answer(
            .approve, to: GuardedReference(kind: kind, name: object.metadata.name), digest: first.digest,
            justification: "Simulated by the demo: \(name) agrees with \(visitor).")
    }
}
