import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Summaries

extension EscalationSource {
    /// Reads the caches. An object that cannot be read has no escalations.
    ///
    /// - Parameter namespace: the controller's.
    init(
        context: ControllerContext, approvals: ApprovalVerifier, admission: AdmissionService, namespace: String,
        stuck: @escaping @Sendable () -> [StuckItem]
    ) {
        let source = ClusterEscalations(context: context, approvals: approvals, admission: admission, stuck: stuck)
        let cluster = context.cluster
        uid = { subject in
            switch subject {
            case .task(let key): cluster.tasks.store[key]?.uid
            case .pool(let key): cluster.pools.store[key]?.uid
            case .agent(let key): cluster.agents.store[key]?.uid
            case .policy(let key): cluster.policies.store[key]?.uid
            case .ledger(let key): cluster.ledgers.store[key]?.uid
            case .admissionPolicies: EscalationSubject.admissionPoliciesUID
            case .controller: EscalationSubject.controllerUID
            }
        }
        occasions = { subject, now in
            let routes = cluster.escalationRoutes
            guard !routes.isEmpty else { return [] }
            switch subject {
            case .task(let key): return source.escalations(ofTask: key, routes, now)
            case .pool(let key): return source.escalations(of: cluster.pools.store[key], routes, now)
            case .agent(let key): return source.escalations(of: cluster.agents.store[key], routes, now)
            case .policy(let key):
                guard let policy = cluster.policies.store[key]?.value, let route = policy.route else {
                    return []
                }
                return policy.escalations(to: [route], now: now)
            case .ledger(let key) where key.name == SpendLedger.workloadsName: return cluster.leaseEscalations(at: now)
            case .ledger(let key): return cluster.escalations(ofLedger: key, now)
            case .admissionPolicies:
                guard case .none(let reason) = approvals.trust().trust else { return [] }
                return [.notInForce(reason, to: routes.map(\.route), now: now)]
            case .controller:
                let deployment = ObjectReference(
                    apiVersion: "apps/v1", kind: "Deployment", namespace: namespace, name: "interlock")
                return stuck().escalations(about: .controller, deployment, to: routes.map(\.route))
                    + context.orphanedRegressions.entries(at: now).map {
                        $1.escalation(of: $0, to: routes.map(\.route))
                    }
            }
        }
        subjects = {
            cluster.tasks.store.objects.map { .task($0.key) } + cluster.pools.store.objects.map { .pool($0.key) }
                + cluster.agents.store.objects.map { .agent($0.key) }
                + cluster.policies.store.objects.map { .policy($0.key) }
                + cluster.ledgers.store.objects.map { .ledger($0.key) }
                + [.admissionPolicies, .controller]
        }
        hasReceivers = { cluster.policySetNow.policies.contains { $0.spec?.escalationRoute(of: $0.name) != nil } }
    }
}

extension ClusterCache {
    /// The policies with an `escalateTo`.
    var escalationRoutes: [(policy: CompiledPolicy, route: EscalationRoute)] {
        policySetNow.policies.compactMap { policy in
            policy.spec?.escalationRoute(of: policy.name).map { (policy, $0) }
        }
    }
}

/// Finds an object's escalations, and the policies that send them.
private struct ClusterEscalations: Sendable {
    let context: ControllerContext
    let approvals: ApprovalVerifier
    let admission: AdmissionService
    let stuck: @Sendable () -> [StuckItem]

    fileprivate typealias Routes = [(policy: CompiledPolicy, route: EscalationRoute)]

