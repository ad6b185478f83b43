import InterlockAPI
import Providers

extension EventReason {
    /// Normal on a pool: more nodes run than were admitted, because some nodes still drain.
    static let surge = "Surge"
}

extension GPUNodePoolStatus {
    /// The capacity that is running and incurring cost above the admitted size, in the pool's unit.
    var surge: Int {
        guard let nodes, let replicas, replicas >= 0 else { return 0 }
        guard let admitted, admitted.countsGPUs else { return max(0, nodes - replicas) }
        return max(0, machines.reduce(0) { $0 + admitted.size(of: $1) } - replicas)
    }

    var surgeMessage: String {
        let size = (admitted ?? GPUNodePoolSpec()).sizeText(surge)
        let subject = "\(size) \(surge == 1 ? "is" : "are")"
        let setting = admitted.flatMap { ProviderChoice(for: $0).machineProvider?.missingDrainLimit }
        let advice =
            setting.map { "; without \($0), a pod that cannot be evicted blocks the removal of its node" } ?? ""
        return
            "\(subject) running and incurring cost in addition to the admitted \(replicas ?? 0), until the drain ends"
            + advice
    }
}
