import InterlockAPI
import Text

/// The provider `none`: no machine exists, and admitted nodes count as ready. For trials.
public struct NoProvider: CapacityProvider {
    public init() {}

    public func target(of pool: AdmittedPool) -> ResourceReference? { nil }

    public func desired(for pool: AdmittedPool, observed: CapacityObservation) -> DesiredCapacity { .nothing }

    public func removal(of pool: AdmittedPool, observed: CapacityObservation) -> CapacityRemoval { .done }

    public func status(of pool: AdmittedPool, observed: CapacityObservation) -> ProviderStatus {
        let count = pool.spec.desiredReplicas
        let nodes = NumberText.count(count, "node counts", plural: "nodes count")
        return ProviderStatus(
            isReady: true, reason: ConditionReason.ready, replicas: count, readyReplicas: count,
            message: "\(nodes) as ready, because the pool has no provider")
    }
}
