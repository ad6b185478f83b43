import InterlockAPI
import JSON
import KubeCore

/// A Service can select only some pods of a workload: one by its name, or a leader by a label that it has got at run time. It can
/// lose all of them although the workload keeps others.
extension EffectSearch {
    mutating func searchPartialServices(in loss: PodLoss) {
        guard !loss.stopsAll, !loss.turnover.stopped.isEmpty, change.targetUID != nil else { return }
        for service in partialServices() {
            let selector: [String: String] = service[path: "spec", "selector"].texts
            func count(in turnover: PodTurnover) -> Int { turnover.stopped.count { selector.selects($0.labels) } }
            let stopped: Int = count(in: loss.turnover)
            guard stopped > count(in: loss.baseline) else { continue }
            // A rollout reaches every pod, and the replacements do not have such a label.
            let lost: Int = loss.cause == .rollout ? stopped : min(stopped, loss.ready - loss.turnover.remaining)
            let serving: Int = pods(labelled: selector, withTentativeStops: true).count(where: \.isServing)
            guard serving > 0, serving <= lost else { continue }
            let routes: [String] = routes(to: Self.name(of: service)).map(\.title)
            if routes.isEmpty, change.isRolledBack(with: service) { continue }
            let effect = PlannedEffect(outageOf: Self.name(of: service), behind: routes, isCertain: false)
            add(.workLost, effect.text, otherOutage: .service, affected: effect.affected)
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
    mutating func labelsOfPods() -> [[String: String]] {
        guard change.kind != .pod else { return [change.labels] }
        let template: [String: String] = PodView.template(in: change.before).labels
        guard !partialServices().isEmpty else { return [template] }
        let listed: [PodView] = pods(labelled: change.before?[path: "selector", "matchLabels"].texts ?? [:])
        return [template] + listed.filter { $0.isServing && isOfTarget($0) }.map(\.labels)
    }
}
