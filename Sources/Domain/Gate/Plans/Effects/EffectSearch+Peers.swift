import InterlockAPI
import JSON
import KubeCore

/// Finds the workloads and the routes that lose their traffic when a Service is deleted or pointed elsewhere.
extension EffectSearch {
    /// Those that route to a Service and will stay.
    mutating func routes(to service: String) -> [ServiceRoute] {
        let local: [RouteSource] = ServiceRoute.kinds.map { RouteSource(kind: $0, query: .all($0)) }
        var routes: [ServiceRoute] = []
        for source in local + foreignSources(ofRoutesTo: service) {
            for object in answer(to: source.query) ?? [] where object[path: "metadata", "deletionTimestamp"] == nil {
                var route = ServiceRoute(object, of: source.kind)
                (route.changedAt, route.serviceNamespace) = (object.specChangedAt, source.serviceNamespace)
                guard !route.ports(of: service).isEmpty, !change.isRolledBack(with: object) else { continue }
                routes.append(route)
            }
        }
        return routes
    }

    private struct RouteSource: Hashable {
        let kind: TargetKind
        let query: Neighbors.Query
        var serviceNamespace: String?
    }

    /// A route can use a Service of another namespace only if a ReferenceGrant in that one allows it.
    private mutating func foreignSources(ofRoutesTo service: String) -> [RouteSource] {
        (answer(to: .referenceGrants) ?? []).flatMap { grant -> [RouteSource] in
            func entries(_ field: String) -> [[String: String]] {
                (grant[path: "spec", field]?.arrayValue ?? []).map { Optional($0).texts }
            }
            let own: String? = grant[path: "metadata", "namespace"]?.stringValue
            guard entries("to").contains(where: { $0["kind"] == "Service" && $0["name", default: service] == service })
            else { return [] }
            return entries("from").compactMap { from in
                let kind = TargetKind(group: from["group"] ?? "", name: from["kind"] ?? "")
                guard ServiceRoute.kinds.contains(kind), let namespace = from["namespace"], namespace != own,
                    !namespace.isEmpty, namespace.isPathSegment
                else { return nil }
                return RouteSource(
                    kind: kind, query: Neighbors.Query(kind: kind.inVersion1, namespace: namespace),
                    serviceNamespace: own)
            }
        }.withoutRepetition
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
