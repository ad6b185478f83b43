import InterlockAPI
import JSON
import KubeCore
import Providers

extension PoolProvisioner {
    /// Taints the nodes that leave, and removes the taint from all others.
    ///
    /// - Returns: false if a Node has to be written again.
    func taint(_ leaving: Set<String>, among nodes: [JSONValue]) async throws -> Bool {
        var isDone = true
        for node in nodes {
            guard let name = node[path: "metadata", "name"]?.stringValue,
                let patch = LeavingTaint.patch(for: node, isLeaving: leaving.contains(name))
            else { continue }
            do {
                let reference = ResourceReference(kind: .node, key: ObjectKey(name: name))
                _ = try await providers.context.client(of: self).merge(reference, patch, into: .object)
            } catch let answer as Status where answer.hasCode(.conflict, .notFound) {
                isDone = false
            } catch let answer as Status where answer.hasCode(.badRequest, .forbidden, .invalid) {
                // The notice and the drain do not depend on the taint.
                isDone = false
                let note = "Interlock is not allowed to change the taint \(LeavingTaint.key) of node \(name): \(answer)"
                providers.context.record(
                    pool, reason: EventReason.nodeLeaving, action: "Taint", note: note, isWarning: true)
            }
        }
        return isDone
    }
}
