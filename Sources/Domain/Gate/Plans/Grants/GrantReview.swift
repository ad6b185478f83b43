import InterlockAPI
import JSON
import KubeCore
import Text

/// Decides how one change relates to a grant: it is outside of the grant, it joins the grant once a person has accepted some of
/// its values, or the grant covers it.
struct GrantReview {
    let decoded: DecodedChange
    let effects: [FoundEffect]
    let grant: ActiveGrant
    let request: ChangeRequest
    let context: GateContext

    private var namespace: String { request.namespace }
    private var change: TargetChange { decoded.change }
    private var terms: Grant { grant.status.terms }

    /// Why the change is outside of the grant, as a sentence without a period; nil if it is not.
    var reasonAgainst: String? {
        // An agent can still clean up after itself, unless a person has stopped it.
        let isCleanup: Bool =
            change.operation == .delete && change.state.isGranted && grant.status.endReason != .revoked
        guard grant.status.isRunning(at: context.now) || isCleanup else { return grant.status.endText }
        guard change.state.isGranted else { return reasonAgainstAction }
        guard TargetKind.grantable.contains(change.kind) else { return "it covers no \(change.kind.name)" }
        if change.kind == .claim, change.before != nil { return "it covers no change or deletion of a volume" }
        // A Service can lead to the pods of others.
        if change.direct?.verb == .connect { return change.kind == .pod ? nil : "it covers connections only to pods" }
        if let harm = effects.first(where: isAgainstOthers) { return "the write \(harm.effect.text)" }
        if change.operation == .delete {
            if change.state.containerDefaults.isNew { return "a LimitRange gives its replacement more GPUs" }
            return change.isOrphaning
                ? "the deletion leaves pods running; set its propagationPolicy to Background" : nil
        }
        let kinds: WorkloadKinds = context.policies.workloadKinds
        guard kinds.mayRunPods(change.kind) else { return nil }
        if terms.gpus == 0, decoded.workload?.addsGPUs == true {
            return "the request needs GPUs, and the grant has none"
        }
        if let problem = change.state.leaseProblem { return problem }
        guard LeasedSize(of: decoded, kinds) == nil else { return nil }
        if change.kind == .cronJob {
            return "\(decoded.title) can have any number of pods; set its concurrencyPolicy to Forbid"
        }
        return "the size of \(decoded.title) has no known limit"
            + (decoded.workload?.most.after.unknownGPUs.map { ": \($0)" } ?? "")
    }

    /// What nobody has accepted yet.
    var gaps: [GrantedFields.Gap] {
        guard change.state.isGranted, change.through == nil else { return [] }
        let accepted: Set<String> = context.values(acceptedFor: grant, in: namespace)
        if change.operation == .delete || onlyShrinks {
            return decoded.replacedGPUs > 0 ? [surge].compactMap(\.self).filter { !$0.isCovered(by: accepted) } : []
        }
        var found: [GrantedFields.Gap] = GrantedFields(of: decoded, effects: effects).gaps
        if let workload = grant.workload {
            // The cluster has added the other fields to the pod, and its code has their access anyway.
            found.removeAll { gap in
                !gap.paths.contains {
                    $0.hasPrefix("/spec/ephemeralContainers") || $0.hasSuffix("Name") || $0.contains("/secret")
                }
            }
            found += GrantedFields(specOf: workload).gaps
        }
        // It is unknown which Services and NetworkPolicies select its labels.
        if change.direct == nil, change.before == nil, decoded.assumption != nil, !context.policies.needsLabelEffects {
            found.append(
                GrantedFields.Gap(value: nil, paths: decoded.differences.map(\.path).filter { $0.contains("/labels/") })
            )
        }
        return (found + [overrun, surge].compactMap(\.self)).filter { !$0.isCovered(by: accepted) }
    }

    /// Old pods are usually gone within minutes, so a person can accept them beyond the grant's GPUs.
    private var surge: GrantedFields.Gap? {
        let changesPods: Bool =
            change.before?["replicas"] != nil && decoded.differences.contains { $0.path.hasPrefix("/spec/") }
        guard changesPods || decoded.replacedGPUs > 0, let gpus = decoded.grantFit?.surge else { return nil }
        let isStopping: Bool = decoded.replacedGPUs > 0 || change.wakes
        return GrantedFields.Gap(
            value: "\(gpus)\(isStopping ? GrantedFields.whileTerminating : GrantedFields.duringRollout)",
            paths: [decoded.differences.first?.path ?? "/spec"])
    }

    /// Many nodes or a long grace period can cost more after the end than the approvers of the grant have read.
    private var overrun: GrantedFields.Gap? {
        guard let limit = grant.status.overrun, let sizes = decoded.workload?.most, sizes.after.nodes != nil else {
            return nil
        }
        let own: Money = sizes.after.leasedNodes.overrun
        let others: [WorkloadLease] = context.commitments.leases.filter {
            $0.grant == grant.status.id && $0.endedAt == nil && $0.isHeld != true && $0.size?.pods != 0
                && !$0.isAbout(change, in: namespace)
        }
        guard own > sizes.before.leasedNodes.overrun,
            others.compactMap(\.nodes?.overrun).reduce(own, +) > limit + Money(millionths: 10_000)
        else { return nil }
        let paths: [String] = decoded.differences.map(\.path)
        return GrantedFields.Gap(
            value: "workloads whose nodes can each cost \(own.text) \(grant.status.currency ?? "") after the end",
            paths: [paths.first { $0.hasSuffix("GracePeriodSeconds") } ?? paths.first ?? "/spec"])
    }

