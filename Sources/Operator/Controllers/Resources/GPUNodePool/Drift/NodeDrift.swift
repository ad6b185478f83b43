import InterlockAPI
import KubeCore
import Providers

/// Nodes of a pool that Interlock did not admit.
///
/// A node counts as drift only if the same spec has been admitted for `patience`: a provider starts new nodes before it
/// removes old ones, and takes time to remove surplus nodes.
struct NodeDrift: Sendable, Hashable {
    private static let maximumMessages = 8

    var nodes: [PoolMachine]
    var admitted: GPUNodePoolSpec
    /// When this spec was admitted.
    var since: Timestamp?
    var scaling: [ScaleRecord]
    /// How long a provider may take to make a node.
    var patience: Duration

    /// The drift, and when to check again if nodes may become drift without a change.
    func message(at now: Timestamp) -> (message: String?, next: Duration?) {
        var messages: [String] = []
        var next: Duration?
        let staying = nodes.filter { !$0.isDraining }
        let most = staying.isEmpty ? 0 : mostAdmitted(lately: now)
        let old = Self.size(of: staying.filter { now - $0.created >= patience })
        if old > most {
            let minutes = patience.components.seconds / 60
            let nodes = "\(admitted.sizeText(old)) \(old == 1 ? "exists" : "exist")"
            messages.append(
                "\(nodes), but at most \(most) \(most == 1 ? "was" : "were") admitted in the last \(minutes) min")
        } else if Self.size(of: staying) > admitted.desiredReplicas {
            next = .seconds(60)
        }
        let isSettled = since.map { now - $0 >= patience } ?? false
        for node in staying {
            let deviations = node.deviations(from: admitted)
            if deviations.isEmpty { continue }
            // The provider created it at least a minute after the admission, so it knew the admitted spec.
            let isNew = since.map { node.created > $0 + .seconds(60) } ?? false
            if isSettled || isNew {
                if messages.count < Self.maximumMessages { messages += deviations.map(\.message) }
            } else {
                next = .seconds(60)
            }
        }
        return (messages.isEmpty ? nil : messages.joined(separator: "; "), next)
    }

    private static func size(of nodes: [PoolMachine]) -> Int { nodes.reduce(0) { $0 + $1.size } }

    private func mostAdmitted(lately now: Timestamp) -> Int {
        // The oldest record within this time also contains the number before it.
        scaling.filter { record in record.at.map { now - $0 < patience } ?? true }
            .reduce(admitted.desiredReplicas) { max($0, $1.from, $1.to) }
    }
}
