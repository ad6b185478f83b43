import KubeCore
import Providers

/// The nodes of a pool, with the names that GPU metrics use for them.
enum ObservedNodes: Sendable, Hashable {
    case known([PoolMachine])
    /// The provider makes no nodes.
    case none
    case unknown(String)

    init(_ contents: CapacityContents, at target: ResourceReference) {
        switch contents {
        case .unknown(let message): self = .unknown(message)
        case .known(let machines, let nodes):
            guard let provider = MachineProviders.provider(ofTargets: target.kind) else {
                self = .unknown("no provider has targets of kind \(target.kind.kind)")
                return
            }
            do throws(UnknownCapacity) {
                self = .known(try provider.metricNodes(machines: machines, nodes: nodes))
            } catch {
                self = .unknown(error.message)
            }
        }
    }

    var youngest: PoolMachine? {
        guard case .known(let nodes) = self else { return nil }
        return nodes.max { ($0.created, $0.name) < ($1.created, $1.name) }
    }
}

extension CapacityContents {
    /// Excludes the nodes that the pool does not count. A node without GPUs reports no utilization, and would keep the
    /// pool from ever being idle.
    func ownPart(for pool: AdmittedPool, of provider: any CapacityProvider) -> CapacityContents {
        guard case .known(let machines, let nodes) = self else { return self }
        let all = CapacityObservation(capabilities: ProviderCapabilities(), machines: machines, nodes: nodes)
        let own = provider.ownPart(of: all, for: pool)
        return .known(machines: own.machines, nodes: own.nodes)
    }
}
