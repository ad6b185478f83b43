import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Divides the requests of an agent between the endpoints of its model.
struct AgentEndpoints: Sendable {
    static let interval = Duration.seconds(30)
    /// In queries: the name of the endpoint that the value is about.
    static let placeholder = "$endpoint"

    let rollouts: AgentRollouts
    var context: ControllerContext { rollouts.context }

    /// Measures the endpoints if that is due, and records their shares.
    ///
    /// - Returns: when to measure again; nil without endpoints.
    func divide(
        _ spec: AgentConfigSpec, of agent: AgentConfig, _ status: inout AgentConfigStatus, isHalted: Bool,
        at now: Timestamp
    ) async -> Duration? {
        guard !spec.endpoints.isEmpty else {
            status.endpoints = []
            status.endpointsMeasuredAt = nil
            status.conditions.remove(ConditionType.endpointsFailing)
            return nil
        }
        let isSame = status.endpoints.map(\.name) == spec.endpoints.map(\.name)
        if isSame, let last = status.endpointsMeasuredAt, last + Self.interval > now {
            return last + Self.interval - now
        }
        var measured: [EndpointMeasurement] = []
        for endpoint in spec.endpoints {
            var measurement = EndpointMeasurement()
            measurement.latency = await value(of: spec.routing?.latency, for: endpoint, at: now)
            measurement.errors = await value(of: spec.routing?.errors, for: endpoint, at: now)
            measurement.denial = denial(of: endpoint, in: spec, of: agent, at: now)
            measured.append(measurement)
        }
        let result = EndpointMachine.divided(
            spec.endpoints, measured: measured, earlier: status.endpoints, maxErrors: spec.routing?.maxErrors,
            isHalted: isHalted, at: now)
        status.endpoints = result.endpoints
        status.endpointsMeasuredAt = now
        let problem = await write(result.endpoints, spec: spec, agent: agent)
        if let text = result.problem, agent.status.conditions[ConditionType.endpointsFailing] == nil {
            context.record(agent, reason: EventReason.endpointsFailing, action: "Route", note: text, isWarning: true)
        }
        status.conditions.mark(
            ConditionType.endpointsFailing,
            reason: result.problem == nil ? ConditionReason.routeNotWritten : ConditionReason.noEndpoint,
            message: result.problem ?? problem, generation: agent.metadata.generation, at: now)
        return Self.interval
    }

    private func value(
        of query: PrometheusQuery?, for endpoint: ModelEndpoint, at now: Timestamp
    ) async -> MeasuredValue? {
        guard var query else { return nil }
        query.query = query.query.replacing(Self.placeholder, with: endpoint.name)
        var check = Verification()
        check.name = endpoint.name
        check.prometheus = query
        guard let checks = rollouts.checks else { return .unknown("this process does not run checks") }
        if let problem = checks.problem(with: check) { return .unknown(problem) }
        return await checks.value(of: check, at: now)
    }

    /// Policies may have changed since the agent was admitted.
    private func denial(
        of endpoint: ModelEndpoint, in spec: AgentConfigSpec, of agent: AgentConfig, at now: Timestamp
    ) -> String? {
        var alone = spec
        alone.endpoints = [endpoint]
        let gateContext = context.cluster.lastKnownRules(at: now)
        return Gate.violations(of: rollouts.admittedObject(alone, agent), in: gateContext)
            .first { $0.place.fields == ["endpoints"] }?.message
    }

    // MARK: HTTPRoute

    /// Writes the shares into the weights of the route. Returns why that is not possible.
    private func write(_ endpoints: [EndpointStatus], spec: AgentConfigSpec, agent: AgentConfig) async -> String? {
        guard let name = spec.routing?.httpRoute else { return nil }
        do {
            guard
                let kind = try await context.client.resourceKind(
                    "HTTPRoute", apiVersion: "gateway.networking.k8s.io/v1")
            else { return "the cluster does not serve HTTPRoutes (gateway.networking.k8s.io/v1)" }
            let key = ObjectKey(namespace: agent.metadata.namespace, name: name)
            let reference = ResourceReference(kind: kind, key: key)
            guard let route = try await context.client.get(reference) else { return "HTTPRoute \(name) does not exist" }
            // Require the label, so that permission to edit an agent does not grant control over arbitrary routes.
            guard route[path: "metadata", "labels", InterlockKey.agent]?.stringValue == agent.metadata.name else {
                return "HTTPRoute \(name) needs the label \(InterlockKey.agent): \(agent.metadata.name)"
            }
            let rules = route[path: "spec", "rules"] ?? []
            let wanted = try RouteWeights(spec.endpoints, shares: endpoints).applied(to: rules)
            guard wanted != rules else { return nil }
            _ = try await context.client(of: self).merge(
                reference, OwnedObjects.conditional(["spec": ["rules": wanted]], on: route), into: .object)
            return nil
        } catch {
            return "the weights of HTTPRoute \(name) cannot be written: \(error)"
        }
    }
}
