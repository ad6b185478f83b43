import Findings
import InterlockAPI
import KubeCore

extension GateInput {
    /// Why the grant of the request does not cover it, so that the policies alone judge it; nil if it does.
    package var reasonAgainstGrant: String? { changes.lazy.compactMap(\.outsideOfGrant).first }

    /// What the workload of the request needs under a grant; nil if that has no limit.
    var leasedSize: LeasedSize? { changes.first.flatMap { LeasedSize(of: $0, context.policies.workloadKinds) } }

    /// What the pods of that workload cost together; nil if they have no price.
    package var requestedHourly: Money? { (changes.first?.workload?.after.hourly).flatMap { $0 > .zero ? $0 : nil } }

    /// What an approver has to accept before the request joins its grant, in words; nil if nothing.
    package var unacceptedByGrant: String? {
        let values: [String] = changes.flatMap { change in
            change.grantGaps.compactMap { $0.value ?? FieldTopic.list(paths: $0.paths, of: change.change.kind) }
        }
        return values.isEmpty ? nil : GrantedFields.inWords(values)
    }

    /// Why a step that was admitted under a grant would now run outside of it; nil if it would not.
    var lostGrant: String? {
        guard case .named(let task) = asked.grantChoice else { return nil }
        // A task records its leases at its admission, and they are gone if the grant has ended in between.
        let lacksLease: Bool =
            changes.contains { $0.change.direct == nil && $0.change.before == nil && $0.change.state.lease != nil }
            && !context.commitments.leases.contains {
                $0.writer == asked.taskName && $0.grant == request.grant?.status.id && $0.endedAt == nil
            }
        return request.grant == nil || lacksLease ? "grant \(task) no longer covers it" : nil
    }

    package var fitsIntoGrant: Bool { grantFindings.isEmpty }

    /// Why the request's grant denies it. An approval cannot help, because the grant is all that was agreed.
    var grantFindings: [Finding] {
        guard let grant = request.grant else { return workloads.grant?.findings ?? [] }
        if let reason = reasonAgainstGrant { return [.grantNotApplicable(cause: reason)] }
        // The leases of a task hold its room from its admission on.
        if request.isAdmitted, request.changes.allSatisfy({ $0.direct == nil }) { return [] }
        return findings(onRoomIn: grant)
    }

    func findings(onRoomIn grant: ActiveGrant) -> [Finding] {
        let status: GrantStatus = grant.status
        return changes.flatMap { change -> [Finding] in
            guard let fit = change.grantFit else { return [] }
            if change.workload?.startsGPUs == true, status.left(at: context.now) == .zero,
                let budget = status.terms.budget
            {
                return [
                    .grantSpent(grant: grant.task, limit: budget, currency: status.currency ?? "", until: status.until)
                ]
            }
            if change.change.hidesRunningGPUs(by: context.prices) {
                let cause: String =
                    "pods that \(change.title) has started would keep their GPUs beside the new ones; suspend or delete it first"
                return [.grantNotApplicable(cause: cause)]
            }
            return fit.excess.map {
                .grantCeilingExceeded(grant: grant.task, resource: $0.resource, found: $0.found, limit: $0.limit)
            }
        }
    }

    /// The grant beside which the request adds GPUs.
    package var leftGrant: GrantPeriod? { changes.lazy.compactMap(grant(leftBy:)).first }

    /// The grant beside which a change adds GPUs. A grant bounds its agent for its whole time, so that needs a person.
    func grant(leftBy change: DecodedChange) -> GrantPeriod? {
        guard request.grant == nil, !context.commitments.grantPeriods.isEmpty else { return nil }
        let growsPool: Bool = pools.contains { $0.change === change && $0.increase(of: .count(.gpus)) > 0 }
        guard growsPool || change.workload?.startsGPUs == true || retunesAutoscaler(of: change) else { return nil }
        return context.commitments.grantPeriods.filter {
            $0.namespace == request.namespace && $0.gpus > 0 && $0.until > context.now
                && ($0.user == request.requester || $0.agent == request.agent?.name)
        }.max { $0.until < $1.until }
    }

