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
            let verb: String = change.kind == .pod ? "delete" : "patch"
            guard
                let kind = try await context.client.resourceKind(
                    change.kind.name, apiVersion: change.apiVersion ?? "v1"),
                try await !context.client.may(verb, kind, in: request.namespace)
            else { continue }
            request.unavailable.append(
                "Interlock could not end \(change.kind.name) \(change.target), because the controller may not \(verb) \(kind.plural) in namespace \(request.namespace); an administrator must grant that"
            )
        }
        return request
    }
}
