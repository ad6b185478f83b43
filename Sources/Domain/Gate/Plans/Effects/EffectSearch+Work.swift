import InterlockAPI
import JSON
import Text

extension EffectSearch {
    /// Labels that differ between the pods of one workload.
    private static let ownLabels: Set<String> = [
        "pod-template-hash", "controller-revision-hash", "statefulset.kubernetes.io/pod-name",
        "apps.kubernetes.io/pod-index", "pod-template-generation",
    ]

    // MARK: Pods

    mutating func searchPod() {
        guard let status = status() else { return }
        let state = PodState(status)
        guard state.isWorking else { return markAsCleanup() }
        guard let owner = change.state.owner, AllowedAction.replacingOwners.contains(owner) else {
            return add(.workLost, "stops a running pod that nothing replaces", isOwnWork: true)
        }
        guard state.isReady else { return }
        let labels: [String: String] = change.labels
        for budget in answer(to: .budgets) ?? [] where budget[path: "spec", "selector"].selects(labels) {
            // The status of a budget lags behind a series of deletions, so the pods are counted here.
            let needed = Int(clamping: budget[path: "status", "desiredHealthy"]?.integerValue ?? 0)
            let left: Int = serving(under: budget).count { $0.uid != change.targetUID }
            if left < needed { addBroken(budget, needed: needed, left: left) }
        }
        guard owner != .daemonSet else { return }
        let others: Int = pods(labelled: labels.filter { !Self.ownLabels.contains($0.key) }).count {
            $0.isServing && $0.uid != change.targetUID
        }
        if others == 0, unasked.isEmpty {
            add(.workLost, "stops the last ready pod of its \(owner.name)")
        } else if others > 0, owner == .statefulSet, hasGPUs {
            add(.workLost, "interrupts a run on \(others + 1) pods with GPUs")
        }
    }

    private mutating func serving(under budget: JSONValue) -> [NeighborPod] {
        let selector: JSONValue? = budget[path: "spec", "selector"]
        return pods(labelled: selector?["matchLabels"].texts ?? [:]).filter {
            $0.isServing && selector.selects($0.labels)
        }
    }

    private mutating func addBroken(_ budget: JSONValue, needed: Int, left: Int) {
        add(
            .workLost,
            "leaves \(NumberText.count(left, "ready pod")) where PodDisruptionBudget \(Self.name(of: budget)) requires \(needed)"
        )
    }

    private var hasGPUs: Bool { kinds.shapes(of: change).before?.podSets.contains { !$0.devices.isEmpty } == true }

    // MARK: Jobs

    mutating func searchJob() {
        let isSuspended: Bool = change.after?["suspend"] == true && change.before?["suspend"] != true
        guard isDeletion || isSuspended || isShrunk("parallelism"), let status = status() else { return }
        let isFinished: Bool = Optional(status).hasCondition("Complete") || Optional(status).hasCondition("Failed")
        if isFinished { return isDeletion ? markAsCleanup() : () }
        let selector: [String: String] = change.before?[path: "selector", "matchLabels"].texts ?? [:]
        guard let all = selector.isEmpty ? [] : answer(to: .pods(selector))?.map(NeighborPod.init) else { return }
        let working: Int = all.count { $0.state.isWorking }
        if working > 0 {
            add(.workLost, "stops a running Job with \(NumberText.count(working, "pod"))", isOwnWork: true)
        } else if isDeletion, all.allSatisfy(\.state.isUnstarted), status["succeeded"] == nil, status["failed"] == nil,
            change.before?["suspend"] != true
        {
            // A suspended Job is left out, because it can hold a place in a queue.
            markAsCleanup()
        }
    }

    private func isShrunk(_ field: String) -> Bool {
        guard let old = change.before?[field]?.integerValue, let new = change.after?[field]?.integerValue else {
            return false
        }
        return new < old
    }

    // MARK: Workloads with replicas

    mutating func searchWorkload() {
        let isRolled: Bool = !isDeletion && change.before?["template"] != change.after?["template"]
        let isSuspended: Bool = decoded.contentDifferences.contains { $0.path.hasSuffix("/suspend") && $0.to == true }
        // Suspending a CronJob leaves its Jobs running.
        if isSuspended, change.kind != .cronJob, kinds.shapes(of: change).before?.podSets.isEmpty == false {
            add(.workLost, "stops its pods", isOwnWork: true)
        }
        let isStopped: Bool = isDeletion || (isShrunk("replicas") && change.after?["replicas"] == 0)
        let isAbrupt: Bool = isRolled && change.after?["paused"] != true && replacesAllAtOnce
        let isRun: Bool =
            (isRolled || isShrunk("replicas")) && ![.deployment, .daemonSet].contains(change.kind) && hasGPUs
        guard isStopped || isAbrupt || isRun || isShrunk("replicas") else { return }
        let status: JSONValue? = isStopped || isAbrupt || isRun ? self.status() : change.state.status
        let ready = Int(clamping: (status?["readyReplicas"] ?? status?["numberReady"])?.integerValue ?? 0)
        guard ready > 0 else { return }
        let replicas: String = ready == 1 ? "its only ready pod" : "its \(ready) ready pods"
        if isStopped {
            add(.workLost, "stops \(replicas)", isOwnWork: true)
        } else if isAbrupt {
            add(.workLost, "stops \(replicas) before a new one starts")
        } else if isRun, ready > 1 {
            // The pods of such a workload have fixed identities, as the ranks of a training run or a sharded model do.
            add(.workLost, "interrupts a run on \(ready) pods with GPUs", isOwnWork: !isRolled)
        }
        if isShrunk("replicas") {
            searchBudgets(removing: ready - Int(clamping: change.after?["replicas"]?.integerValue ?? 0))
        }
    }

    private var replacesAllAtOnce: Bool {
        let strategy: JSONValue? = change.after?["strategy"] ?? change.after?["updateStrategy"]
        let unavailable: JSONValue? = strategy?[path: "rollingUpdate", "maxUnavailable"]
        let replicas: Int64 = change.after?["replicas"]?.integerValue ?? .max
        return strategy?["type"] == "Recreate" || unavailable == "100%"
            || (change.kind == .deployment && unavailable?.integerValue ?? 0 >= max(1, replicas))
    }

    /// A budget with a percentage or with `maxUnavailable` shrinks with its workload, so only a fixed minimum can break.
    private mutating func searchBudgets(removing count: Int) {
        guard count > 0 else { return }
        let labels: [String: String] = change.before?[path: "template", "metadata", "labels"].texts ?? [:]
        for budget in answer(to: .budgets) ?? [] where budget[path: "spec", "selector"].selects(labels) {
            guard let needed = budget[path: "spec", "minAvailable"]?.integerValue else { continue }
            let left: Int = max(0, serving(under: budget).count - count)
            if left < needed, unasked.isEmpty { addBroken(budget, needed: Int(clamping: needed), left: left) }
        }
    }
}
