import InterlockAPI
import Text

extension TargetChange {
    /// The specs of a pool that exists; nil for other changes, and if one cannot be read.
    package var poolSpecs: (before: GPUNodePoolSpec, after: GPUNodePoolSpec?)? {
        if case .pool(let before?, let after) = DecodedChange(self).content { (before, after) } else { nil }
    }

    /// Sets the evictions, but never to less than an earlier plan of the same change showed.
    ///
    /// The digest covers the number of busy nodes. Pod churn therefore leaves an approval valid, but an additional busy
    /// node invalidates it.
    package mutating func setEvictions(_ found: PlannedEvictions?, after earlier: PlanStatus?) {
        evictions = found
        guard let shown = earlier?.changes.first(where: { $0.name == name }), let most = shown.evictions,
            shown.target == target, shown.uid == targetUID,
            shown.digest == FieldSummary.digest(before: before, after: operation == .delete ? nil : after, of: shown)
        else { return }
        var kept = found ?? PlannedEvictions()
        kept.nodes = max(kept.nodes, most.nodes)
        kept.gpus = max(kept.gpus, most.gpus)
        kept.isChosenByProvider = most.isChosenByProvider
        kept.isAfterLease = most.isAfterLease
        evictions = kept
    }
}

extension PlannedEvictions {
    /// `drains up to 2 busy nodes`.
    var summary: String {
        let drain: String = "up to \(NumberText.count(nodes, "busy node"))"
        return isAfterLease == true ? "can drain \(drain) when the lease ends" : "drains \(drain)"
    }
}
