import Gate
import InterlockAPI
import KubeCore

/// An act that a status has a time for, named as the journal names it.
struct ObjectAct: Sendable, Hashable {
    var name: String
    var at: Timestamp
    var by: String?
    var message: String?
    /// What `by` wrote: an objective or a justification.
    var quotation: String?
    /// Of the plan that it belongs to.
    var digest: String?
    /// Only on the event that introduces a plan.
    var plan: PlanStatus?
    /// Only on a verdict.
    var decision: Decision?
    /// On the admission of a pool or an agent: the task that changed it.
    var task: String?
    /// On a step of a rollout: the revision that is rolled out.
    var revision: String?
    /// False for an approval or a denial that Interlock ignores.
    var counts: Bool = true

    /// Nil without a time.
    init?(_ name: String, at: Timestamp?, by: String? = nil, _ message: String? = nil) {
        guard let at else { return nil }
        (self.name, self.at, self.by, self.message) = (name, at, by, message)
    }
}

extension GPUNodePool {
    /// The acts that only pools have.
    var ownActs: [ObjectAct] {
        status.scaling.compactMap { ObjectAct(ObjectAct.scaled, at: $0.at, "\($0.from) → \(spec.sizeText($0.to))") }
            + status.scaleDowns.compactMap { ObjectAct("ScaledDown", at: $0.at, $0.message) }
    }
}

extension AgentConfig {
    /// The acts that only agents have.
    func ownActs(until now: Timestamp) -> [ObjectAct] {
        var acts = status.flags.map {
            ObjectAct("FlagChanged", at: $0.changedAt, by: $0.changedBy, "\($0.name): \($0.setting)")
        }
        for breaker in status.breakers {
            acts.append(ObjectAct("BreakerOpened", at: breaker.openedAt, "Policy \(breaker.policy)"))
            acts.append(ObjectAct("BreakerClosed", at: breaker.closedAt, "Policy \(breaker.policy)"))
        }
        if let rollout = status.rollout {
            let (names, first) = (RevisionNames(self), acts.endIndex)
            acts += rollout.shares.map {
                ObjectAct("SessionsMoved", at: $0.from, "New sessions use \(names.text(of: $0))")
            }
            // A pause begins with its share, and not with the rollout.
            let step = [rollout.stepAt, rollout.shares.last?.from].compactMap(\.self).max()
            if rollout.phase == .paused {
                acts.append(ObjectAct(ConditionReason.rolloutPaused, at: step, rollout.message))
            }
            if rollout.phase == .rolledBack {
                acts.append(ObjectAct("RolloutRolledBack", at: rollout.since, rollout.message))
            }
            for index in first..<acts.endIndex { acts[index]?.revision = rollout.revision }
        }
        return acts.compactMap(\.self).filter { $0.at <= now }
    }
}