    /// Other metrics can drive a GPU workload to the maximum of its autoscaler.
    private func retunesAutoscaler(of scaled: DecodedChange) -> Bool {
        scaled.change.through != nil && scaled.workload?.most.after.gpus ?? 0 > 0
            && request.changes.contains { $0.name == scaled.change.stepName && $0.changesScalingMetrics }
    }

    /// For the end of the sentence about a change; empty if no grant or lease has a bearing on it.
    func grantRemark(on decoded: DecodedChange) -> String {
        let change: TargetChange = decoded.change
        if let grant = request.grant, change.state.isGranted, change.through == nil {
            let values: [String] = decoded.acceptedValues
            return (change.state.lease == nil ? "" : "; it counts toward grant \(grant.task) and ends with it")
                + (values.isEmpty
                    ? "" : "; from now on, grant \(grant.task) also covers \(GrantedFields.inWords(values))")
        }
        if let heir = context.leases(inheritedThrough: change, in: request.namespace).first {
            return "; the GPU pods keep running, and still end with their \(heir.grant == nil ? "lease" : "grant")"
        }
        guard let period = grant(leftBy: decoded) else { return "" }
        // The RayCluster of a RayJob counts and ends with that.
        let known: NamespaceWorkloads =
            context.commitments.existing[request.namespace]?.workloads ?? NamespaceWorkloads()
        let owner: WorkloadID? = change.state.owner.map { WorkloadID($0, change.state.ownerName ?? "") }
        let owners = known.chain(from: WorkloadID(change.kind, change.target), ownedBy: owner) { _ in false }
            .dropFirst()
        let isLeased: Bool = context.commitments.leases.contains { lease in
            let isOwner: Bool =
                lease.namespace == request.namespace && lease.endedAt == nil && lease.kind != .cronJob
                && owners.contains(lease.id)
            return lease.grant != nil && (isOwner || lease.isAbout(change, in: request.namespace))
        }
        return isLeased
            ? "; this can exceed the GPUs of its grant"
            : "; this leaves grant \(period.task), which neither counts nor ends it"
    }
}

extension DecodedChange {
    /// What its grant covers once a person has approved the change.
    var acceptedValues: [String] {
        grantGaps.compactMap(\.value)
            + (change.kind == .claim && !grantGaps.isEmpty ? [GrantedFields.Access.volume.value(change.target)] : [])
    }
}

extension [GrantPeriod] {
    /// Records an admitted grant, or the values that an approver has accepted for one.
    mutating func admit(_ input: GateInput, isApproved: Bool) {
        let request: ChangeRequest = input.request
        removeAll { $0.until <= input.context.now }
        let place: Int? = firstIndex { $0.namespace == request.namespace && $0.task == request.taskName }
        var period: GrantPeriod
        if let grant = input.workloads.grant {
            period = place.flatMap { self[$0].taskUID == request.uid ? self[$0] : nil } ?? GrantPeriod()
            (period.namespace, period.task, period.taskUID) = (request.namespace, grant.reserve.task, request.uid)
            (period.user, period.agent) = (request.requester ?? "", grant.reserve.agent)
            // A request without GPUs must not be a way to lift an earlier revocation.
            if grant.terms.gpus == 0, let place, self[place].gpus > 0 { return self[place].accepted = period.accepted }
            (period.gpus, period.until) = (grant.terms.gpus, grant.reserve.until.withoutFraction)
        } else if let grant = request.grant, isApproved {
            period =
                place.map { self[$0] }
                ?? GrantPeriod(of: grant.status, in: ObjectKey(namespace: request.namespace, name: grant.task))
            period.accepted = (period.accepted + input.changes.flatMap(\.acceptedValues)).withoutRepetition.suffix(
                Grant.maximumAccepted)
        } else {
            return
        }
        if let place { self[place] = period } else { append(period) }
    }
}
