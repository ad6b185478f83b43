import InterlockAPI
import JSON
import KubeCore

/// Finds the workloads and the routes that lose their traffic when a Service is deleted or pointed elsewhere.
extension EffectSearch {
    /// Those that route to a Service and will stay.
    mutating func routes(to service: String) -> [ServiceRoute] {
        var routes: [ServiceRoute] = []
        for kind in ServiceRoute.kinds {
            for object in answer(to: .all(kind)) ?? [] where object[path: "metadata", "deletionTimestamp"] == nil {
                var route = ServiceRoute(object, of: kind)
                guard !route.ports(of: service).isEmpty, !change.isRolledBack(with: object) else { continue }
                route.changedAt = object.specChangedAt
                routes.append(route)
            }
        }
        return routes
    }

    /// A route refers to a port of the target by its name or its number, and fails when that is gone.
    mutating func searchRoutedPorts() {
        func references(_ spec: JSONValue?) -> Set<JSONValue> {
            Set((spec?["ports"]?.arrayValue ?? []).flatMap { [$0["name"], $0["port"]].compactMap(\.self) })
        }
        let removed: Set<JSONValue> = references(change.before).subtracting(references(change.after))
        let selector: [String: String] = change.before?["selector"].texts ?? [:]
        guard !isDeletion, !removed.isEmpty, selector.isEmpty || pods(labelled: selector).contains(where: \.isServing)
        else { return }
        let users: [String] = routes(to: change.target).filter {
            !removed.isDisjoint(with: $0.ports(of: change.target))
        }.map(\.title)
        guard !users.isEmpty else { return }
        add(.workLost, "removes a port that \(Self.list(users)) uses", reachesOthers: true, affected: users)
    }

    /// Whether the target is a grant's to change, but somebody has pointed a route at it, which no grant covers.
    mutating func isRoutedBeyondGrant() -> Bool {
        change.state.grantedUIDs != nil
            && routes(to: change.target).contains { $0.mayHaveChanged(since: change.state.createdAt) }
    }

    func peer(_ route: ServiceRoute) -> ServicePeer {
        ServicePeer(
            related: RelatedObject(route.object, of: route.kind),
            isOriginal: !route.mayHaveChanged(since: change.state.createdAt))
    }

    mutating func workloads(of serving: [PodView], selectedBy selector: [String: String]) -> [ServicePeer] {
        var peers: [ServicePeer] = []
        for pod in serving {
            guard let workload = workload(of: pod) else { continue }
            let isOriginal: Bool = wasSelectedFromStart(pod, by: selector)
            if let index = peers.firstIndex(where: { $0.related.uid == workload.uid }) {
                peers[index].isOriginal = peers[index].isOriginal || isOriginal
            } else {
                peers.append(ServicePeer(related: workload, isOriginal: isOriginal))
            }
        }
        // They tell whether a workload is still its creator's own.
        if !peers.isEmpty { _ = answer(to: .autoscalers) }
        return peers
    }

    /// Nil if the workload is gone, and its pod is about to follow.
    mutating func workload(of pod: PodView) -> RelatedObject? {
        guard let (owner, name) = pod.workload, let kind = Neighbors.podOwners.first(where: { $0.name == owner }) else {
            return RelatedObject(pod.object, of: .pod)
        }
        return answer(to: .all(kind))?.first { Self.name(of: $0) == name }.map { RelatedObject($0, of: kind) }
    }

    /// Times have whole seconds, so a pod from the same second as the Service counts as older.
    private func wasSelectedFromStart(_ pod: PodView, by selector: [String: String]) -> Bool {
        guard let start = change.state.createdAt, let created = pod.createdAt else { return true }
        let isLabeledSince: Bool = FieldWriter.all(of: pod.object).contains { writer in
            writer.manager.isRunByPerson && writer.hasWritten(after: start)
                && selector.keys.contains { writer.owns(["metadata", "labels", $0]) }
        }
        return created <= start && !isLabeledSince
    }
}
