import InterlockAPI
import JSON
import KubeCore
import Text

/// A workload that is worse off than before some writes.
struct WorkloadFailure {
    /// A ConfigMap that changed within this time before the writes can be the cause instead.
    private static let recentChange: Duration = .seconds(1_800)

    let workload: WorkloadReading
    /// Those that can have a part in it, the oldest first. Not empty.
    private(set) var writes: [RecordedWrite]
    /// `1 pod of Deployment web cannot pull an image (ErrImagePull), with 2 of 2 pods ready`.
    let text: String
    /// A sign that the cause is not among the writes; nil if there is none.
    private(set) var doubt: String?

    /// - Parameters:
    ///   - writes: the open writes that can affect the workload and are not known to work, the oldest first.
    ///   - all: the same with those that worked.
    ///   - wasFailing: whether the previous reading showed a failure.
    ///   - rolledOutAt: when all pods were last seen ready with the template of the writes.
    init?(
        of workload: WorkloadReading, after writes: [RecordedWrite], among all: [RecordedWrite],
        services: [ServiceReading], wasFailing: Bool,
        rolledOutAt: Timestamp?, at now: Timestamp
    ) {
        let baselines: [ObservedWorkload] = writes.compactMap { $0.baseline(of: workload.title) }
        // A later write can have seen the rollout of an earlier one.
        guard let since = writes.first?.at.withoutFraction,
            let before = baselines.filter({ $0.ready > 0 }).min(by: { $0.failing < $1.failing })
        else { return nil }
        self.workload = workload
        for write in writes.reversed()
        where workload.ready > 0 || (workload.desired == 0 && write.kind == .service && write.verb == .update) {
            guard let problem = services.lazy.compactMap({ $0.problem(after: write, of: workload) }).first else {
                continue
            }
            // The earlier selector finds no pods either until the workload has its replicas back.
            self.writes = writes.filter {
                $0.id == write.id || (workload.desired == 0 && $0.title == workload.title && $0.at >= write.at)
            }
            text = "\(problem), while \(workload.title) has \(workload.readiness)"
            return
        }
        let aspects: Set<WriteObservation.Aspect> = Set(writes.flatMap { $0.observation?.aspects ?? [] })
        let serving: Int = workload.pods.count { $0.isActive && $0.hasReadyContainers }
        let background = PodFailure.Background(
            since: since, aspects: aspects,
            usualStart: baselines.compactMap(\.startSeconds).max().map { .seconds($0) }, isDown: serving == 0,
            hasNewConfiguration: writes.contains { $0.kind == .configMap },
            missingConfigMaps: workload.missingConfigMaps, refusals: workload.refused)
        let failures: [PodFailure] = workload.pods.compactMap { PodFailure(of: $0, background, at: now) }
        let hasLostPods: Bool = serving < min(before.ready, workload.desired)
        let recovered: Int = workload.recovered(since: since, countsRestarts: failures.allSatisfy(\.isAtStart))
        let hasStoppedLastPods: Bool =
            serving == 0 && before.isRolledOut != true
            && workload.pods.count(where: \.isActive) < before.ready + before.failing
        let isWorse: Bool =
            before.failing <= recovered || (hasLostPods && (failures.count > before.failing || hasStoppedLastPods))
        let own: [RecordedWrite] = writes.filter { $0.kind != .configMap && $0.kind != .service }
        let left: String = writes.last?.baseline(of: workload.title)?.template ?? ""
        if isWorse, let failure = failures.first(where: { $0 != .slowStart }) ?? failures.first {
            self.writes = failure.dependsOnConfiguration ? writes : own
            let count: String = NumberText.count(failures.count { $0 == failure }, "pod")
            text = "\(count) of \(workload.title) \(failure.text), with \(workload.readiness)"
            if failure.dependsOnConfiguration { doubt = otherChange(than: all, since: since, toTemplate: left) }
            if failure == .slowStart { doubt = doubt ?? "it may still be starting, which a startup probe would show" }
            // The template has worked, so something that only new pods read has probably changed.
            if let rolledOutAt, !writes.contains(where: { $0.kind == .configMap }),
                workload.pods.allSatisfy({
                    PodFailure(of: $0, background, at: now) == nil || $0.createdAt ?? now > rolledOutAt
                })
            {
                doubt = doubt ?? "its pods were ready after the write, and only their replacements fail"
            }
            if !workload.hasSpec(of: left) {
                keepWritesInForce(for: failure, wasFailing: wasFailing, hasWorked: rolledOutAt != nil)
            }
            dropWrites(unrelatedTo: failure)
        } else if before.failing == 0, workload.cannotCreatePods, aspects.contains(.template),
            workload.hasSpec(of: left), hasLostPods || workload.updated < before.ready
        {
            self.writes = own
            text = "\(workload.title) cannot create pods, with \(workload.readiness)"
            dropWrites(unrelatedTo: nil)
        } else if workload.kind == .daemonSet, workload.desired == 0, aspects.contains(.placement),
            workload.hasSpec(of: left)
        {
            self.writes = own.filter { $0.observation?.aspects.contains(.placement) == true }
            text = "\(workload.title) selects no node"
        } else {
            return nil
        }
        let authors: Set<String> = Set(self.writes.filter(\.changesWhatPodsRun).map(\.agent))
        if authors.isEmpty {
            // Added replicas that cannot start have taken nothing away.
            guard !self.writes.isEmpty, hasLostPods || aspects.contains(.restart) else { return nil }
            doubt = doubt ?? "the agent only started or stopped pods, so also look for an earlier change"
        } else {
            self.writes.removeAll { !authors.contains($0.agent) }
            if authors.count > 1 { doubt = doubt ?? "it is unknown whose write matters" }
        }
    }

