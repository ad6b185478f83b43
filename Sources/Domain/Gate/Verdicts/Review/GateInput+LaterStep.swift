import Findings
import InterlockAPI
import JSON
import KubeCore

extension Snapshot {
    /// Evaluates steps of an admitted plan. The plan shows no loss that its grant allows, also not for a Service or a
    /// ConfigMap, which has no lease, so they are evaluated under the same grant.
    package func evaluate(step request: ChangeRequest, of plan: PlanStatus) throws(NotReady) -> GateInput {
        var request: ChangeRequest = request
        let steps: Set<String> = Set(request.changes.map(\.stepName))
        if let grant = plan.changes.first(where: { $0.grant != nil && steps.contains($0.name) })?.grant {
            request.grantChoice = .named(grant)
        }
        return try evaluate(admitted: request)
    }
}

/// A task can reach a step long after its admission, when other writes have changed the pods that the step counted on.
extension GateInput {
    /// A loss or a later end that the admitted plan does not show; nil if there is none.
    package func harm(beyond plan: PlanStatus, admittedAt start: Timestamp?) -> String? {
        loss(beyond: plan, admittedAt: start) ?? laterEnd(thanIn: plan)
    }

    /// A loss that the step causes now, and that the admitted plan does not show; nil if there is none.
    package func loss(beyond plan: PlanStatus, admittedAt start: Timestamp?) -> String? {
        // Helm writes the workloads of one budget or Service in any order, so any of them can be the last.
        let shared: [String] = plan.changes.filter { !$0.isOnlyInRollback }.flatMap(\.effects).flatMap(\.sharedDegrees)
        // Nobody has relied on the pods of a workload that the plan itself creates, together with its autoscaler.
        for decoded in changes where decoded.change.through == nil || !plan.creates(decoded.change) {
            // The loss of a workload and its autoscaler appears with whichever of their writes comes last.
            let shown: [PlannedEffect] = plan.changes.filter {
                $0.name == decoded.change.name
                    || ($0.kind == decoded.change.kind && $0.target == decoded.change.target
                        && !$0.name.hasPrefix(HelmRollback.writePrefix))
            }.flatMap(\.effects)
            let own = OwnChanges(decoded: decoded, request: request, context: context)
            let found: FoundEffect? = EffectSearch(own).found.first { found in
                let effect: PlannedEffect = found.effect
                if found.isLossOfAdded(by: decoded.change), own.mayDisconnect(found.peers, in: plan),
                    own.isOwnWork(in: plan)
                {
                    return false
                }
                if let service = found.service,
                    own.owns(service) || !(service.hasComeToDepend(since: start) || service.isRouted(since: start))
                {
                    return false
                }
                var accepted: Set<String> = Set(shared)
                // An object that the plan itself writes can depend on the target only after that write. A plan counts its own
                // budgets from the beginning.
                if effect.remainingPods == nil {
                    accepted.formUnion(plan.changes.map(\.targetTitle).filter(effect.affected.contains))
                }
                // Whoever has accepted that all pods stop has accepted it for the Services that the plan names.
                if shown.contains(where: { $0.isOutage == true }) {
                    accepted.insert(PlannedEffect.OtherOutage.service.rawValue)
                }
                return effect.type != .accessGained && decoded.harms.contains(effect)
                    && !found.isCovered(by: shown, or: accepted)
            }
            if let found { return "the change of \(decoded.title) now \(found.effect.text)" }
        }
        return nil
    }

    /// Why the running lease that the plan counted on no longer limits the step to the admitted total; nil if it does.
    package func laterEnd(thanIn plan: PlanStatus) -> String? {
        for decoded in changes {
            let change: TargetChange = decoded.change
            guard let planned = plan.changes.first(where: { $0.name == change.name && $0.lease != nil }) else {
                continue
            }
            // The lease of an autoscaler limits the pods of its workload.
            let parts: [DecodedChange] = changes.filter { [$0.change.name, $0.change.stepName].contains(change.name) }
            guard parts.contains(where: { $0.workload?.raises == true }) else { continue }
            // A task's own step fails instead.
            if change.direct != nil,
                let kept = parts.first(where: { $0.change.state.annotations[InterlockKey.keep] != nil })
            {
                return "a person now keeps \(kept.title), so the change would have no end"
            }
            guard planned.grant == nil else { continue }
            if change.through != nil || change.direct != nil, change.state.lease == nil {
                return "\(decoded.title) no longer has a lease"
            }
            guard change.state.lease?.start == .continued, let cost = plan.cost, let admitted = cost.worstCase,
                estimate.enforcedTotal > admitted + (cost.overrun ?? .zero) + Money(millionths: 10_000)
            else { continue }
            return
                "until its lease ends, the change of \(decoded.title) can now cost \(estimate.enforcedTotal.text) \(cost.currency), and \(admitted.text) was admitted"
        }
        return nil
    }

