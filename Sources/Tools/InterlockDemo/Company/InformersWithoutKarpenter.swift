import Controllers
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Hides Karpenter's CRDs from the company's controller.
///
/// The company's pools have no provider, and `SimulatedNodes` mirrors them as NodePools only for `interlock scan`. A
/// controller that saw these NodePools would report them as ungoverned.
struct InformersWithoutKarpenter: InformerFactory {
    let base: any InformerFactory

    func definition(of kind: ResourceKind) async throws -> JSONValue? {
        kind.group == ResourceKind.nodePool.group ? nil : try await base.definition(of: kind)
    }

    func informer<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String?, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        base.informer(kind, labelled: label, indexes: indexes, decode: decode)
    }

    func informer(following kind: @escaping @Sendable () -> ResourceKind, indexes: [Index<JSONValue>])
        -> Informer<JSONValue>
    {
        base.informer(following: kind, indexes: indexes)
    }

    func events(withReason reason: String) -> Informer<JSONValue>? { base.events(withReason: reason) }

    func source(of kind: ResourceKind, in namespace: String) throws -> any ObjectSource {
        try base.source(of: kind, in: namespace)
    }

    func serves(_ kind: ResourceKind) async throws -> Bool { try await base.serves(kind) }
}
