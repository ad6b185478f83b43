import InterlockAPI
import KubeCore
import Prometheus
import Providers

/// Reads the GPU utilization of a pool from Prometheus.
struct GPUUsageQuery: Sendable {
    /// More names would make the query too long.
    static let maximumNodes = 5_000

    /// Nil if the controller has no Prometheus server.
    var prometheus: (any InstantQuerying)?
    var metrics: InterlockMetrics
    var queryErrors = QueryErrors()

    func use(
        of pool: GPUNodePool, _ criteria: IdlenessCriteria, _ nodes: ObservedNodes, at now: Timestamp
    ) async -> PoolUse {
        guard let prometheus else {
            return .unknown("the controller has no Prometheus server; start it with --prometheus-url")
        }
        var known: [PoolMachine] = []
        switch nodes {
        case .unknown(let message): return .unknown(message)
        case .known(let found): known = found
        case .none: break
        }
        guard known.count <= Self.maximumNodes else {
            return .unknown("the pool has more than \(Self.maximumNodes) nodes, which is too many for one query")
        }
        var use: PoolUse?
        for query in criteria.queries {
            let next = await answer(to: query, of: pool, nodes: nodes, known: known, prometheus: prometheus, at: now)
            metrics.count(idlenessAnswerIsNumber: next.isKnown)
            use = use?.orMore(next) ?? next
        }
        return use ?? .unknown("there is no utilization query")
    }

    private func answer(
        to query: IdlenessCriteria.Query, of pool: GPUNodePool, nodes: ObservedNodes, known: [PoolMachine],
        prometheus: any InstantQuerying, at now: Timestamp
    ) async -> PoolUse {
        let source = query.policy.map { "idleness.query of GuardPolicy \($0): " } ?? ""
        func record(_ error: String?) {
            guard let policy = query.policy else { return }
            queryErrors.record(error, of: query.text, by: policy, for: pool.key)
        }
        let template: QueryTemplate
        do throws(QueryTemplate.Problem) {
            template = try QueryTemplate(query.text)
        } catch {
            return .unknown(source + error.description)
        }
        if template.namesNodes {
            guard case .known = nodes else {
                return .unknown(
                    source
                        + "the pool's provider creates no nodes; set idleness.query in a GuardPolicy to a query without $nodes"
                )
            }
            guard !known.isEmpty else {
                // If the provider makes nodes for pods, a ready pool without nodes is idle.
                return pool.makesNodesForPods ? .used(0, by: nil) : .unknown("the pool has no nodes yet")
            }
        }
        do throws(PrometheusError) {
            let answers = try await answers(to: template, of: pool, known, prometheus, at: now)
            let use =
                query.policy == nil
                ? PoolUse(answers.flatMap(\.self), nodes: known)
                : answers.map { PoolUse($0, nodes: nil) }.reduce(.used(0, by: nil)) { $0.orMore($1) }
            if case .unknown(let message) = use {
                record(message)
                return .unknown(source + message)
            }
            record(nil)
            return use
        } catch {
            // Other errors, such as a server without data, are not errors of the query.
            if error.kind == .failed || error.kind == .wrongType { record(error.description) }
            return .unknown(source + error.description)
        }
    }

    /// The answers to a query. If it uses the exporter's label for nodes, also the answers with the label's other name:
    /// while exporters are updated, some nodes have the old name and some the new one.
    private func answers(
        to template: QueryTemplate, of pool: GPUNodePool, _ nodes: [PoolMachine], _ prometheus: any InstantQuerying,
        at now: Timestamp
    ) async throws(PrometheusError) -> [[PrometheusSample]] {
        let (old, new) = (IdlenessCriteria.nodeLabels[0], IdlenessCriteria.nodeLabels[1])
        let templates = [template, template.renaming(old, to: new) ?? template.renaming(new, to: old)]
        var answers: [[PrometheusSample]] = []
        var firstError: PrometheusError?
        for template in templates.compactMap(\.self) {
            let text = template.query(
                namespace: pool.metadata.namespace, pool: pool.metadata.name, nodes: nodes.map(\.name).sorted(),
                windowSeconds: IdlenessCriteria.window.components.seconds)
            do throws(PrometheusError) {
                answers.append(try await prometheus.query(text, at: now.microseconds / 1_000_000))
            } catch {
                guard error.kind == .noData || Self.isMissingLabel(error) else { throw error }
                firstError = firstError ?? error
            }
        }
        if let firstError, answers.isEmpty { throw firstError }
        return answers
    }

    /// A join on a label that the series do not have fails with these words.
    private static func isMissingLabel(_ error: PrometheusError) -> Bool {
        error.kind == .failed && ["match", "same labelset"].contains { error.description.contains($0) }
    }
}

extension GPUNodePool {
    fileprivate var makesNodesForPods: Bool {
        guard status.conditions[ConditionType.ready]?.status == .yes, let admitted = status.admitted else {
            return false
        }
        return ProviderChoice(for: admitted).machineProvider?.makesNodesForPods == true
    }
}

extension PoolUse {
    var isKnown: Bool {
        if case .used = self { true } else { false }
    }
}