    /// Why the action `Repair` does not cover a Job that has the template of a CronJob; nil for any other request.
    package var runObstacle: String? { changes.first { $0.runObstacle != nil && !$0.unlisted.isEmpty }?.runObstacle }

    /// Why a Job that the action `Repair` has allowed needs approval now; nil if it does not.
    package func newRequirement(ofRunSince admitted: VerdictStatus) -> String? {
        guard changes.contains(where: { $0.repair == nil && !$0.unlisted.isEmpty }),
            let requirement = Gate.newRequirement(of: self, since: admitted)
        else { return nil }
        return runObstacle ?? requirement
    }

    /// Why its new pods have no room beside the old ones now, under a GPU limit or in a grant; nil if they have.
    private var lackOfRoom: String? {
        guard !context.policies.audits(request) else { return nil }
        return (surge(beyondLimitsOf: enforcedPolicies) ?? surgeBeyondGrant).map {
            BuiltInRules.approval(because: $0).0.message
        }
    }

    /// How an approved change now goes further beyond a disruption budget or a GPU limit than its approvers saw; nil if it does not.
    package func unseenExcess(beyond plan: PlanStatus) -> String? {
        guard !request.isApprovedRollback, !context.policies.audits(request) else { return nil }
        for decoded in changes {
            // A budget that the plan does not name is a new loss.
            let deeper: PlannedEffect? = decoded.harms.first { effect in
                effect.breaches.contains { $0.value < plan.terms?.remainingPods[$0.key] ?? 0 }
            }
            if let deeper { return "the change of \(decoded.title) now \(deeper.text)" }
        }
        guard let surge = surge(beyondLimitsOf: enforcedPolicies), surge.surgeGPUs > plan.terms?.surgeGPUs ?? 0
        else { return nil }
        return BuiltInRules.approval(because: surge).0.message
    }

    /// Why a step of a task must wait for room or for ready pods, whether or not that task was approved.
    package func lackOfRoom(for task: AgentTaskStatus) -> String? {
        guard task.verdict?.decision == .requireApproval, let plan = task.plan else { return lackOfRoom }
        return unseenExcess(beyond: plan)
    }

    package var runsCronJob: Bool { request.changes.contains { !$0.cronJobsOfRun.isEmpty } }

    /// What the rollback that its approval covers can do beyond the plan: exceed a limit, find no room, or cause an outage. That of a
    /// task is left out instead.
    var risksOfRollback: [String] {
        // The plan shows no outage for a workload that has no ready pod now, but it can have some when another one fails.
        let stopped: [String] = changes.filter {
            $0.change.stopsAllPodsInRollback && !$0.harms.contains { $0.isOutage == true }
        }.map(\.title)
        let pods: String = "all pods of \(EffectSearch.list(stopped))"
        guard request.task?[path: "spec", "objective"]?.stringValue?.hasSuffix(HelmRollback.objectiveSuffix) == true
        else {
            guard request.task?[path: "spec", "onFailure"] == "Rollback", !stopped.isEmpty else { return [] }
            return ["a rollback would stop \(pods), so Interlock leaves that out once one is ready"]
        }
        func excess(with gpus: (WorkloadChange) -> Int) -> String? {
            guard workloads.changed.contains(where: { gpus($0) > $0.surgeGPUs }),
                case .surgeExceedsGPUs(let found, let limit, let policy)? = surgeOfAllChanges(
                    beyondLimitsOf: enforcedPolicies, extraGPUs: { max($0.surgeGPUs, gpus($0)) })
            else { return nil }
            return "up to \(found) GPUs can exceed the limit of \(limit) in policy \(policy)"
        }
        let creations: String? = excess { request.defers($0.change) ? $0.most.after.gpusOutside : 0 }
        return [
            stopped.isEmpty ? nil : "its rollback stops \(pods), even if they have become ready",
            excess(with: \.rollbackSurgeGPUs).map { "during its rollback, \($0)" },
            creations.map { "its rollback is denied if its new pods find no room, and with them \($0)" },
        ].compactMap(\.self)
    }

    private var enforcedPolicies: [CompiledPolicy] {
        context.policies.policies.filter { $0.enforcement == .enforce && PolicyScope($0, of: self) != nil }
    }
}

extension OwnChanges {
    /// Whether the change takes back only the requester's work. The action `Revert` cannot tell, because the admission of the plan has
    /// used it up.
    fileprivate func isOwnWork(in plan: PlanStatus) -> Bool {
        isCreation || hasSetBack || change.isOnlyInRollback || change.isHelmHook || plan.writes(to: change).count > 1
    }
}

extension PlanStatus {
    /// Without what autoscalers do to it.
    fileprivate func writes(to workload: TargetChange) -> [PlannedChange] {
        changes(to: workload).filter { !$0.name.contains("/") }
    }

    fileprivate func creates(_ workload: TargetChange) -> Bool {
        writes(to: workload).contains { $0.uid == nil && !$0.isOnlyInRollback }
    }
}
