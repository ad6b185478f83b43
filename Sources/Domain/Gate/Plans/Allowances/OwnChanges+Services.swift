import InterlockAPI
import JSON
import KubeCore

/// Finds out whether others have come to depend on a Service whose traffic a reversal would stop.
extension OwnChanges {
    /// Whether the peers of a deleted Service are the requester's own, or have done without it before.
    ///
    /// - Parameter plan: of the requester's task, whose changes can have replaced their pods.
    func mayDisconnect(_ peers: [ServicePeer], in plan: PlanStatus? = nil) -> Bool {
        peers.allSatisfy { peer in
            let related: RelatedObject = peer.related
            if let isOwn = isStillOwn(related) { return isOwn }
            let isChanged: Bool =
                plan?.changes.contains { WorkloadID($0.kind, $0.target) == related.id } == true
                || related.object.map(change.isRolledBack) == true
            return peer.isOriginal || (isChanged && related.object?.hasKeepAnnotation != true)
        }
    }

    /// The same for the action `Revert`, for which no route is old enough: its traffic has come to flow since.
    func mayRevertConnections(to peers: [ServicePeer]) -> Bool {
        mayDisconnect(peers) && !peers.contains(where: \.isRoute)
    }

    /// Notes that a new workload joins a Service that works without it; nil if it does not. Nothing else shows that after the other
    /// workloads are gone.
    var joining: History.Step? { change.before == nil && decoded.joinsService ? step(joiningName) : nil }

    var hasJoinedService: Bool { steps(of: .revert).contains { $0.name == joiningName } }

    private var joiningName: String { "joined \(plannedName)" }

    /// Whether the Service is the requester's own, or had no pods before the change that is set back, and no route leads to it.
    func mayEmpty(_ service: EmptiedService) -> Bool {
        let name: String = key(of: decoded.differences, from: change.state.generation)
        let start: Timestamp? = steps(of: .revert).filter { $0.name?.hasPrefix(name) == true }.compactMap(\.at).max()
        return service.routes.isEmpty
            && (hasCreated(service) || !service.hasComeToDepend(since: start ?? service.workloadCreatedAt))
    }

    /// A route brings the traffic of others, whoever has made it.
    func owns(_ service: EmptiedService) -> Bool { hasCreated(service) && service.routes.isEmpty }

    /// Whether the requester has created the Service, and it still has the last selector that the requester has given it.
    func hasCreated(_ service: EmptiedService) -> Bool {
        let own: [History.Step] = steps(of: .revert)
        let names: [String?] = ["created \(service.uid)", "planned Service/\(service.name)"]
        let edits: [History.Step] = own.filter { $0.unmarkedName == "edited \(service.uid)" }
        // Times have whole seconds, so several edits can be the last.
        let time: Timestamp? = edits.compactMap(\.at).max()
        let last: [History.Step] =
            edits.isEmpty ? own.filter { names.contains($0.unmarkedName) } : edits.filter { $0.at == time }
        return last.contains { $0.mark == nil || $0.mark == Self.mark(of: service.spec, .service) }
    }
}
