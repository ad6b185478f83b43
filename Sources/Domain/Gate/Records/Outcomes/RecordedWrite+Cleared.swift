import InterlockAPI
import KubeCore

/// For the open writes of one workload, the oldest first. A report must not name a write that worked, because its command would
/// undo a repair.
extension [RecordedWrite] {
    /// The IDs of those whose pods were ready at a later write, and had run for longer than the present failure takes.
    ///
    /// - Parameter pods: of the workload.
    func cleared(for title: String, seeing pods: [PodView] = [], services: [ServiceReading] = []) -> Set<String> {
        let witnesses: [RecordedWrite] = filter { write in
            write.baseline(of: title).map { $0.failing == 0 && $0.isRolledOut == true } == true
        }
        guard let latest = witnesses.last else { return [] }
        let proof: Duration = pods.compactMap(timeToFailure).max().map { $0 + .seconds(5) } ?? .zero
        let lastChange: Timestamp? = last { $0.changesWhatPodsRun || $0.replacesPods }?.at
        let cleared: [RecordedWrite] = filter { write in
            guard write.kind != .service, write.at < latest.at, let before = write.baseline(of: title) else {
                return false
            }
            let rollout: RecordedWrite? = first { $0.replacesPods && $0.at >= write.at && $0.at < latest.at }
            // Pods can be gone before they were read. Otherwise their times count, because an undo keeps the old ones.
            let isUnseen: Bool = latest.baseline(of: title)?.startedAt == nil
            let start: Timestamp? =
                write.kind == .configMap ? before.readAt ?? (isUnseen ? rollout?.at : nil) : write.at
            // Without another change, a failure needs time to show. So does a Service that has lost its pods.
            let isFollowed: Bool =
                lastChange.map { $0 > start ?? write.at } == true && !services.contains { $0.isAffected(by: write) }
            // The state before a repair is known to be broken, so a rollback to it cannot help.
            let wasFailing: Bool = before.failing > 0 || rollout?.baseline(of: title)?.failing ?? 0 > 0
            if isFollowed, before.ready == 0 || (wasFailing && start != nil) { return true }
            guard let start else { return false }
            return latest.at - start >= (isFollowed ? proof : Swift.max(proof, WriteWatch.clearingTime))
        }
        return Set(cleared.map(\.id))
    }

    /// Nil unless the pod was started after the first write, and has crashed or lost its readiness.
    private func timeToFailure(of pod: PodView) -> Duration? {
        guard let created = pod.createdAt, let first, created >= first.at.withoutFraction else { return nil }
        guard let lost = pod.lostReadinessAt else { return pod.timeToCrash }
        // A running pod sees the new content of a mounted ConfigMap.
        return contains { $0.kind == .configMap && $0.at > created && $0.at <= lost } ? nil : lost - created
    }
}

extension RecordedWrite {
    fileprivate var replacesPods: Bool { kind == .pod || observation?.aspects.isEmpty == false }
}
