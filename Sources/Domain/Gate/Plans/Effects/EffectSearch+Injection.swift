import InterlockAPI
import JSON
import KubeCore

/// Limits and prices count new pods by their template. If a webhook gives them further GPUs, only the pods that run can show that.
extension EffectSearch {
    mutating func searchInjectedGPUs(in namespace: String, _ context: GateContext) {
        for (id, pods) in extendedWorkloads where !hasOnlyEarlierDefaults {
            let pools = PoolRoom(context.commitments)
            let running: [Int] = context.podGPUs(of: id, in: namespace, pools)
            guard running.count >= pods, let least = running.min(), least > 0 else { continue }
            let shapes = kinds.shapes(of: change)
            let template: WorkloadSize? = (shapes.before ?? shapes.after)?.podSets.first.map { set in
                var single: PodSet = set
                (single.count, single.minCount, single.unlimited) = (1, 1, nil)
                return context.size(ofPod: single, in: namespace, pools)
            }
            guard template?.unknownGPUs == nil, least > template?.gpus ?? 0 else { continue }
            add(.unknown, "can start more GPUs than this plan counts, as its pods have more than their template")
        }
    }

    /// The pods that `hasOnlyEarlierDefaults` needs; nil unless a LimitRange gives them GPUs.
    var defaultedPods: Neighbors.Query? {
        guard change.state.containerDefaults.hasDevices,
            !change.state.neighbors.answers.isEmpty || change.targetUID != nil,
            !extendedWorkloads.isEmpty
        else { return nil }
        return .pods(PodView.template(in: change.before ?? change.after).labels)
    }

    /// Pods also have more GPUs than their template if a LimitRange has lowered its default since. They then have no further container.
    private var hasOnlyEarlierDefaults: Bool {
        guard let query = defaultedPods, case .found(let pods)? = change.state.neighbors.answers[query] else {
            return false
        }
        let containers: Int = PodView.template(in: change.before ?? change.after).containerSpecs.count
        return pods.allSatisfy { PodView($0).containerSpecs.count <= containers }
    }

    /// The workloads of which the change can start further pods, each with the number of pods that must all be larger than the template.
    /// Otherwise, the larger ones are from an earlier template.
    private var extendedWorkloads: [(id: WorkloadID, pods: Int)] {
        func rises(_ field: String) -> Bool {
            change.after?[field].podCount ?? 0 > change.before?[field].podCount ?? .max
        }
        let (id, status): (WorkloadID, JSONValue?) = (WorkloadID(change.kind, change.target), change.state.status)
        switch change.kind {
        case _ where isDeletion: return []
        case .deployment, .statefulSet:
            let grows: Bool = rises("replicas") || change.raisedReplicas != nil || change.surgePods > 0
            return grows && status?["updatedReplicas"].podCount ?? 0 > 0
                ? [(id, status?["replicas"].podCount ?? 0)] : []
        case .job where change.before == nil:
            return change.cronJobsOfRun.map { (WorkloadID(.cronJob, Self.name(of: $0)), 1) }
        case .job: return rises("parallelism") ? [(id, 1)] : []
        case .cronJob:
            let (old, new) = (change.before?["jobTemplate"]?["spec"], change.after?["jobTemplate"]?["spec"])
            let isWider: Bool = new?["parallelism"].podCount ?? 1 > old?["parallelism"].podCount ?? 1
            let overlaps: Bool = change.after?["concurrencyPolicy"] == "Allow" && change.canStartRun
            return isWider || overlaps ? [(id, 1)] : []
        default: return []
        }
    }
}
