import InterlockAPI
import JSON
import KubeCore

/// A Service can select only some pods of a workload: one by its name, or a leader by a label that it has got at run time. It can
/// lose all of them although the workload keeps others.
extension EffectSearch {
    mutating func searchPartialServices(in loss: PodLoss) {
        guard !loss.stopsAll, !loss.turnover.stopped.isEmpty, change.targetUID != nil else { return }
        for (name, selector) in partialServices() {
            func count(in turnover: PodTurnover) -> Int { turnover.stopped.count { selector.selects($0.labels) } }
            let stopped: Int = count(in: loss.turnover)
            guard stopped > count(in: loss.baseline) else { continue }
            // A rollout reaches every pod, and the replacements do not have such a label.
            let lost: Int = loss.cause == .rollout ? stopped : min(stopped, loss.ready - loss.turnover.remaining)
            let serving: Int = pods(labelled: selector, withTentativeStops: true).count(where: \.isServing)
            guard serving > 0, serving <= lost else { continue }
            add(
                .workLost, "can leave Service \(name) without a ready pod", otherOutage: .service,
                affected: ["Service \(name)"])
        }
    }

    /// Those whose selectors require a label that the target's template lacks. The template of a pod is unknown, so any can be one.
    mutating func partialServices() -> [(name: String, selector: [String: String])] {
        let labels: [String: String] = PodView.template(in: change.before).labels
        return (answer(to: .services) ?? []).compactMap { service in
            let selector: [String: String] = service[path: "spec", "selector"].texts
            let isPartial: Bool =
                selector.keys.contains { labels[$0] == nil }
                && selector.allSatisfy { [nil, $0.value].contains(labels[$0.key]) }
            return isPartial ? (Self.name(of: service), selector) : nil
        }
    }
}
