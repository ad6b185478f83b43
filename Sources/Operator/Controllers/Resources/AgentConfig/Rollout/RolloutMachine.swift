import InterlockAPI
import KubeCore
import Planning

/// The steps of a rollout as a pure state machine.
enum RolloutMachine {
    /// Mounted ConfigMaps can be this old. A share begins later than it is published, so that it begins for all
    /// runtimes at the same time, and no session changes its revision.
    static let publication = Duration.seconds(120)

    /// Takes the steps that are due.
    ///
    /// - Parameter blocker: why no further session may get the revision now; nil if more may.
    static func advanced(
        _ status: AgentRolloutStatus, by rollout: AgentRollout, blocker: String?, at now: Timestamp
    ) -> AgentRolloutStatus {
        var next = status
        while next.phase.isOpen {
            let share = next.shares.last
            let begun = max(share?.from ?? now, next.stepAt ?? now)
            if rollout.steps.indices.contains(next.step), let pause = rollout.steps[next.step].pause {
                guard let end = pause.duration.map({ begun + $0.duration }) else {
                    next.phase = .paused
                    next.message = "waiting for a user to continue the rollout"
                    return next
                }
                guard end <= now else {
                    next.message = "paused until \(end)"
                    return next
                }
                next.step += 1
                next.stepAt = end
                continue
            }
            if let reason = blocker ?? next.missingMeasurement(rollout.analysis) {
                next.message = reason
                return next
            }
            // A share that has not begun yet has no sessions, so nothing is known about it.
            guard begun <= now || share?.canary != next.revision else {
                next.message = nil
                return next
            }
            let from = now + publication
            guard rollout.steps.indices.contains(next.step) else {
                next.complete(from: from)
                return next
            }
            let weight = rollout.steps[next.step].setWeight ?? 0
            next.append(
                RevisionShare(from: from, stable: share?.stable ?? "", canary: next.revision, weight: weight))
            next.step += 1
            next.stepAt = from
            next.message = nil
        }
        return next
    }

    /// When the next step is due; nil if the rollout waits for a person or has ended.
    static func nextStep(_ status: AgentRolloutStatus, by rollout: AgentRollout, after now: Timestamp) -> Timestamp? {
        guard status.phase == .progressing else { return nil }
        let begun = max(status.shares.last?.from ?? now, status.stepAt ?? now)
        guard rollout.steps.indices.contains(status.step), let pause = rollout.steps[status.step].pause?.duration
        else { return begun > now ? begun : nil }
        return begun + pause.duration
    }
}

extension RolloutPhase {
    /// Whether old and new sessions have different revisions.
    var isOpen: Bool { self == .progressing || self == .paused }
    var isUnfinished: Bool { self == .evaluating || isOpen }
}

extension AgentRolloutStatus {
    /// Why the metrics do not allow the next share yet. They must have passed with values from the current one.
    fileprivate func missingMeasurement(_ analysis: RolloutAnalysis?) -> String? {
        guard let analysis, let share = shares.last, share.canary == revision, share.weight > 0, let from = share.from
        else { return nil }
        for metric in analysis.metrics {
            let status = metrics.first { $0.name == metric.name }
            let sure = from + QueryRange.lookback(of: metric.prometheus.query)
            switch status?.phase {
            case .passing? where status?.measuredAt.map { $0 >= sure } ?? false: continue
            case .passing?, .pending?, nil: return "measuring \(metric.name) until \(sure)"
            case .unknown?, .failing?, .failed?, .passed?:
                return "waiting for \(metric.name): \(status?.message ?? "it has no value")"
            }
        }
        return nil
    }
}
