import Gate
import InterlockAPI
import KubeCore

extension Commitments {
    mutating func count(_ pools: [PlanRequest.KeptPool], in request: ChangeRequest) {
        for pool in pools {
            let key = ObjectKey(namespace: request.namespace, name: pool.name)
            guard self[key] == nil else { continue }
            self[key] = Commitments.Pool(
                key: key, labels: pool.labels, namespaceLabels: request.namespaceLabels, admitted: pool.spec)
        }
    }

    /// Two changes must not use the same part of a limit.
    mutating func reserve(_ changes: [TargetChange], of request: ChangeRequest) {
        for change in changes where change.kind == .gpuNodePool && change.operation == .apply {
            guard let after = change.after else { continue }
            let key = ObjectKey(namespace: request.namespace, name: change.target)
            do throws(DecodingFailure) {
                let spec = try GPUNodePoolSpec(json: after)
                var pool =
                    self[key]
                    ?? Commitments.Pool(
                        key: key, labels: change.labels, namespaceLabels: request.namespaceLabels, admitted: nil)
                pool.reserved = spec
                self[key] = pool
            } catch {
                // The gate has already denied a spec that cannot be decoded.
                continue
            }
        }
    }
}
