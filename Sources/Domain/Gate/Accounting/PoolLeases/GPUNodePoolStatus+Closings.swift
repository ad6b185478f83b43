import InterlockAPI
import KubeCore

extension ScaleDown {
    /// Whether this scale-down is a budget closing, which a budget with `charge: Running` uses to close the pool.
    ///
    /// Unlike other scale-downs, a closing does not reduce what is admitted: plans and totals ignore it, it survives
    /// admissions, and it also limits later leases. The pool can therefore reopen without a new decision. See
    /// `docs/contributing/decisions/0023`.
    public var isBudgetClosing: Bool { until != nil }
}

extension GPUNodePoolSpec {
    /// Whether a budget can close the pool: an autoscaler decides how many nodes run, and Interlock can remove them
    /// within a known time.
    ///
    /// - Parameter autoscaled: the provider whose object was found to have an autoscaler; nil if none was.
    func isClosable(autoscaled: PoolProvider?) -> Bool {
        guard hasMachines, !waitsForPods else { return false }
        if let karpenter = provider.karpenter { return karpenter.sizing == .limits }
        return provider.nodePool != nil || provider == autoscaled
    }
}

extension GPUNodePoolStatus {
    /// Whether a budget with `charge: Running` counts the nodes of this pool instead of its size.
    public var isClosable: Bool { admitted?.isClosable(autoscaled: autoscaledProvider) ?? false }

    var autoscaledProvider: PoolProvider? { provider?.isAutoscaled == true ? admitted?.provider : nil }

    /// The scale-downs without closings.
    public var lastingScaleDowns: [ScaleDown] { scaleDowns.filter { !$0.isBudgetClosing } }

    /// The effective spec if no budget had closed the pool.
    public var whenOpen: GPUNodePoolSpec? {
        guard scaleDowns.contains(where: \.isBudgetClosing) else { return admitted }
        return admittedBase?.effectiveSpec(leases: activeLeases, scaleDowns: lastingScaleDowns, at: Self.always)
    }

    public func closingScaleDown(by policy: String) -> ScaleDown? {
        scaleDowns.first { $0.isBudgetClosing && $0.policy == policy }
    }

    /// This status with a closing at the minimum size as its last scale-down, replacing any earlier closing by the same
    /// policy.
    ///
    /// If the closing is for the agent or task that owns the base, that owner's leases end, and other leases keep the
    /// nodes that they added.
    public func closed(by closing: ScaleDown, at now: Timestamp) -> GPUNodePoolStatus {
        guard let base = admittedBase else { return self }
        var (next, closing) = (self, closing)
        closing.replicas = base.floor
        next.scaleDowns.removeAll { $0.isBudgetClosing && $0.policy == closing.policy }
        next.mergeOldestScaleDowns()
        next.endLeases(by: closing, at: now)
        next.scaleDowns.append(closing)
        next.setBase(base, at: now)
        return next
    }

    /// This status without the closing of a policy.
    public func opened(from policy: String, at now: Timestamp) -> GPUNodePoolStatus {
        guard let base = admittedBase else { return self }
        var next = self
        next.scaleDowns.removeAll { $0.isBudgetClosing && $0.policy == policy }
        next.setBase(base, at: now)
        return next
    }

    /// The closings that remain when `admittedBy` sets a new base. Closures for a different owner are dropped. All are
    /// dropped if the new spec is not closable, because the gate has then reserved its full size.
    func closingScaleDowns(over spec: GPUNodePoolSpec) -> [ScaleDown] {
        guard spec.isClosable(autoscaled: autoscaledProvider) else { return [] }
        return scaleDowns.filter { $0.isBudgetClosing && $0.concerns(agent: admittedBy?.agent, task: admittedBy?.task) }
            .map {
                var closing = $0
                closing.replicas = spec.floor
                return closing
            }
    }

    /// Merges the oldest scale-downs to make room for a closing. Unlike other scale-downs, a closing is temporary, so
    /// it cannot absorb an older limit.
    private mutating func mergeOldestScaleDowns() {
        while scaleDowns.count >= Self.maximumScaleDowns {
            let oldest = scaleDowns.remove(at: scaleDowns.firstIndex { !$0.isBudgetClosing } ?? 0)
            guard let next = scaleDowns.firstIndex(where: { !$0.isBudgetClosing }) else { continue }
            scaleDowns[next].replicas = min(scaleDowns[next].replicas, oldest.replicas)
            if !oldest.isForOneOwner { (scaleDowns[next].agent, scaleDowns[next].task) = (nil, nil) }
        }
    }
}

extension GPUNodePoolStatus {
    /// Whether a budget has closed the pool that would not close it now, because its policy was corrected or removed.
    ///
    /// The ledger reopens such a pool at its next count. Until then, the stored status must not remove a node, least of
    /// all after a restart.
    ///
    /// - Parameter closings: of a policy's ledger for this month; nil if the ledger is unknown.
    package func hasOutdatedClosing(under policies: PolicySet, closings: (CompiledPolicy) -> [BudgetClosing]?) -> Bool {
        scaleDowns.filter { $0.isBudgetClosing && $0.until != nil }.contains { scaleDown in
            guard let policy = policies.policies.first(where: { $0.name == scaleDown.policy }), policy.isEnforced,
                let budget = policy.spec?.budget
            else { return true }
            return !(closings(policy) ?? []).contains { $0.staysClosed(under: budget) }
        }
    }
}
