import InterlockAPI
import JSON
import KubeCore

/// Finds the workloads that lose their traffic when a Service is deleted or pointed elsewhere.
extension EffectSearch {
    mutating func backends(of serving: [PodView], selectedBy selector: [String: String]) -> [ServiceBackend] {
        var backends: [ServiceBackend] = []
        for pod in serving {
            guard let workload = workload(of: pod) else { continue }
            let wasSelected: Bool = wasSelectedFromStart(pod, by: selector)
            if let index = backends.firstIndex(where: { $0.workload.uid == workload.uid }) {
                backends[index].wasSelected = backends[index].wasSelected || wasSelected
            } else {
                backends.append(ServiceBackend(workload: workload, wasSelected: wasSelected))
            }
        }
        // They tell whether a workload is still its creator's own.
        if !backends.isEmpty { _ = answer(to: .autoscalers) }
        return backends
    }

    /// Nil if the workload is gone, and its pod is about to follow.
    private mutating func workload(of pod: PodView) -> RelatedObject? {
        guard let (owner, name) = pod.workload, let kind = Neighbors.podOwners.first(where: { $0.name == owner }) else {
            return RelatedObject(pod.object, of: .pod)
        }
        return answer(to: .all(kind))?.first { Self.name(of: $0) == name }.map { RelatedObject($0, of: kind) }
    }

    /// Times have whole seconds, so a pod from the same second as the Service counts as older.
    private func wasSelectedFromStart(_ pod: PodView, by selector: [String: String]) -> Bool {
        guard let start = change.state.createdAt, let created = pod.createdAt else { return true }
        let isLabeledSince: Bool = FieldWriter.all(of: pod.object).contains { writer in
            writer.manager.isRunByPerson && writer.hasWritten(after: start)
                && selector.keys.contains { writer.owns(["metadata", "labels", $0]) }
        }
        return created <= start && !isLabeledSince
    }
}
