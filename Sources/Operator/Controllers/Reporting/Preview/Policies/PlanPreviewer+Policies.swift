import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Previews

extension PlanPreviewer {
    /// What these policies would stop and do, if they were enforced together in the place of those of the same name.
    ///
    /// - Parameters:
    ///   - since: changes that were admitted earlier are left out.
    ///   - missing: why a namespace has changes that `records` lack. The empty namespace stands for any.
    ///   - progress: is called with the number of changes that are evaluated, and of all.
    package func previews(
        of policies: [GuardPolicy], since: Timestamp, records: [VerdictRecord],
        missing: [(namespace: String, reason: String)], progress: (Int, Int) -> Void = { _, _ in }
    ) async throws -> [PolicyPreview] {
        let now = context.now()
        let proposal = ProposedPolicies(policies, in: context, at: now)
        let present: GateContext = try context.cluster.snapshot(at: now).complete()
        let gateContext = proposal.applied(to: present)
        let waiting = try await waitingChanges(under: proposal, at: now, progress: progress)
        let recorded: RecordReplay = replay(of: records)
        let past: [ReplayedChange] = recorded.changes(in: gateContext, progress: progress)
        let without: [ReplayedChange] =
            proposal.proposed.contains(where: onlyAddsRules) ? recorded.changes(in: present, progress: progress) : []
        let unaffected = Set(without.indices.filter { without[$0].outcome == past[$0].outcome })
        let unrecorded: [PolicyPreview.Gap] = unrecordedTasks(since: since, besides: records)
        return zip(policies, proposal.proposed).map { given, policy in
            var preview = PolicyPreview(
                name: policy.name, enforcement: given.spec.enforcement,
                installed: context.cluster.compiledPolicy(policy.name)?.enforcement, plannedAt: now, since: since)
            addStanding(of: policy, in: gateContext, to: &preview)
            preview.actions =
                PolicyActions(policy: policy, proposal: proposal, cluster: context.cluster, context: gateContext).all
            preview.judgedWaiting = waiting.judged.count { policy.mayBeAbout($0.request) }
            preview.waiting = waiting.judged.compactMap { $0.change(by: policy) }
            func covers(_ namespace: String) -> Bool {
                namespace.isEmpty
                    || policy.covers(namespace: namespace, labels: context.cluster.labels(ofNamespace: namespace))
            }
            let namespaces: [ObjectKey] = context.cluster.namespaces.store.keys
            preview.matchedNamespaces = namespaces.isEmpty ? nil : namespaces.count { covers($0.name) }
            preview.gaps = (waiting.gaps + unrecorded).filter { covers($0.key.namespace) }
            preview.unjudgedRecent = unrecorded.count { covers($0.key.namespace) }
            preview.missing = missing.filter { covers($0.namespace) }.map(\.reason)
            addPast(past, unaffected: unaffected, of: policy, in: gateContext, to: &preview)
            return preview
        }
    }

    /// What the policy says about the objects that are admitted, each and together.
    private func addStanding(of policy: CompiledPolicy, in gateContext: GateContext, to preview: inout PolicyPreview) {
        let pools = admitted(context.cluster.pools, coveredBy: policy)
        let agents = admitted(context.cluster.agents, coveredBy: policy)
        (preview.matchedPools, preview.matchedAgents) = (pools.count, agents.count)
        preview.violations = (pools + agents).compactMap { object in
            let rules = Gate.violations(of: object, in: gateContext).filter { $0.policy == policy.name }
            return rules.isEmpty ? nil : PolicyPreview.Violation(kind: object.kind.name, key: object.key, rules: rules)
        }
        preview.overruns = policy.totals(in: gateContext.commitments, prices: gateContext.prices)?.overruns ?? []
        // One object per namespace is enough, because no budget limit that applies here has a smaller scope.
        var namespaces: Set<String> = []
        for object in pools + agents where namespaces.insert(object.key.namespace).inserted {
            let request = object.unchangedRequest
            preview.blocks += Gate.denials(of: request, in: gateContext).filter {
                $0.policy == policy.name && [.halt, .freeze, .invalidPolicy].contains($0.kind)
                    && !preview.blocks.contains($0)
            }
            preview.budgets += Gate.budgets(of: request, in: gateContext).filter {
                $0.policy == policy.name && $0.window != .task && !preview.budgets.contains($0)
            }
        }
    }

    private func admitted<Resource: GuardedResource>(
        _ informer: Informer<Resource>, coveredBy policy: CompiledPolicy
    ) -> [AdmittedObject] {
        informer.store.objects.filter { context.cluster.covers($0, policy) }.compactMap { object in
            guard let resource = object.value, let spec = resource.status.admitted else { return nil }
            return AdmittedObject(
                kind: Resource.targetKind, key: object.key, labels: resource.metadata.labels,
                namespaceLabels: context.cluster.labels(ofNamespace: object.key.namespace), spec: spec.json)
        }.sorted { $0.key.description < $1.key.description }
    }
}