    /// The report's command rolls back all its writes, so it must not name a repair or a scale-up that came before the failure.
    ///
    /// - Parameter failure: nil if no pod was created.
    private mutating func dropWrites(unrelatedTo failure: PodFailure?) {
        if writes.contains(where: \.changesWhatPodsRun) { writes.removeAll { $0.kind == .service } }
        if case .image = failure, writes.contains(where: workload.hasImage) {
            let agents: [String] = writes.filter(\.changesImage).map(\.agent)
            writes.removeAll { !agents.contains($0.agent) }
        }
        if failure != nil, failure != .unschedulable, writes.contains(where: \.changesWhatPodsRun) {
            writes.removeAll { [workload] in
                $0.title == workload.title && $0.verb == .update && $0.observation?.aspects == []
            }
        }
    }

    /// After someone else's change of the pod spec, only a write whose values are still in force can matter.
    private mutating func keepWritesInForce(for failure: PodFailure, wasFailing: Bool, hasWorked: Bool) {
        if case .image = failure {
            writes = writes.filter(workload.hasImage)
            return
        }
        if !wasFailing {
            writes = writes.filter { $0.kind == .configMap || (!hasWorked && workload.mayHaveValue(of: $0)) }
        }
        doubt = "someone else has changed its pod spec since"
    }

    /// - Parameter left: the pod template as the latest write left it.
    private func otherChange(than all: [RecordedWrite], since: Timestamp, toTemplate left: String) -> String? {
        // After a write to a ConfigMap, a restart by someone else only puts that write into effect.
        if workload.template != left, !writes.contains(where: { $0.kind == .configMap }) {
            return "someone else has restarted its pods since"
        }
        let others: [(key: String, value: Timestamp)] = workload.configMapChanges.filter { name, time in
            // The API server's time is in whole seconds, and later than the arrival of the write.
            let isOwn: Bool = all.contains {
                $0.kind == .configMap && $0.name == name && time >= $0.at + .seconds(-2) && time <= $0.at + .seconds(4)
            }
            // An older change matters only if no write explains the failure, or if no pod has become ready with it.
            let isExplained: Bool =
                writes.contains(where: \.changesWhatPodsRun)
                && (workload.firstReadyStart(after: time) != nil
                    || all.contains { $0.baseline(of: workload.title)?.startedAt.map { $0 >= time } == true })
            return !isOwn && (time > since || (!isExplained && since - time <= Self.recentChange))
        }.sorted { $0.key < $1.key }
        return others.first.map { "its ConfigMap \($0.key) was also changed, at \($0.value)" }
    }
}

extension RecordedWrite {
    var changesImage: Bool { changes.contains { $0.path.hasSuffix("/image") } }

    var changesWhatPodsRun: Bool {
        kind == .configMap || verb == .create || observation?.aspects.contains(.template) == true
    }
}

extension Regression {
    /// Further writes are left to `interlock rollback --agent`.
    private static let mostWrites: Int = 20

    /// - Parameters:
    ///   - failures: that share a write. Not empty.
    ///   - writes: the oldest first.
    init(of failures: [WorkloadFailure], after writes: [RecordedWrite], at now: Timestamp) {
        self.init()
        at = now.withoutFraction
        kind = failures[0].workload.kind
        name = failures[0].workload.name
        user = writes.last?.user ?? ""
        self.writes = writes.suffix(Self.mostWrites).reversed().map(\.id)
        policies = writes.flatMap { $0.observation?.policies ?? [] }.withoutRepetition
        let isShared: Bool = Set(writes.map(\.agent)).count > 1
        let changes: [String] = writes.suffix(3).map {
            "\"\(VerdictGroup.short($0.summary, to: 200))\"" + (isShared ? " by agent \($0.agent)" : "")
        }
        let earlier: [String] = writes.count > 3 ? [NumberText.count(writes.count - 3, "earlier write")] : []
        message = "\(failures.text), after \((changes + earlier).inWords)"
        if !isShared { message += " by agent \(writes.last?.agent ?? "")" }
        if let doubt = failures.doubt { (message, isDoubtful) = ("\(message); \(doubt)", true) }
        let lost: [String] = writes.filter { $0.omission != nil }.map(\.title).withoutRepetition
        if !lost.isEmpty {
            message += "; a rollback cannot restore \(Array(lost.prefix(3)).inWords), so apply the earlier manifest"
        }
    }

    /// The arguments of the command that rolls the writes back.
    package var rollbackArguments: String {
        "rollback \(writes.map { "write/\($0)" }.joined(separator: " ")) -n \(namespace)"
    }
}

extension [WorkloadFailure] {
    var text: String { prefix(5).map(\.text).joined(separator: "; ") }

    /// Nil unless each failure has one.
    var doubt: String? { allSatisfy { $0.doubt != nil } ? first?.doubt : nil }
}
