import InterlockAPI
import JSON
import KubeCore

/// Finds the Services whose last ready pods a change stops.
///
/// A Service can select only some pods of a workload: one by its name, or a leader by a label that it has got at run time. It can
/// lose all of them although the workload keeps others.
extension EffectSearch {
    /// An agent may stop the pods that it has started, but not after a Service has come to depend on them: somebody has pointed it
    /// at them since, a route leads to it, or its other workloads have no ready pod left.
    ///
    /// - Parameter loss: nil if all pods of the target stop, and nothing replaces them.
    mutating func searchEmptiedServices(in loss: PodLoss? = nil, isCertain: Bool) {
        var extent: EmptiedService.Extent = .stop
        if let loss {
            extent = !loss.stopsAll ? .part : loss.cause == .fewerReplicas ? .stop : .restart
            guard !loss.turnover.stopped.isEmpty || loss.stopsAll, change.targetUID != nil || extent == .stop else {
                return
            }
        }
        let labels: [[String: String]] = extent == .part ? [] : labelsOfPods()
        for service in extent == .part ? partialServices() : answer(to: .services) ?? [] {
            let selector: [String: String] = service[path: "spec", "selector"].texts
            let lost: Int =
                extent == .part
                ? loss?.pods(lostTo: selector) ?? 0 : labels.contains(where: selector.selects) ? .max : 0
            guard lost > 0, !goesWithTarget(service),
                var emptied = emptied(service, losing: lost, extent: extent),
                !change.isRolledBack(with: service) || (extent == .part && !emptied.routes.isEmpty)
            else { continue }
            let getsPods: Bool = change.state.neighbors.plannedPods.contains { selector.selects($0.labels) }
            emptied.isCertain = emptied.isCertain && isCertain && extent != .part && !getsPods
            add(emptied)
        }
    }

    /// Those that do not select the target's template, but can select one of its pods. No pod contradicts the selector of its workload.
    mutating func partialServices() -> [JSONValue] {
        let labels: [String: String] = PodView.template(in: change.before).labels
        let fixed: [String: String] = change.before?[path: "selector", "matchLabels"].texts ?? [:]
        return (answer(to: .services) ?? []).filter { service in
            let selector: [String: String] = service[path: "spec", "selector"].texts
            return !selector.isEmpty && !selector.selects(labels)
                && selector.allSatisfy { [nil, $0.value].contains(fixed[$0.key]) }
        }
    }

    /// The labels by which a Service can select the target's pods.
    private mutating func labelsOfPods() -> [[String: String]] {
        guard change.kind != .pod else { return [change.labels] }
        let template: [String: String] = PodView.template(in: change.before).labels
        guard !partialServices().isEmpty else { return [template] }
        let listed: [PodView] = pods(labelled: change.before?[path: "selector", "matchLabels"].texts ?? [:])
        return [template] + listed.filter { $0.isServing && isOfTarget($0) }.map(\.labels)
    }

    /// `searchDependents` judges a Service that is deleted with its owner. An operator makes one as a part of its workload.
    private func goesWithTarget(_ service: JSONValue) -> Bool {
        (isDeletion || change.kind.isCustom) && !service.owners.isEmpty
            && service.owners.allSatisfy { $0.uid == change.targetUID || parts.contains($0.uid) }
    }

    /// Nil if the Service keeps a ready pod, or has none of the target.
    private mutating func emptied(_ service: JSONValue, losing lost: Int, extent: EmptiedService.Extent)
        -> EmptiedService?
    {
        let selector: [String: String] = service[path: "spec", "selector"].texts
        let others: [(kind: TargetKind, object: JSONValue)] = [TargetKind.deployment, .statefulSet].flatMap { kind in
            (answer(to: .all(kind)) ?? []).filter { $0.objectUID != change.targetUID && !parts.contains($0.objectUID) }
                .map { (kind, $0) }
        }
        func isSelected(_ workload: JSONValue) -> Bool {
            selector.selects(PodView.template(in: workload["spec"]).labels)
        }
        /// Its workload is rolling out other labels, or stops.
        func isLeaving(_ pod: PodView) -> Bool {
            change.kind != .pod
                && others.contains { kind, workload in
                    pod.workload ?? ("", "") == (kind.name, Self.name(of: workload))
                        && ((extent != .part && !isSelected(workload)) || workload[path: "spec", "replicas"] == 0)
                }
        }
        guard let own = pods(labelled: selector).first(where: { $0.isServing && isOfTarget($0) }) else { return nil }
        // A pod can be a replacement, which is newer than all that depends on its workload.
        let owner: JSONValue? = change.kind == .pod ? workload(of: own)?.object : nil
        // Before the other pods are looked at, because concurrent writes become known only after the neighbors were read.
        let routes: [ServiceRoute] = routes(to: Self.name(of: service))
        let serving: [PodView] = pods(labelled: selector, withTentativeStops: true).filter(\.isServing)
        let staying: [PodView] = serving.filter { isOfTarget($0) || !isLeaving($0) }
        guard serving.count(where: isOfTarget) <= lost, lasting(staying).allSatisfy(isOfTarget) else { return nil }
        // A selector that is broader than the target's is made for several workloads, such as a release and its canary.
        let isBroader: Bool =
            change.kind != .job
            && (change.before?[path: "selector", "matchLabels"]).texts.keys.contains { selector[$0] == nil }
        let writers: [FieldWriter] = FieldWriter.all(of: service).filter { $0.owns(["spec", "selector"]) }
        var emptied = EmptiedService(
            name: Self.name(of: service), uid: service.objectUID, spec: service["spec"], extent: extent,
            isShared: isBroader || others.contains { isSelected($0.object) } || !serving.allSatisfy(isOfTarget),
            pointedAt: writers.compactMap(\.time).max(), routes: routes, createdAt: PodView(service).createdAt,
            workloadCreatedAt: owner.flatMap { PodView($0).createdAt } ?? change.state.createdAt)
        emptied.isCertain = staying.allSatisfy(isOfTarget)
        return emptied
    }
}

extension PodLoss {
    /// The most ready pods that a Service loses, beyond those that stop anyway.
    fileprivate func pods(lostTo selector: [String: String]) -> Int {
        func count(in turnover: PodTurnover) -> Int { turnover.stopped.count { selector.selects($0.labels) } }
        let stopped: Int = count(in: turnover)
        guard stopped > count(in: baseline) else { return 0 }
        // A rollout reaches every pod, and the replacements do not have such a label.
        return cause == .rollout ? stopped : min(stopped, ready - turnover.remaining)
    }
}

extension EmptiedService {
    var effect: PlannedEffect {
        let titles: [String] = routes.map(\.title)
        let rest: String = titles.isEmpty ? "" : ", and with it \(EffectSearch.list(titles))"
        var effect = PlannedEffect(
            .workLost, "\(isCertain ? "leaves" : "can leave") Service \(name) without a ready pod\(rest)")
        (effect.affected, effect.otherOutage) = (PlannedEffect.entries(for: ["Service \(name)"] + titles), .service)
        return effect
    }
}
