import InterlockAPI
import Providers

/// Names an agent's revisions by their models, which people know, instead of by their hashes.
struct RevisionNames {
    let outline: ReleaseOutline

    init(_ agent: AgentConfig) { outline = ReleaseOutline(agent) }

    /// The hash is added if both revisions have the same model, and stands alone if the status has no spec for it.
    func name(of revision: String) -> String {
        let hash = "revision \(revision.suffix(10))"
        guard let model = outline.spec(ofRevision: revision)?.model, !model.isEmpty else { return hash }
        let isAmbiguous = outline.stable != outline.newest && outline.stable?.model == outline.newest?.model
        return isAmbiguous ? "\(model) (\(hash))" : model
    }

    /// `claude-a 90 %, claude-b 10 %`.
    func text(of share: RevisionShare) -> String {
        guard let canary = share.canary, share.weight > 0 else { return name(of: share.stable) }
        return "\(name(of: share.stable)) \(100 - min(100, share.weight)) %, \(name(of: canary)) \(share.weight) %"
    }
}

extension AgentRolloutStatus {
    /// The share that new sessions get now.
    var servedShare: RevisionShare? { shares.last { $0.summary == serving } }
}