    /// A queue adds fields to a workload that it starts, which must not keep the agent from stopping it.
    private var onlyShrinks: Bool {
        change.before != nil
            && decoded.differences.allSatisfy {
                $0.stopsOrShrinks
                    || ($0.path == "/spec/parallelism" && $0.to?.integerValue ?? .max < $0.from?.integerValue ?? 0)
            }
    }

    /// The work of an own object is the agent's to lose. The volumes of a workload are not, nor are the Jobs of people, or
    /// what somebody else's workload or Service has come to need.
    private func isAgainstOthers(_ found: FoundEffect) -> Bool {
        if change.kind == .cronJob, change.operation == .delete { return !found.isOwnWork }
        if found.reachesOthers || isNeededByOthers(found) { return true }
        // What a creation stops was there before it.
        if includesTakenOver(found.users) || (change.before == nil && found.effect.type == .workLost) { return true }
        let isOwnContent: Bool = [.service, .configMap].contains(change.kind) && found.effect.type != .unknown
        return !found.isOwnWork && !isOwnContent && ![.workLost, .accessGained].contains(found.effect.type)
    }

    /// The same question that `Revert` asks, with the objects of grants as further own work.
    private func isNeededByOthers(_ found: FoundEffect) -> Bool {
        let own = OwnChanges(decoded: decoded, request: request, context: context)
        if let service = found.service {
            // A route that was there first is made for the agent's experiments.
            let isOwn: Bool = grant.status.objects[service.uid] != nil || own.hasCreated(service)
            return service.isRouted(since: isOwn ? service.createdAt : service.workloadCreatedAt)
                || (!isOwn && service.hasComeToDepend(since: service.workloadCreatedAt))
        }
        if found.peers.contains(where: { isGranted($0.related).map(!) ?? !own.mayDisconnect([$0]) }) { return true }
        return !found.isOwnWork && found.readers.contains { (isGranted($0) ?? own.isStillOwn($0)) != true }
    }

    /// Whether a workload that the agent has created under a grant is still its own; nil for any other workload.
    private func isGranted(_ workload: RelatedObject) -> Bool? {
        let lease: WorkloadLease? = context.commitments.leases.last {
            $0.uid == workload.uid && $0.user == grant.status.user && $0.ending.isCreated == true
        }
        if lease?.isForeign == true { return false }
        // An owner can itself be a part of a workload of the grant, as the RayCluster of a RayJob is.
        guard let object = workload.object else { return true }
        return lease != nil || grant.status.objects[workload.uid] != nil ? !object.hasKeepAnnotation : nil
    }

    /// The pods of a JobSet or a RayJob belong to another workload, which it owns.
    private func includesTakenOver(_ users: [String]) -> Bool {
        guard !users.isEmpty else { return false }
        func isUser(_ id: WorkloadID) -> Bool { users.contains("\(id.kind.name) \(id.name)") }
        let known: NamespaceWorkloads = context.commitments.existing[namespace]?.workloads ?? NamespaceWorkloads()
        let owners: [WorkloadID] = known.objects.keys.filter(isUser).flatMap {
            known.chain(from: $0, ownedBy: known.owner(of: $0)) { _ in false }
        }
        return context.commitments.leases.contains {
            $0.isForeign == true && $0.namespace == namespace && (isUser($0.id) || owners.contains($0.id))
        }
    }

    /// For the objects of others.
    private var reasonAgainstAction: String? {
        let listed: [AllowedAction.Found] = decoded.actions.filter { terms.actions.contains($0.action) }
        let covered = Set(listed.flatMap(\.fields).map(\.path))
        let isListed: Bool =
            !listed.isEmpty
            && (change.operation == .delete || decoded.differences.allSatisfy { covered.contains($0.path) })
        guard isListed || change.through != nil else {
            if terms.isActionsOnly == true { return "it allows only \(terms.actions.map(\.rawValue).inWords)" }
            if change.state.annotations[InterlockKey.keep] != nil {
                return "\(decoded.title) has the annotation \(InterlockKey.keep)"
            }
            if let owner = change.state.owner, change.direct?.verb != .connect {
                return "\(decoded.title) is a part of a \(owner.name.shown); change that one instead"
            }
            return change.before == nil
                ? "\(decoded.title) acts on a workload that was not created under it"
                : "\(decoded.title) was not created under it, or a person has taken it over"
        }
        if let harm = effects.first { return "the write \(harm.effect.text)" }
        for field in listed.filter({ $0.action == .scale }).flatMap(\.fields) {
            let most: Int64 = max(Int64(terms.maxReplicas ?? 0), field.from?.integerValue ?? 0, 1)
            if !(1...most).contains(field.to?.integerValue ?? 0) { return "it allows 1 to \(most) replicas" }
        }
        return decoded.workload?.startsGPUs == true
            ? "the write adds GPUs to a workload that was not created under it, which a lease can limit" : nil
    }
}

extension GateContext {
    /// What the terms of a grant list, and what approvers have accepted since.
    func values(acceptedFor grant: ActiveGrant, in namespace: String) -> Set<String> {
        let later: [String] = commitments.grantPeriods.filter { $0.namespace == namespace && $0.task == grant.task }
            .flatMap(\.accepted)
        return grant.ownAccess.union(grant.status.terms.listedAccess + grant.status.terms.accepted + later)
    }
}
