import InterlockAPI
import JSON
import KubeCore
import Text

/// The end of a lease takes replicas from somebody else's workload, so it must not stop pods that the same write of an agent could not.
extension LeasedPods {
    /// The fewest replicas that a workload can have now.
    struct Floor {
        let replicas: Int
        let text: String
        /// Whether a rollout is the cause, which usually finishes soon.
        var isTemporary: Bool = false
    }

    static let lastReady: String = "the pods that the lease added are its last ready ones"

    /// How many of its ready pods the strictest budget needs. One with a percentage or with `maxUnavailable` shrinks with the
    /// workload, so only a fixed minimum counts.
    var disruptionNeed: (pods: Int, isShared: Bool, text: String)? {
        let uids: Set<String?> = Set(pods.map(\.uid))
        let present: [PodView] = surroundings.pods.map(PodView.init).filter { $0.isServing && !uids.contains($0.uid) }
        // The autoscaler of another workload acts some time after the end of its own lease.
        let lasting: [PodView] = present.atMinimum(of: surroundings.autoscalers)
        let needs: [(pods: Int, isShared: Bool, text: String)] = surroundings.disruptionBudgets.compactMap { budget in
            let (selector, minimum) = (budget[path: "spec", "selector"], budget.number(at: "spec", "minAvailable"))
            let own: Int = pods.count { $0.isServing && selector.selects($0.labels) }
            guard own > 0, minimum > 0 else { return nil }
            let others: Int = lasting.count { $0.isServing && selector.selects($0.labels) }
            return (
                min(own, minimum - others), others > 0,
                "PodDisruptionBudget \(budget.objectName) requires \(NumberText.count(minimum, "ready pod"))"
            )
        }
        return needs.max { $0.pods < $1.pods }
    }

    /// How far it can shrink toward `wanted`, and why no further; nil if nothing holds it.
    func floor(above wanted: Int) -> Floor? {
        let floor: Floor? = floorOfReadyPods(above: wanted)
        let fewest: Int = floor?.replicas ?? wanted
        // No autoscaler raises a workload from zero.
        if let autoscaler, case let least = autoscaler.number(at: "spec", "minReplicas"), fewest > 0, least > fewest {
            return Floor(
                replicas: least, text: "HorizontalPodAutoscaler \(autoscaler.objectName) requires \(least) replicas")
        }
        return floor
    }

    /// The same for its disruption budgets and its last ready pod alone.
    func floorOfReadyPods(above wanted: Int) -> Floor? {
        // Such a StatefulSet removes no pod while a lower one is unready, and `removal` spares the ready ones.
        let waitsItself: Bool =
            lease.kind == .statefulSet && live[path: "spec", "podManagementPolicy"] != "Parallel"
            && serving(below: wanted) == 0
        let (budget, least) = (disruptionNeed, wanted > 0 && !waitsItself ? 1 : 0)
        let present: LivePods = livePods(at: replicas)
        // A rollout can take more than a budget allows, which is no reason to keep replicas that change nothing about that.
        let needed: Int = min(max(least, budget?.pods ?? 0), present.turnover(withoutChangeAt: replicas).remaining)
        func suffices(_ size: Int) -> Bool { livePods(at: size).turnover(withChangeAt: size).remaining >= needed }
        guard wanted < replicas, !suffices(wanted) else { return nil }
        // The controller has yet to resize the revisions for the last change, so their pods say nothing about the next.
        let isSettled: Bool = !present.hasOutdated || WorkloadState(of: live).isStatusCurrent
        var (few, enough): (Int, Int) = (wanted, replicas)
        while isSettled, enough - few > 1 {
            let middle: Int = (few + enough) / 2
            if suffices(middle) { enough = middle } else { few = middle }
        }
        let requirement: String? = budget.flatMap { $0.pods > 0 ? $0.text : nil }
        guard present.hasOutdated else { return Floor(replicas: enough, text: requirement ?? Self.lastReady) }
        let cause: String = requirement ?? "fewer replicas can leave it no ready pod"
        return Floor(replicas: enough, text: "\(cause), and its rollout has not finished", isTemporary: true)
    }

    private func livePods(at size: Int) -> LivePods {
        var change = TargetChange(
            name: lease.name, kind: lease.kind, target: lease.name, targetUID: live.objectUID, before: live["spec"],
            after: live["spec"]?.merging(patch: ["replicas": size.json]))
        change.state = WorkloadState(of: live)
        return LivePods(pods, WorkloadRevisions(of: live, replicaSets: owners), of: change)
    }
}
