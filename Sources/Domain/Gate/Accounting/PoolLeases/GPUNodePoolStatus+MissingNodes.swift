import InterlockAPI

extension GPUNodePoolStatus {
    /// Why the pool has fewer nodes than were admitted; nil if it has as many.
    public var missingNodes: String? {
        guard let base = admittedBase, let admitted, admitted.desiredReplicas < base.desiredReplicas,
            let scaleDown = scaleDowns.min(by: { $0.replicas < $1.replicas })
        else { return nil }
        let unit = base.sizeUnit
        let nodes = "\(admitted.desiredReplicas) of \(base.desiredReplicas) admitted \(unit)"
        return "scaled down to \(nodes) (\(scaleDown.reason.rawValue)): \(scaleDown.message)"
    }
}
