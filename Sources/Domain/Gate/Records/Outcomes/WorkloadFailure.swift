import InterlockAPI
import KubeCore
import Text

/// A workload that is worse off than before some writes.
struct WorkloadFailure {
    let workload: WorkloadReading
    /// Those that can have a part in it, the oldest first. Not empty.
    let writes: [RecordedWrite]
    /// `1 pod of Deployment web cannot pull an image (ErrImagePull), with 2 of 2 pods ready`.
    let text: String

    /// - Parameters:
    ///   - writes: the open writes that can affect the workload, the oldest first.
    ///   - emptyServices: the names of the Services that select no ready pod.
    init?(of workload: WorkloadReading, after writes: [RecordedWrite], emptyServices: Set<String>, at now: Timestamp) {
        let baselines: [ObservedWorkload] = writes.compactMap { $0.baseline(of: workload.title) }
        // A later write can have seen the rollout of an earlier one.
        guard let since = writes.first?.at.withoutFraction,
            let before = baselines.filter({ $0.ready > 0 }).min(by: { $0.failing < $1.failing })
        else { return nil }
        self.workload = workload
        if let write = writes.last(where: { $0.changesSelector && emptyServices.contains($0.name) }), workload.ready > 0
        {
            self.writes = [write]
            text = "\(write.title) selects no ready pod, while \(workload.title) has \(workload.readiness)"
            return
        }
        let aspects: Set<WriteObservation.Aspect> = Set(writes.flatMap { $0.observation?.aspects ?? [] })
        let serving: Int = workload.pods.count { $0.isActive && $0.hasReadyContainers }
        let background = PodFailure.Background(
            since: since, aspects: aspects,
            usualStart: baselines.compactMap(\.startSeconds).max().map { .seconds($0) }, isDown: serving == 0)
        let failures: [PodFailure] = workload.pods.compactMap { PodFailure(of: $0, background, at: now) }
        let isWorse: Bool =
            before.failing == 0 || (failures.count > before.failing && serving < min(before.ready, workload.desired))
        let own: [RecordedWrite] = writes.filter { $0.title == workload.title }
        if isWorse, let failure = failures.first {
            self.writes = failure.dependsOnConfiguration ? writes : own
            let count: String = NumberText.count(failures.count { $0 == failure }, "pod")
            text = "\(count) of \(workload.title) \(failure.text), with \(workload.readiness)"
        } else if before.failing == 0, workload.cannotCreatePods, aspects.contains(.template) {
            self.writes = own
            text = "\(workload.title) cannot create pods, with \(workload.readiness)"
        } else {
            return nil
        }
        if self.writes.isEmpty { return nil }
    }
}

extension RecordedWrite {
    var changesSelector: Bool { kind == .service && changes.contains { $0.path.hasPrefix("/spec/selector") } }
}

extension Regression {
    /// Further writes are left to `interlock rollback --agent`.
    private static let mostWrites: Int = 20

    /// - Parameter writes: the oldest first.
    init(of workload: WorkloadReading, _ text: String, after writes: [RecordedWrite], at now: Timestamp) {
        self.init()
        at = now.withoutFraction
        kind = workload.kind
        name = workload.name
        user = writes.last?.user ?? ""
        self.writes = writes.suffix(Self.mostWrites).reversed().map(\.id)
        policies = writes.flatMap { $0.observation?.policies ?? [] }.withoutRepetition
        let changes: [String] = writes.suffix(3).map { "\"\(VerdictGroup.short($0.summary, to: 200))\"" }
        let earlier: [String] = writes.count > 3 ? [NumberText.count(writes.count - 3, "earlier write")] : []
        message = "\(text), after \((changes + earlier).inWords) by agent \(writes.last?.agent ?? "")"
    }

    /// The arguments of the command that rolls the writes back.
    package var rollbackArguments: String {
        "rollback \(writes.map { "write/\($0)" }.joined(separator: " ")) -n \(namespace)"
    }
}
