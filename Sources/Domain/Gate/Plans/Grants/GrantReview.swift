import InterlockAPI
import JSON
import KubeCore
import Text

/// Decides whether a grant covers one direct write. What it does not cover keeps the rules of the policies.
struct GrantReview {
    let decoded: DecodedChange
    let effects: [FoundEffect]
    let grant: ActiveGrant
    let policies: PolicySet
    let now: Timestamp

    private var change: TargetChange { decoded.change }

    /// A sentence without a period; nil if the grant covers the write.
    var reasonAgainst: String? {
        guard let direct = change.direct, change.through == nil else { return "it is no direct write to a workload" }
        // An agent can still clean up after itself, unless a person has stopped it.
        let isCleanup: Bool =
            change.operation == .delete && change.state.isGranted && grant.status.endReason != .revoked
        guard grant.status.isRunning(at: now) || isCleanup else { return grant.status.endText }
        guard change.state.isGranted else { return reasonAgainstAction }
        guard TargetKind.grantable.contains(change.kind) else { return "it covers no \(change.kind.name)" }
        // A Service can lead to the pods of others.
        if direct.verb == .connect, change.kind != .pod { return "it covers connections only to pods" }
        if let harm = effects.first(where: isAgainstOthers) { return "the write \(harm.effect.text)" }
        if change.operation == .delete {
            // Without their owner, the pods would outlive the grant.
            let isOrphaning: Bool = direct.otherFields.contains { $0.path == "/deleteOptions/propagationPolicy" }
            return isOrphaning ? "the deletion leaves pods running" : nil
        }
        let (used, terms) = (GrantedFields.references(of: change), grant.status.terms)
        let access: [(String, option: String, names: [String], listed: [String])] = [
            ("Secret", "secret", used.secrets, terms.secrets + grant.ownSecrets),
            ("volume", "volume", used.volumes, terms.volumes),
            ("service account", "service-account", used.accounts, terms.serviceAccounts),
        ]
        for (noun, option, names, listed) in access {
            guard let name = names.first(where: { !listed.contains($0) }) else { continue }
            return "it does not list the \(noun) \(name.shown); request a grant with --\(option)"
        }
        // The whole spec counts, and not only what changes: a person may have given the workload more access since.
        let unlisted: [String] = GrantedFields(grant: grant).unlisted(in: change, policies)
        if let fields = FieldTopic.list(paths: unlisted, of: change.kind) {
            return "\(decoded.title) has fields that it does not list: \(fields)"
        }
        guard direct.verb != .connect, policies.workloadKinds.mayRunPods(change.kind) else { return nil }
        if let problem = change.state.leaseProblem { return problem }
        return LeasedSize(of: decoded, policies.workloadKinds) == nil
            ? "\(decoded.title) can have any number of pods"
                + (change.kind == .cronJob ? "; set its concurrencyPolicy to Forbid" : "") : nil
    }

    /// The work of an own object is the agent's to lose. Its traffic, and the volumes of a workload, are not.
    private func isAgainstOthers(_ found: FoundEffect) -> Bool {
        let isOwnContent: Bool = [.service, .configMap].contains(change.kind) && found.effect.type != .unknown
        return !found.isOwnWork && !isOwnContent && found.effect.type != .workLost
    }

    /// For the objects of others.
    private var reasonAgainstAction: String? {
        let listed: [AllowedAction.Found] = decoded.actions.filter { grant.status.terms.actions.contains($0.action) }
        let covered = Set(listed.flatMap(\.fields).map(\.path))
        guard !listed.isEmpty,
            change.operation == .delete || decoded.differences.allSatisfy({ covered.contains($0.path) })
        else { return "\(decoded.title) was not created under it, or a person has taken it over" }
        if let harm = effects.first { return "the write \(harm.effect.text)" }
        return decoded.workload?.raises == true
            ? "the write adds GPUs to a workload that was not created under it" : nil
    }
}
