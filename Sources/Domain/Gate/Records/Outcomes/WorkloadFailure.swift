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
    let writes: [RecordedWrite]
    /// `1 pod of Deployment web cannot pull an image (ErrImagePull), with 2 of 2 pods ready`.
    let text: String
    /// A sign that the cause is not among the writes; nil if there is none.
    private(set) var doubt: String?

    /// - Parameters:
    ///   - writes: the open writes that can affect the workload, the oldest first.
    ///   - endpoints: the ready pods that each changed Service selects, by its name.
    init?(
        of workload: WorkloadReading, after writes: [RecordedWrite], endpoints: [String: [PodView]], at now: Timestamp
    ) {
        let baselines: [ObservedWorkload] = writes.compactMap { $0.baseline(of: workload.title) }
        // A later write can have seen the rollout of an earlier one.
        guard let since = writes.first?.at.withoutFraction,
            let before = baselines.filter({ $0.ready > 0 }).min(by: { $0.failing < $1.failing })
        else { return nil }
        self.workload = workload
        for write in writes.reversed() where write.changesEndpoints && workload.ready > 0 {
            guard let problem = endpoints[write.name].flatMap(write.problem(withEndpoints:)) else { continue }
            self.writes = [write]
            text = "\(write.title) \(problem), while \(workload.title) has \(workload.readiness)"
            return
        }
        let aspects: Set<WriteObservation.Aspect> = Set(writes.flatMap { $0.observation?.aspects ?? [] })
        let serving: Int = workload.pods.count { $0.isActive && $0.hasReadyContainers }
        let background = PodFailure.Background(
            since: since, aspects: aspects,
            usualStart: baselines.compactMap(\.startSeconds).max().map { .seconds($0) }, isDown: serving == 0)
        let failures: [PodFailure] = workload.pods.compactMap { PodFailure(of: $0, background, at: now) }
        let hasLostPods: Bool = serving < min(before.ready, workload.desired)
        let isWorse: Bool = before.failing == 0 || (failures.count > before.failing && hasLostPods)
        let own: [RecordedWrite] = writes.filter { $0.kind != .configMap && $0.kind != .service }
        if isWorse, let failure = failures.first {
            self.writes = failure.dependsOnConfiguration ? writes : own
            let count: String = NumberText.count(failures.count { $0 == failure }, "pod")
            text = "\(count) of \(workload.title) \(failure.text), with \(workload.readiness)"
            if failure.dependsOnConfiguration { doubt = otherChange(since: since) }
        } else if before.failing == 0, workload.cannotCreatePods, aspects.contains(.template) {
            self.writes = own
            text = "\(workload.title) cannot create pods, with \(workload.readiness)"
        } else {
            return nil
        }
        guard !self.writes.contains(where: \.changesWhatPodsRun) else { return }
        // Added replicas that cannot start have taken nothing away.
        guard !self.writes.isEmpty, hasLostPods || aspects.contains(.restart) else { return nil }
        doubt = doubt ?? "the agent only started or stopped pods, so also look for an earlier change"
    }

    private func otherChange(since: Timestamp) -> String? {
        let others: [(key: String, value: Timestamp)] = workload.configMapChanges.filter { name, time in
            // The API server's time is in whole seconds, and later than the arrival of the write.
            let isOwn: Bool = writes.contains {
                $0.kind == .configMap && $0.name == name && time >= $0.at + .seconds(-2) && time <= $0.at + .seconds(15)
            }
            // An older change matters only if no write explains the failure, or if it came after them.
            let start: Timestamp =
                writes.contains(where: \.changesWhatPodsRun) ? since + .seconds(1) : since + (.zero - Self.recentChange)
            return !isOwn && time >= start
        }.sorted { $0.key < $1.key }
        return others.first.map { "its ConfigMap \($0.key) was also changed, at \($0.value)" }
    }
}

extension RecordedWrite {
    var changesEndpoints: Bool {
        kind == .service && changes.contains { $0.path.hasPrefix("/spec/selector") || $0.path.hasPrefix("/spec/ports") }
    }

    fileprivate var changesWhatPodsRun: Bool {
        kind == .configMap || verb == .create || observation?.aspects.contains(.template) == true
    }

    /// A port number proves nothing, because pods need not declare their ports.
    fileprivate func problem(withEndpoints pods: [PodView]) -> String? {
        if pods.isEmpty {
            return changes.contains { $0.path.hasPrefix("/spec/selector") } ? "selects no ready pod" : nil
        }
        let declared: [JSONValue] = pods.flatMap { pod in
            ["containers", "initContainers"].flatMap { pod.spec[$0]?.arrayValue ?? [] }
                .flatMap { $0["ports"]?.arrayValue ?? [] }.compactMap { $0["name"] }
        }
        let targets: [JSONValue] = changes.compactMap {
            $0.path.hasSuffix("/targetPort") ? $0.to : $0.to?["targetPort"]
        }
        return targets.first { $0.stringValue != nil && !declared.contains($0) }.map {
            "targets the port \($0.text()), which none of its pods has"
        }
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
        let changes: [String] = writes.suffix(3).map { "\"\(VerdictGroup.short($0.summary, to: 200))\"" }
        let earlier: [String] = writes.count > 3 ? [NumberText.count(writes.count - 3, "earlier write")] : []
        message = "\(failures.text), after \((changes + earlier).inWords) by agent \(writes.last?.agent ?? "")"
        guard let doubt = failures.doubt else { return }
        message += "; \(doubt)"
        isDoubtful = true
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
