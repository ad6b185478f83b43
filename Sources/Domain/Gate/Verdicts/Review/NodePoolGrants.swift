import Findings
import InterlockAPI
import JSON
import KubeCore

/// A pool can govern an existing NodePool only if a policy lists the two together.
///
/// NodePools are cluster-scoped, so the author of any pool could otherwise drain another team's nodes. See
/// `docs/contributing/decisions/0025`.
enum NodePoolGrants {
    /// Checks changes that newly reference a NodePool or let it start more nodes. A pool that has lost its grant can
    /// still scale down or release the NodePool.
    static func denials(of input: GateInput) -> [RuleVerdict] {
        input.changes.compactMap { change in
            guard let after = change.pool, let name = after.provider.nodePool?.name else { return nil }
            let isNew = change.poolBefore?.provider.nodePool?.name != name
            guard isNew || change.widensPool else { return nil }
            let key = ObjectKey(namespace: input.request.namespace, name: change.change.target)
            let finding =
                missingGrant(of: name, to: key, input.context.policies)
                ?? (isNew ? rival(of: key, for: name, input) : nil)
            return finding.map { denial($0, change: change.change.stepName) }
        }
    }

    /// For a pool that is admitted already.
    static func violations(of object: AdmittedObject, _ policies: PolicySet) -> [RuleVerdict] {
        guard object.kind == .gpuNodePool, let name = object.spec[path: "provider", "nodePool", "name"]?.stringValue,
            let finding = missingGrant(of: name, to: object.key, policies)
        else { return [] }
        return [denial(finding, change: nil)]
    }

    private static func missingGrant(of name: String, to key: ObjectKey, _ policies: PolicySet) -> Finding? {
        let grant = NodePoolGrant(name: name, pool: key.description)
        let listing = policies.policies.filter { $0.spec?.nodePools.contains(grant) == true }
        if listing.contains(where: \.problems.isEmpty) { return nil }
        return .nodePoolNotGranted(pool: key.description, nodePool: name.shown, invalidPolicy: listing.first?.name)
    }

    /// Another pool that governs the same NodePool. Two such pools would keep overwriting each other's limits.
    private static func rival(of key: ObjectKey, for name: String, _ input: GateInput) -> Finding? {
        let inRequest = input.changes.filter { $0.pool?.provider.nodePool?.name == name }
            .map { ObjectKey(namespace: key.namespace, name: $0.change.target) }
        let others = input.context.commitments.pools(governing: name) + inRequest
        return others.first { $0 != key }.map {
            .nodePoolTaken(nodePool: name.shown, pool: $0.description)
        }
    }

    private static func denial(_ finding: Finding, change: String?) -> RuleVerdict {
        RuleVerdict(
            policy: RuleName.baseline, rule: "nodePools", kind: .closedTarget, decision: .deny, finding: finding,
            place: VerdictPlace(change: change, fields: ["provider.nodePool.name", "provider"]))
    }
}

extension Commitments {
    /// The pools that govern a NodePool, or will after an admitted change. In the order of their names.
    public func pools(governing nodePool: String) -> [ObjectKey] {
        references.filter { key in self[key]?.specs.contains { $0.provider.nodePool?.name == nodePool } == true }
            .sorted()
    }
}

extension Commitments.Pool {
    /// What is admitted, and what admitted changes will make of it.
    var specs: [GPUNodePoolSpec] { [admitted, reserved].compactMap(\.self) + claims.map(\.spec) }
}
