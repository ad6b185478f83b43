import InterlockAPI
import JSON
import KubeCore

/// The status of an operator's kind may not count any pods, so owner references have to show which ones a change stops.
extension EffectSearch {
    /// For a deletion, a suspension and an earlier deadline.
    mutating func searchStop() {
        guard let sets = kinds.shapes(of: change).before?.podSets else { return }
        let differences: [FieldDifference] = decoded.contentDifferences
        let isSuspended: Bool = differences.contains { $0.path.hasSuffix("/suspend") && $0.to == true }
        let isLive: Bool = change.kind.isCustom && change.targetUID != nil && sets.contains { $0.count > 0 }
        let endsEarlier: Bool =
            isLive && !isDeletion
            && differences.contains {
                $0.path.hasSuffix("/activeDeadlineSeconds")
                    && $0.to?.integerValue ?? .max < $0.from?.integerValue ?? .max
            }
        let stopsAll: Bool = isLive && (isDeletion || (isSuspended && change.after.isSuspended))
        let isJudged: Bool = hasOutage
        if !isJudged, stopsAll || endsEarlier || (isSuspended && !sets.isEmpty) {
            add(.workLost, stopsAll || isSuspended ? "stops its pods" : "can stop its pods", isOwnWork: true)
        }
        guard stopsAll || endsEarlier else { return isLive ? searchSmallerGroups(than: sets) : () }
        let serving: [PodView] = servingParts()
        if !isJudged { judgeBudgets(of: serving.map(PodTurnover.Pod.init)) }
        searchEmptiedServices(isCertain: stopsAll)
    }

    private mutating func searchSmallerGroups(than sets: [PodSet]) {
        // `searchWorkload` judges a kind that reports ready replicas. An operator ignores some sizes, such as a minimum without autoscaling.
        guard change.state.status?["readyReplicas"] == nil, let next = kinds.shapes(of: change).after?.podSets,
            next.count != sets.count
                || zip(sets, next).contains(where: { $1.count < $0.count || $1.minCount < $0.minCount })
        else { return }
        let lowered: [FieldDifference] = decoded.contentDifferences.filter(\.lowersSize)
        let shrinking: [[String]: [FieldDifference]] = Dictionary(grouping: lowered) {
            PlanPath($0.path).steps.dropLast()
        }
        guard !shrinking.isEmpty else { return }
        let serving: [PodView] = servingParts()
        var (stopped, lost, size): ([PodView], Int, Int) = ([], 0, 0)
        for steps in shrinking.keys.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            let group = WorkerGroup(at: steps, of: change.before, among: serving)
            let loss: (pods: Int, size: Int) = group.loss(through: shrinking[steps] ?? [])
            guard loss.pods > 0 else { continue }
            stopped += group.pods.filter { pod in !stopped.contains { $0.uid == pod.uid } }
            (lost, size) = (min(lost + loss.pods, stopped.count), size + loss.size)
        }
        guard lost > 0 else { return }
        // The operator may not have removed the pods of an earlier write to another group.
        for group in WorkerGroup.siblings(of: Set(shrinking.keys), in: change.after, among: serving)
        where group.surplus > 0 {
            stopped += group.pods.filter { pod in !stopped.contains { $0.uid == pod.uid } }
            lost = min(lost + group.surplus, stopped.count)
        }
        judge(
            PodLoss(
                cause: .fewerReplicas, kind: change.kind, pods: serving.map(PodTurnover.Pod.init),
                turnover: PodTurnover(stopping: stopped.map(PodTurnover.Pod.init), remaining: serving.count - lost),
                baseline: PodTurnover(stopping: [], remaining: serving.count), replicas: size))
    }

    private mutating func servingParts() -> [PodView] {
        let all: [Dependent] = managedDependents()
        parts = Set(all.map(\.object.objectUID))
        return all.filter { $0.kind == .pod }.map { PodView($0.object) }.filter(\.isServing)
    }
}

/// A part of an operator's spec with its own size, such as a worker group of Ray or a role of Kubeflow.
private struct WorkerGroup {
    /// Its ready pods, or all of the workload's if nothing tells them apart.
    let pods: [PodView]
    /// The ready pods beyond its size; zero if nothing tells its pods apart.
    let surplus: Int
    private let podsPerReplica: Int

    init(at steps: [String], of spec: JSONValue?, among serving: [PodView]) {
        let group: JSONValue? = Self.value(at: steps, of: spec)
        podsPerReplica = max(1, group?["numOfHosts"].podCount ?? 1)
        // Operators label each pod with the name of its group.
        let name: String = ((group?["groupName"] ?? group?["name"])?.stringValue ?? steps.last ?? "").lowercased()
        let named: [PodView] = serving.filter { $0.labels.values.contains { $0.lowercased() == name } }
        let labels: [String: String] = PodView.template(in: group).labels
        let alike: [PodView] = serving.filter { labels.selects($0.labels) }
        // The head of a Ray cluster is in no group that has a size.
        let workers: [PodView] = serving.filter { $0.label("ray.io/node-type") != "head" }
        pods = [named, alike].first { !$0.isEmpty } ?? workers
        let size: Int? =
            group?["suspend"] == true ? 0 : ["replicas", "maxReplicas"].compactMap { group?[$0].podCount }.min()
        surplus = max(0, named.count - (size ?? named.count) * podsPerReplica)
    }

    /// The other groups of the lists or maps that contain those at these places.
    static func siblings(of places: Set<[String]>, in spec: JSONValue?, among serving: [PodView]) -> [WorkerGroup] {
        let changed: [JSONValue?] = places.map { value(at: $0, of: spec) }
        return Set(places.map { Array($0.dropLast()) }).flatMap { parent -> [WorkerGroup] in
            let container: JSONValue? = value(at: parent, of: spec)
            let keys: [String] =
                container?.arrayValue?.indices.map(String.init) ?? container?.objectValue?.map(\.key) ?? []
            return keys.map { parent + [$0] }.filter { !changed.contains(value(at: $0, of: spec)) }
                .map { WorkerGroup(at: $0, of: spec, among: serving) }
        }
    }

    /// - Parameter steps: begin with `spec`.
    private static func value(at steps: [String], of spec: JSONValue?) -> JSONValue? {
        steps.dropFirst().reduce(spec) { value, step in value.flatMap { PlanPath.member(step, of: $0) } }
    }

    /// The most ready pods that it loses, and its size afterward. An operator need not remove its unready pods first.
    func loss(through fields: [FieldDifference]) -> (pods: Int, size: Int) {
        let size: Int = (fields.map { $0.to.podCount ?? 0 }.min() ?? 0) * podsPerReplica
        let replicas: FieldDifference? = fields.first { $0.path.hasSuffix("/replicas") }
        let removed: Int = ((replicas?.from.podCount ?? 0) - (replicas?.to.podCount ?? 0)) * podsPerReplica
        return (min(pods.count, max(removed, pods.count - size)), size)
    }
}

extension FieldDifference {
    /// Also for a maximum that is new or zero, which only the description of the kind can interpret.
    fileprivate var lowersSize: Bool {
        stopsOrShrinks || (path.hasSuffix("/maxReplicas") && to?.integerValue ?? .max < from?.integerValue ?? .max)
    }
}

extension TargetKind {
    /// For a workload: whether no built-in controller runs its pods.
    var isCustom: Bool { !["", "apps", "batch"].contains(group) }
}
