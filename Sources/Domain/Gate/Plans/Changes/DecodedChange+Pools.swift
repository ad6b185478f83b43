import InterlockAPI

/// What a change does to a pool.
extension DecodedChange {
    /// Nil for other kinds, and for a new pool.
    var poolBefore: GPUNodePoolSpec? { if case .pool(let pool, _) = content { pool } else { nil } }

    /// Nil unless the change makes a provider replace nodes.
    var replacement: NodeReplacement? {
        guard case .pool(let before?, let after?) = content else { return nil }
        return NodeReplacement(from: before, to: after, of: change)
    }

    /// Whether the pool becomes larger, or gets an instance type.
    var widensPool: Bool {
        guard case .pool(let before, let after?) = content else { return false }
        return after.desiredReplicas > before?.desiredReplicas ?? 0
            || !Set(after.allInstanceTypes).isSubset(of: before?.allInstanceTypes ?? [])
    }

    /// The existing object that the pool governs no longer. Its nodes keep running.
    var released: String? {
        guard case .pool(let before?, let after) = content, let object = before.referenceTitle else { return nil }
        return after?.referenceTitle == object ? nil : object
    }

    /// For the plan: `2 → 6 nodes`.
    var poolEffect: String? {
        guard case .pool(let before, let after) = content else { return nil }
        let release = released.map { "releases \($0), whose nodes keep running and no longer count toward any budget" }
        let old = release == nil ? before : nil
        guard let spec = after ?? old else { return release }
        let sizes = (old: old?.desiredReplicas ?? 0, new: after?.desiredReplicas ?? 0)
        var parts = [
            sizes.old == sizes.new ? nil : "\(sizes.old) → \(sizes.new) \(spec.sizeUnit)", replacement?.summary,
            change.evictions?.summary,
        ]
        if let object = after?.referenceTitle, object != before?.referenceTitle {
            parts = ["governs \(object) with up to \(spec.sizeText(sizes.new))"]
        }
        let own = parts.compactMap(\.self).joined(separator: ", ")
        let all = [own.isEmpty ? nil : own, release].compactMap(\.self)
        return all.isEmpty ? nil : all.joined(separator: "; ")
    }
}
