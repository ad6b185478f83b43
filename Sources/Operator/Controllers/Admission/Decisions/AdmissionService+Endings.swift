import Gate
import InterlockAPI
import KubeCore

extension AdmissionService {
    /// The request with a denial for each lease that the controller would lack the permission to end. A total is shown only
    /// if something enforces it.
    func confirmingEnds(of request: ChangeRequest) async throws -> ChangeRequest {
        var request = request
        guard request.changes.contains(where: { !$0.kind.isOwn }) else { return request }
        let gate: GateContext = try lock.assumed.snapshot(for: request.uid, at: context.now()).withoutWorkloads
        for change in Gate.leasedChanges(of: request, in: gate) {
            for (verb, kind) in try await rights(toEnd: change)
            where try await !context.mayEnd(by: verb, kind, in: request.namespace) {
                request.unavailable.append(
                    "Interlock could not end \(change.kind.name) \(change.target), because the controller may not \(verb) \(kind.plural) in namespace \(request.namespace); an administrator must grant that"
                )
            }
        }
        return request
    }

    private func rights(toEnd change: TargetChange) async throws -> [(verb: String, kind: ResourceKind)] {
        guard let kind = try await context.client.resourceKind(change.kind.name, apiVersion: change.apiVersion ?? "v1")
        else { return [] }
        var rights: [(verb: String, kind: ResourceKind)] = change.kind == .pod ? [] : [("patch", kind)]
        if [.pod, .statefulSet].contains(change.kind) { rights.append(("delete", .pod)) }
        if change.kind == .cronJob { rights.append(("patch", .job)) }
        // A default queue labels only the Jobs of a CronJob.
        if change.kind == .cronJob || change.labels[Queues.label] != nil,
            let queued = try await context.queuedWorkloadKind()
        {
            rights.append(("patch", queued))
        }
        return rights
    }
}