    fileprivate func escalations(ofTask key: ObjectKey, _ routes: Routes, _ now: Timestamp) -> [EscalationOccasion] {
        let stuck = stuck()
        guard let cached = context.cluster.tasks.store[key],
            cached.mayHaveEscalations || cached.phase == nil && !stuck.isEmpty,
            let task = cached.value
        else {
            return []
        }
        let provenance = approvals.provenance(of: task, .creator, task.status.approvals)
        var agent: RequestingAgent?
        if case .known(let known) = admission.agent(of: task) { agent = known }
        let changes = task.spec.changes.map { change in
            TargetChange(
                name: change.name, kind: change.target.kind, target: change.target.name,
                labels: labels(of: change.target, in: key.namespace), operation: change.operation, before: nil,
                after: nil)
        }
        let writes = task.spec.writes.map { write in
            let planned = task.status.plan?.changes.first { $0.name == write.name }
            return TargetChange(
                name: write.name, kind: write.target.kind, target: write.target.name,
                labels: labels(of: write.target, in: key.namespace), operation: planned?.operation ?? .apply,
                before: nil, after: nil)
        }
        let grant: [TargetChange] = task.spec.grant.map { [$0.change(for: task.spec.agent)] } ?? []
        var request = request(task.metadata, changes: changes + writes + grant, provenance: provenance)
        request.agent = agent
        // An unknown agent may match any policy.
        let isAgentKnown = agent != nil
        // One message stands for all refused tasks of the requester, whatever they change.
        let isRefused = task.status.refusal != nil
        let matching = routes.filter {
            $0.policy.mayBeAbout(request) || isRefused && $0.policy.mayBeAbout(requesterOf: request)
                || !isAgentKnown && $0.policy.spec?.match.agents != nil
        }
        return task.escalations(to: matching.map(\.route), requester: provenance.requester, now: now)
            + stuck.escalations(
                about: .task(key), ObjectReference(AgentTask.kind, task.metadata), to: matching.map(\.route))
    }

    fileprivate func escalations<Resource: GuardedResource>(
        of cached: CachedObject<Resource>?, _ routes: Routes, _ now: Timestamp
    ) -> [EscalationOccasion] {
        guard let resource = cached?.value else { return [] }
        let metadata = resource.metadata
        let provenance = approvals.provenance(of: resource, .editor, resource.status.approvals)
        let change = TargetChange(
            name: "spec", kind: Resource.targetKind, target: metadata.name, labels: metadata.labels, before: nil,
            after: nil)
        let request = request(metadata, changes: [change], provenance: provenance)
        let matching = routes.filter { $0.policy.mayBeAbout(request) }
        let occasions = resource.escalations(to: matching.map(\.route), requester: provenance.requester, now: now)
        if let pool = resource as? GPUNodePool {
            return occasions + pool.noticeEscalations(to: matching.map(\.route))
                + stuck().escalations(
                    about: .pool(pool.key), ObjectReference(Resource.kind, metadata), to: matching.map(\.route))
        }
        guard let agent = resource as? AgentConfig else { return occasions }
        return occasions + agent.pauseEscalations(to: matching.map(\.route), now: now)
            // A policy's circuit breaker counts the agent's tasks, even if the policy does not match the agent itself.
            + agent.circuitBreakerEscalations(to: routes.map(\.route))
            + agent.regressionEscalations(to: routes.map(\.route))
    }

    private func request(
        _ metadata: ObjectMeta, changes: [TargetChange], provenance: Provenance
    ) -> ChangeRequest {
        context.cluster.planner(in: metadata.namespace).request(
            for: .object(uid: metadata.uid), by: .init(provenance), changes: changes)
    }

    private func labels(of target: ChangeTarget, in namespace: String) -> [String: String] {
        let key = ObjectKey(namespace: namespace, name: target.name)
        switch target.kind {
        case .gpuNodePool:
            guard let pool = context.cluster.pools.store[key]?.value else { return [:] }
            return pool.metadata.labels
        case .agentConfig:
            guard let agent = context.cluster.agents.store[key]?.value else { return [:] }
            return agent.metadata.labels
        default:
            return [:]
        }
    }
}

extension EscalationOccasion {
    /// Sent after two minutes, because caches need a moment after a start.
    fileprivate static func notInForce(
        _ reason: String, to routes: [EscalationRoute], now: Timestamp
    ) -> EscalationOccasion {
        var escalation = EscalationMessage(
            .notInForce,
            of: ObjectReference(
                apiVersion: "admissionregistration.k8s.io/v1", kind: "ValidatingAdmissionPolicy", name: "interlock"),
            at: now, message: reason)
        escalation.command = "kubectl interlock install"
        return EscalationOccasion(escalation, topic: "in force", routes: routes) { _ in now + .seconds(120) }
    }
}

extension CachedObject<AgentTask> {
    /// Does not decode the task.
    fileprivate var mayHaveEscalations: Bool {
        phase.map { $0 != .succeeded && $0 != .applying && $0 != .verifying } ?? false
            || document["status"]?["grant"]?["endedAt"] != nil || document["status"]?["breakGlass"] != nil
            || !hasEnded && document["spec"]?["deadline"] != nil
    }
}
