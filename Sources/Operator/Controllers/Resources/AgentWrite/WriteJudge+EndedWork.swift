import Gate
import InterlockAPI
import JSON
import KubeCore

/// Helm and agents go on as soon as a Job has finished or a workload is deleted, which can be before the watch or the ledger
/// has seen that. Its GPUs must not get the next write refused.
extension WriteJudge {
    private static let watchPatience: Duration = .seconds(1)
    private static let watchPeriod: Duration = .milliseconds(100)

    /// Throws an outdated read, which gets the write judged again, if the verdict may have counted work that has ended.
    func confirmTotals(behind verdict: WriteVerdict, in namespace: String) async throws {
        guard verdict.exceedsTotal, try await releaseEndedWork(in: namespace) else { return }
        throw ControllerError.outdatedRead("the workloads of namespace \(namespace)")
    }

    /// Brings the ledger's workloads of a namespace up to date.
    ///
    /// - Returns: whether any of them has ended or needs less.
    private func releaseEndedWork(in namespace: String) async throws -> Bool {
        func counted() -> [CountedWorkload] {
            context.cluster.countedWorkloads.filter { $0.endedAt == nil && $0.namespace == namespace }
        }
        let before: [CountedWorkload] = counted()
        let finished: Set<String?> = try await finishedUIDs(among: before, in: namespace)
        guard !finished.isEmpty || before.contains(where: { $0.isObserved != true }) else { return false }
        var patience: Duration = Self.watchPatience
        try await pipeline.ledgers.followWorkloads(in: namespace)
        while patience > .zero, counted().contains(where: { finished.contains($0.uid) }) {
            try await clock.sleep(for: Self.watchPeriod)
            patience -= Self.watchPeriod
            try await pipeline.ledgers.followWorkloads(in: namespace)
        }
        let after: [CountedWorkload] = counted()
        return before.contains { old in !after.contains { $0.title == old.title && $0.gpus >= old.gpus } }
    }

    private func finishedUIDs(among entries: [CountedWorkload], in namespace: String) async throws -> Set<String?> {
        var finished: Set<String?> = []
        for kind in [TargetKind.job, .pod] where entries.contains(where: { $0.kind == kind }) {
            let answer: Neighbors.Answer = try await WorkloadReader(context, in: namespace).answer(to: .all(kind))
            guard case .found(let objects) = answer else { continue }
            for object in objects where object.hasFinishedForGood(as: kind) {
                finished.insert(object[path: "metadata", "uid"]?.stringValue ?? "")
            }
        }
        return finished.intersection(entries.map(\.uid))
    }
}
