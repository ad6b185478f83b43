import InterlockAPI
import JSON
import KubeCore

/// An Ingress or a route of the Gateway API, which sends traffic to Services.
package struct ServiceRoute: Sendable, Hashable {
    package static let gatewayGroup: String = "gateway.networking.k8s.io"
    package static let kinds: [TargetKind] =
        [.ingress] + ["HTTPRoute", "GRPCRoute"].map { TargetKind(group: gatewayGroup, name: $0) }

    let kind: TargetKind
    let object: JSONValue
    /// The last time that its rules can have changed; nil if that is unknown.
    var changedAt: Timestamp?
    /// That of the Services that matter; nil if it is the route's own.
    var serviceNamespace: String?

    package init(_ object: JSONValue, of kind: TargetKind) { (self.kind, self.object) = (kind, object) }

    private var namespace: String? { object[path: "metadata", "namespace"]?.stringValue }

    var title: String {
        Neighbors.Query(kind: kind.inVersion1, namespace: serviceNamespace == nil ? nil : namespace).title(of: object)
    }

    /// The names or the numbers of the ports that it uses of a Service; empty if it does not route to that.
    func ports(of service: String) -> [JSONValue] {
        let rules: [JSONValue] = object[path: "spec", "rules"]?.arrayValue ?? []
        guard kind == .ingress else {
            let backends: [JSONValue] = rules.flatMap { $0["backendRefs"]?.arrayValue ?? [] }
            return backends.filter { sendsTraffic(to: service, through: $0) }.map { $0["port"] ?? .null }
        }
        let paths: [JSONValue] = rules.flatMap { $0[path: "http", "paths"]?.arrayValue ?? [] }
        return (paths.map { $0["backend"] } + [object[path: "spec", "defaultBackend"]]).compactMap { $0?["service"] }
            .filter { $0["name"] == .string(service) }
            .map { $0[path: "port", "name"] ?? $0[path: "port", "number"] ?? .null }
    }

    private func sendsTraffic(to service: String, through backend: JSONValue) -> Bool {
        let texts: [String: String] = Optional(backend).texts
        guard texts["kind", default: "Service"] == "Service", texts["group", default: ""].isEmpty else { return false }
        return texts["name"] == service && (texts["namespace"] ?? namespace) == (serviceNamespace ?? namespace)
            && backend["weight"] != 0
    }

    /// Whether somebody can have pointed it at a Service after that time. That traffic is then theirs, whoever owns the Service.
    func mayHaveChanged(since start: Timestamp?) -> Bool {
        guard let start, let changedAt else { return true }
        return start < changedAt
    }
}
