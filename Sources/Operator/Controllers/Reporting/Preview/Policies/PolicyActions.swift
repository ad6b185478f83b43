import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Previews
import Providers

/// What an enforced policy would make Interlock do to the pools that it matches.
struct PolicyActions {
    typealias Action = PolicyPreview.Action

    let policy: CompiledPolicy
    let proposal: ProposedPolicies
    let cluster: ClusterCache
    let context: GateContext

    private var now: Timestamp { context.now }

    /// Those that are due come first.
    var all: [Action] {
        let pools = cluster.pools.store.objects.filter { cluster.covers($0, policy) }.compactMap(\.value)
            .filter { !$0.isDeletionAdmitted }.sorted { $0.key.description < $1.key.description }
        let (exhausted, closings) = (exhausted, closings(of: pools))
        let actions = pools.flatMap { pool -> [Action] in
            guard let spec = pool.status.admitted else { return [] }
            return [
                close(pool, spec, closings), scaleToFloor(pool, spec, exhausted), idleness(pool, spec),
                putBack(pool, spec),
            ].compactMap(\.self)
        }
        return actions.filter(\.isDue) + actions.filter { !$0.isDue }
    }

    /// The amounts that nodes have spent completely.
    private var exhausted: [BudgetUse] {
        guard let ledger = proposal.ledgers[policy.name], let owner = LedgerOwner(policy), let zone = owner.zone
        else { return [] }
        var update = LedgerUpdate(ledger, owner: owner, zone: zone, now: now)
        update.count([])
        return update.exhaustedByNodes
    }

    private func closings(of pools: [GPUNodePool]) -> BudgetClosings? {
        guard let ledger = proposal.ledgers[policy.name], let end = ledger.spec.end else { return nil }
        let expected = pools.compactMap {
            PoolUsage(forecasting: $0.status, of: $0.key, from: now, until: end, at: context.prices)
        }
        return BudgetClosings(of: policy, ledger: ledger.status.ofNodes, .current(expecting: expected), in: context)
    }

    private func close(_ pool: GPUNodePool, _ spec: GPUNodePoolSpec, _ closings: BudgetClosings?) -> Action? {
        guard let closings, let budget = policy.spec?.budget, budget.chargesRunning, pool.status.isClosable,
            spec.desiredReplicas > spec.floor
        else { return nil }
        func action(_ message: String, isDue: Bool = false) -> Action {
            Action(kind: .close, pool: pool.key, isDue: isDue, message: message)
        }
        switch closings.step(for: pool, by: policy, mayOpen: true, at: now) {
        case .close?:
            return action("closes: it \(lowering(spec)), because the budget is running out", isDue: true)
        case .endLeases?: return action("loses the leases whose budget is running out", isDue: true)
        case .open?, .keepLow?, nil: break
        }
        let scope = SpendScope(
            budget.division, policy.teams, namespace: pool.metadata.namespace, agent: pool.status.admittedBy?.agent,
            task: nil)
        let expected = closings.all.filter { $0.of == scope.title }.compactMap(\.at).min()
        let when = expected.map { "at about \($0), if the same nodes keep running" } ?? "if the budget runs out"
        return action("closes \(when): it \(lowering(spec))")
    }

    private func scaleToFloor(_ pool: GPUNodePool, _ spec: GPUNodePoolSpec, _ exhausted: [BudgetUse]) -> Action? {
        guard let budget = policy.spec?.budget, budget.onExhausted == .scaleToFloor,
            budget.maxDaily != nil || budget.maxMonthly != nil, spec.desiredReplicas > spec.floor
        else { return nil }
        let due = exhausted.first { pool.status.scaleDown(exhausted: $0.scope, in: pool.metadata.namespace) != nil }
        let change =
            due?.scope.title == nil || [.team, .namespace].contains(budget.division)
            ? lowering(spec) : "loses the nodes that are charged to the exhausted budget"
        let why = due.map { ", because \($0.title(in: budget.currency)) are spent" } ?? " when the budget is spent"
        return Action(kind: .scaleToFloor, pool: pool.key, isDue: due != nil, message: change + why)
    }

    private func idleness(_ pool: GPUNodePool, _ spec: GPUNodePoolSpec) -> Action? {
        guard policy.spec?.idleness?.retireAfter != nil, spec.desiredReplicas > spec.floor else { return nil }
        let labels = cluster.labels(ofNamespace: pool.metadata.namespace)
        func action(_ message: String, isDue: Bool = false) -> Action {
            Action(kind: .idleness, pool: pool.key, isDue: isDue, message: message)
        }
        do throws(IdlenessCriteria.Unknown) {
            guard let criteria = try IdlenessCriteria(for: pool, under: proposal.all.policies, namespaceLabels: labels),
                policy.spec?.match.isAboutRequesters == false
            else { return nil }
            let change: String =
                ProviderChoice(for: spec).machineProvider?.makesNodesForPods == true
                ? "keeps its size of \(spec.sizeText(spec.desiredReplicas)), but loses the nodes above its minimum size of \(spec.floor)"
                : lowering(spec)
            let rule = "\(change) after \(criteria.retireAfter) without GPU activity"
            guard let since = pool.status.idle?.since else { return action(rule) }
            return action(
                "\(rule); its GPUs have been idle since \(since)", isDue: since + criteria.retireAfter.duration <= now)
        } catch {
            return action("keeps its nodes when it is idle: \(error.message)")
        }
    }

    private func putBack(_ pool: GPUNodePool, _ spec: GPUNodePoolSpec) -> Action? {
        guard policy.spec?.driftHandling == .correct, spec.hasMachines else { return nil }
        let drift = pool.status.conditions[ConditionType.drift].flatMap { $0.reason == DriftReason.changed ? $0 : nil }
        let rule = "is reverted to the admitted values in the fields that Interlock owns at its provider"
        return Action(
            kind: .putBack, pool: pool.key, isDue: drift != nil,
            message: drift.map { "\(rule): \($0.message)" } ?? "\(rule), when others change them")
    }

    private func lowering(_ spec: GPUNodePoolSpec) -> String {
        "scales down from \(spec.sizeText(spec.desiredReplicas)) to its minimum size of \(spec.floor)"
    }
}
