import InterlockAPI
import KubeCore
import Providers

/// The requirements of a release: everything that was in force at any time since the stable revision, so that no edit
/// can loosen them.
extension AgentRelease {
    /// Records what is in force now, for the edits that follow.
    mutating func keepGuard() {
        rollout.required = Set(rollout.required + facts.evaluations(of: newest.spec)).sorted()
        if let own = unrecordedRollout, rollout.guards.count < AgentRolloutStatus.maximumGuards {
            rollout.guards.append(own)
        }
    }

    /// Why the release waits if there is no room to record its rollout.
    var guardOverflow: String? {
        guard strictestRollout != nil, unrecordedRollout != nil else { return nil }
        return """
            spec.rollout was changed more than \(AgentRolloutStatus.maximumGuards) times in this release; revert to \
            the stable model, prompt, tools and indexes, and then start again
            """
    }

    /// The steps and metrics of the release. Nil if all sessions change at once.
    var strictestRollout: AgentRollout? { newest.rollout(replacing: stable, guards: rollout.guards) }

    /// The evaluations that the newest revision needs and the stable one does not, as after a change of the risk class.
    var addedEvaluations: [String] {
        let before = stable.map { facts.evaluations(of: $0.spec) } ?? []
        return facts.evaluations(of: newest.spec).filter { !before.contains($0) }
    }

    var neededEvaluations: [String] {
        guard stable?.content != newest.content else { return addedEvaluations }
        let before = stable.map { facts.evaluations(of: $0.spec) } ?? []
        return Set(before + rollout.required + (failure?.evaluations ?? [])).sorted()
    }

    private var unrecordedRollout: AgentRollout? {
        guard let own = newest.spec.rollout, own != stable?.spec.rollout, !rollout.guards.contains(own) else {
            return nil
        }
        return own
    }
}
