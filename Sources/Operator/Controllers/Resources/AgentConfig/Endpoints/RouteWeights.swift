import InterlockAPI
import JSON

/// The shares of an agent's endpoints as weights of an HTTPRoute.
///
/// Weights count in relation to the others of their rule. So they mean the shares only in a rule that divides its
/// requests between exactly these backends.
struct RouteWeights: Sendable {
    /// Why a route would not divide the requests as the status says.
    struct Mismatch: Error, CustomStringConvertible {
        let description: String
    }

    private let endpoints: [ModelEndpoint]
    /// By backend. Endpoints may have the same one.
    private let weights: [String: Int]

    init(_ endpoints: [ModelEndpoint], shares: [EndpointStatus]) {
        self.endpoints = endpoints
        weights = Dictionary(zip(endpoints.map(\.backendName), shares.map(\.weight)), uniquingKeysWith: +)
    }

    /// Rules that have none of the backends, or that send all requests to one of several, stay as they are.
    func applied(to route: JSONValue) throws(Mismatch) -> JSONValue {
        var rules = route.arrayValue ?? []
        var isDivided = false
        for index in rules.indices {
            let backends = rules[index]["backendRefs"]?.arrayValue ?? []
            let names = backends.map { $0["name"]?.stringValue ?? "" }
            guard names.contains(where: { weights[$0] != nil }), names.count > 1 || weights.count == 1 else { continue }
            if let problem = problem(with: backends) { throw Mismatch(description: "rule \(index + 1) \(problem)") }
            rules[index]["backendRefs"] = .array(
                zip(names, backends).map { name, backend in
                    var next = backend
                    if let weight = weights[name] { next["weight"] = .integer(Int64(weight)) }
                    return next
                })
            isDivided = true
        }
        guard isDivided else {
            throw Mismatch(
                description: """
                    no rule has the backends \(weights.keys.sorted().joined(separator: ", ")); add one, or set backend in \
                    spec.endpoints
                    """)
        }
        return .array(rules)
    }

    private func problem(with backends: [JSONValue]) -> String? {
        for endpoint in endpoints {
            let count = backends.count { $0["name"]?.stringValue == endpoint.backendName }
            if count == 0 {
                return """
                    has no backend \(endpoint.backendName) for endpoint \(endpoint.name); add it, or set backend of the \
                    endpoint
                    """
            }
            if count > 1 { return "has backend \(endpoint.backendName) more than once; keep one" }
        }
        let other = backends.first { weights[$0["name"]?.stringValue ?? ""] == nil && $0["weight"]?.integerValue != 0 }
        return other.map {
            "also sends requests to \($0["name"]?.stringValue ?? ""), which is not an endpoint; add an endpoint for it, or set its weight to 0"
        }
    }
}

extension ModelEndpoint {
    fileprivate var backendName: String { backend ?? name }
}
