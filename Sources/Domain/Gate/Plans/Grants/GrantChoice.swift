import InterlockAPI
import JSON
import KubeCore

extension GateInput {
    /// Plans a request under the first of its possible grants that has room for it, or else without a grant.
    static func choosingGrant(for request: ChangeRequest, in context: GateContext) -> GateInput {
        var full: GateInput?
        for granted in context.requestsUnderGrants(request) {
            let input = GateInput(granted, in: context, asked: request)
            guard input.reasonAgainstGrant == nil else { continue }
            // Only the cache says whose pods these are. That is enough to hold their deletion back, but not to allow it.
            if request.onlyDeletesOwnedPods, input.fitsIntoGrant, input.unacceptedByGrant == nil { continue }
            if input.fitsIntoGrant { return input }
            full = full ?? input
        }
        return full ?? GateInput(request, in: context)
    }
}

extension ChangeRequest {
    fileprivate var onlyDeletesOwnedPods: Bool {
        changes.allSatisfy { $0.kind == .pod && $0.operation == .delete && $0.state.owner != nil }
    }
}

/// Which grant a request belongs to.
extension GateContext {
    /// One for each grant that can take all GPUs of the request.
    func requestsUnderGrants(_ request: ChangeRequest) -> [ChangeRequest] {
        guard request.grant == nil, request.grantChoice != .noGrant, !request.changes.contains(where: \.kind.isOwn),
            !policies.audits(request)
        else { return [] }
        let own: [ActiveGrant] = commitments.runningGrants.filter { key, status in
            key.namespace == request.namespace && [.anyGrant, .named(key.name)].contains(request.grantChoice)
                && status.user.utf8.elementsEqual((request.requester ?? "").utf8)
                && request.task?[path: "spec", "agent"] == .string(status.agent)
        }.map { ActiveGrant(task: $0.name, status: $1) }
        // Each write of a Helm command is judged again, and only then is it known whether its Secrets are new.
        let secrets: [TargetChange] = request.changes.filter {
            request.isWriteWithoutTask && $0.kind == .secret && $0.before == nil
        }
        return ranked(own, for: request).map { active in
            var grant: ActiveGrant = active
            grant.ownAccess = Set(secrets.map { GrantedFields.Access.secret.value($0.target) })
            return self.request(request, under: grant) {
                request.onlyDeletesOwnedPods
                    ? isPodOfGrant($0.target, in: request.namespace, active.status)
                    : isOwn($0, in: request.namespace, under: active.status)
            }
        }.filter { granted in
            granted.changes.contains { $0.state.isGranted && ($0.before != nil || !Self.companions.contains($0.kind)) }
                && !granted.changes.contains { !$0.state.isGranted && policies.workloadKinds.mayGrow(by: [$0]) }
        }
    }

    /// These join a grant together with a workload.
    private static let companions: [TargetKind] = [.configMap, .service, .secret]

    /// The policies decide on new workloads that need neither GPUs nor the access of the grant.
    private func isOwn(_ change: TargetChange, in namespace: String, under grant: GrantStatus) -> Bool {
        if let uid = change.targetUID {
            return (Self.companions + [.horizontalPodAutoscaler]).contains(change.kind) && grant.objects[uid] != nil
        }
        guard change.before == nil, change.after != nil else { return false }
        return Self.companions.contains(change.kind) || change.kind == .claim || usesGPUs(change, in: namespace)
            || GrantedFields(specOf: change).gaps.contains { $0.isCovered(by: Set(grant.terms.listedAccess)) }
    }

    /// Marks the changes whose targets are the agent's own under a grant.
    ///
    /// - Parameter isOwn: for a target that has no lease of the grant.
    func request(_ asked: ChangeRequest, under grant: ActiveGrant, isOwn: (TargetChange) -> Bool) -> ChangeRequest {
        var request: ChangeRequest = asked
        request.grant = grant
        for (index, change) in asked.changes.enumerated() {
            request.changes[index].state.grantedUIDs = Set(grant.status.objects.keys)
            guard grant.status.terms.isActionsOnly != true,
                change.state.annotationsBefore?[InterlockKey.keep] ?? change.state.annotations[InterlockKey.keep] == nil
            else { continue }
            let scaled: [TargetChange] = asked.changes.filter { $0.through != nil && $0.stepName == change.name }
            // Once its workload is gone, an autoscaler belongs to the grant only by its own record.
            let isLeftOver: Bool = change.operation == .delete && scaled.allSatisfy { $0.targetUID == nil }
            request.changes[index].state.isGranted =
                change.kind == .horizontalPodAutoscaler && !isLeftOver
                ? !scaled.isEmpty && scaled.allSatisfy { isLeased($0, in: asked.namespace, by: grant.status) }
                : isLeased(change, in: asked.namespace, by: grant.status) || (change.through == nil && isOwn(change))
        }
        return request
    }

    /// A grant also takes a workload that its user has created, and now resumes after another end.
    private func isLeased(_ change: TargetChange, in namespace: String, by grant: GrantStatus) -> Bool {
        guard
            let last = commitments.leases.last(where: {
                $0.policy == nil && $0.uid != nil && $0.hasTarget(of: change, in: namespace)
            }), last.isForeign != true
        else { return false }
        guard last.endedAt != nil else { return last.grant == grant.id }
        return last.user == grant.user && last.ending.isCreated == true && last.ending.isNew != false
            && last.stoppedAt != nil
            && last.isRevoked != true && last.ending.remainder(for: change.before) == nil
            && last.ending.isRaised(by: change)
            && change.through == nil && usesGPUs(change, in: namespace)
    }

    /// The grant whose time and money let the request run longest comes first.
    func ranked(_ grants: [ActiveGrant], for request: ChangeRequest) -> [ActiveGrant] {
        guard grants.count > 1 else { return grants }
        let added: Money = request.changes.reduce(.zero) { $0 + size(after: $1, in: request.namespace).hourly }
        func end(_ grant: ActiveGrant) -> (Timestamp, String) {
            var busy: GrantStatus = grant.status
            busy.hourly = busy.hourly + added
            return (busy.term(at: now).until, busy.id)
        }
        return grants.sorted { end($0) > end($1) }
    }

    /// Whether its pods request GPUs or launch GPU nodes, now or once it is resumed or scaled up.
    func usesGPUs(_ change: TargetChange, in namespace: String) -> Bool {
        var running: TargetChange = change
        running.after?["suspend"] = nil
        running.after?["runPolicy"]?["suspend"] = nil
        let size: WorkloadSize = size(after: running, in: namespace)
        return size.hasAccelerators || size.isUnbound || !size.boundPods.isEmpty
    }

    private func size(after change: TargetChange, in namespace: String) -> WorkloadSize {
        WorkloadSize(
            of: policies.workloadKinds.shapes(of: change).after, in: namespace, PoolRoom(commitments), prices: prices)
    }
}

/// The same for direct writes, whose grants the controller reads from the API server.
extension Snapshot {
    package func ranked(_ grants: [ActiveGrant], for request: ChangeRequest) -> [ActiveGrant] {
        context.ranked(grants, for: request)
    }

    package func usesGPUs(_ change: TargetChange, in namespace: String) -> Bool {
        context.usesGPUs(change, in: namespace)
    }

    package func request(_ asked: ChangeRequest, under grant: ActiveGrant, isOwn: Bool) -> ChangeRequest {
        context.request(asked, under: grant) { _ in isOwn }
    }
}
