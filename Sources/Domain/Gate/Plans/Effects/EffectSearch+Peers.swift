import InterlockAPI
import JSON
import KubeCore

/// Finds the workloads and the Ingresses that lose their traffic when a Service is deleted or pointed elsewhere.
extension EffectSearch {
    /// Those that route to a Service and will stay, each with the last time that its routes can have changed, if that is known.
    mutating func ingresses(to service: String) -> [(object: JSONValue, changedAt: Timestamp?)] {
        (answer(to: .ingresses) ?? []).filter {
            $0.backendServices.contains(service) && $0[path: "metadata", "deletionTimestamp"] == nil
                && !change.isRolledBack(with: $0)
        }.map { ($0, FieldWriter.all(of: $0).filter { $0.owns(["spec"]) }.compactMap(\.time).max()) }
    }

    /// Those that route to the target.
    mutating func ingressPeers() -> [ServicePeer] {
        ingresses(to: change.target).map { ingress, changedAt in
            let isOriginal: Bool = changedAt.flatMap { time in change.state.createdAt.map { time <= $0 } } == true
            return ServicePeer(related: RelatedObject(ingress, of: .ingress), isOriginal: isOriginal)
        }
    }

    /// An Ingress refers to a port of the target by its name or its number, and fails when that is gone.
    mutating func searchRoutedPorts() {
        func references(_ spec: JSONValue?) -> Set<JSONValue> {
            Set((spec?["ports"]?.arrayValue ?? []).flatMap { [$0["name"], $0["port"]].compactMap(\.self) })
        }
        let removed: Set<JSONValue> = references(change.before).subtracting(references(change.after))
        let selector: [String: String] = change.before?["selector"].texts ?? [:]
        guard !isDeletion, !removed.isEmpty, selector.isEmpty || pods(labelled: selector).contains(where: \.isServing)
        else { return }
        let users: [String] = ingresses(to: change.target).map(\.object).filter { ingress in
            ingress.ingressBackends.contains {
                $0["name"] == .string(change.target)
                    && removed.contains($0[path: "port", "name"] ?? $0[path: "port", "number"] ?? .null)
            }
        }.map(Self.name)
        guard !users.isEmpty else { return }
        add(.workLost, "removes a port that Ingress \(Self.list(users)) uses", reachesOthers: true)
    }

    /// Whether the target is a grant's to change, but somebody has routed an Ingress to it, which no grant covers.
    mutating func isRoutedBeyondGrant() -> Bool {
        change.state.grantedUIDs != nil && ingressPeers().contains { !$0.isOriginal }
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
    private mutating func workload(of pod: PodView) -> RelatedObject? {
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

extension JSONValue {
    /// The names of the Services to which an Ingress routes.
    var backendServices: [String] { ingressBackends.compactMap { $0["name"]?.stringValue } }

    /// The same with the name or the number of each port.
    fileprivate var ingressBackends: [JSONValue] {
        let paths: [JSONValue] = (self[path: "spec", "rules"]?.arrayValue ?? []).flatMap {
            $0[path: "http", "paths"]?.arrayValue ?? []
        }
        return (paths.map { $0["backend"] } + [self[path: "spec", "defaultBackend"]]).compactMap { $0?["service"] }
    }
}
