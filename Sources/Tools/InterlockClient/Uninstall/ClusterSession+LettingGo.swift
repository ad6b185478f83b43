import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Providers
import Text

extension ClusterSession {
    /// Gives the existing object that a pool governs back to its author, as the pool's deletion would. It would otherwise keep
    /// the last size for good, even that of a scale-down.
    ///
    /// A failure is reported, and stops nothing: the controller is gone by now.
    func letGo(of json: JSONValue, _ report: (String) -> Void) async {
        guard let removed = Removal.Pool(json), removed.isReference, let object = removed.providerObject else { return }
        do {
            if try await restoreTarget(of: try GPUNodePool(json: json)) { report("\(printable(object)) released") }
        } catch {
            report(
                "\(printable(object)) keeps the size that Interlock set, so change it manually: \(ClientError(error).message)"
            )
        }
    }

    /// - Returns: false if the object has nothing of the pool.
    private func restoreTarget(of pool: GPUNodePool) async throws -> Bool {
        guard let recorded = pool.status.provider.flatMap({ RecordedTarget($0, of: pool.key) }),
            let definition = try await find(
                .customResourceDefinition, namespace: nil, name: recorded.reference.kind.qualifiedPlural)
        else { return false }
        let capabilities = ProviderCapabilities(definitions: [definition])
        let target = capabilities.served(recorded.reference)
        let (kind, key) = (target.kind, target.key)
        let observed = CapacityObservation(
            capabilities: capabilities, target: try await find(kind, namespace: key.namespace, name: key.name))
        let admitted = AdmittedPool(pool, with: pool.status.admitted ?? pool.spec)
        guard case .apply(let object) = recorded.provider.removal(of: admitted, observed: observed) else {
            return false
        }
        try await whileForbidden { () async throws(APIError) in
            _ = try await client.apply(
                kind, namespace: key.namespace, name: key.name, object: object.manifest,
                fieldManager: ProviderFieldManager.name, force: true)
            for path in object.absent {
                let patch = path.reversed().reduce(JSONValue.null) { .object([$1: $0]) }
                _ = try await client.mergePatch(kind, namespace: key.namespace, name: key.name, patch: patch)
            }
        }
        return true
    }
}
