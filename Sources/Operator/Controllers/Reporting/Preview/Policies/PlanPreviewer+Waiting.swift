import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning
import Previews

extension PlanPreviewer {
    private struct Waiting {
        var kind: String
        var key: ObjectKey
        var request: ChangeRequest
        var evidence: ApprovalEvidence
        var earlier: ApprovalStatus?
    }

    /// Plans again what is not admitted yet, as the controller does when a policy changes.
    func waitingChanges(
        under proposal: ProposedPolicies, at now: Timestamp, progress: (Int, Int) -> Void
    ) async throws -> JudgedChanges {
        let cluster = context.cluster
        var changes = JudgedChanges()
        let keys = cluster.tasks(in: [TaskPhase.planning, .awaitingApproval]).sorted { $0.description < $1.description }
        for (done, key) in keys.enumerated() {
            progress(done, keys.count)
            guard let task = cluster.tasks.store[key]?.value else { continue }
            let kind = AgentTask.kind.kind
            let evidence = await approvals.evidence(on: task, .creator, task.status.approvals)
            func skip(_ reason: String) { changes.gaps.append(PolicyPreview.Gap(kind: kind, key: key, reason: reason)) }
            do {
                switch try await tasks.planning(of: task, requestedBy: evidence.provenance) {
                case .request(let request, _):
                    let waiting = Waiting(
                        kind: kind, key: key, request: request, evidence: evidence, earlier: task.status.approvals)
                    changes.judged.append(try judge(waiting, under: proposal, at: now))
                case .waiting(let message): skip("it cannot be planned yet: \(message)")
                case .outdated(let cause): skip("it is outdated: \(cause)")
                case .denied(let verdict): skip("it cannot be planned: \(verdict.denialMessage)")
                }
            } catch let status as Status {
                skip("its dry run failed: \(status)")
            }
        }
        let edits = await edits(of: cluster.pools) + edits(of: cluster.agents)
        changes.judged += try edits.map { try judge($0, under: proposal, at: now) }
        return changes
    }

    private func edits<Resource: GuardedResource>(of informer: Informer<Resource>) async -> [Waiting] {
        var edits: [Waiting] = []
        for key in context.cluster.awaitingAdmission(informer).sorted(by: { $0.description < $1.description }) {
            // Without a plan, the spec is that of an admitted task, or the controller has not seen it.
            guard let resource = informer.store[key]?.value, resource.status.plan != nil else { continue }
            let evidence = await approvals.evidence(on: resource, .editor, resource.status.approvals)
            edits.append(
                Waiting(
                    kind: Resource.kind.kind, key: key,
                    request: admission.request(for: resource, askedBy: evidence.provenance), evidence: evidence,
                    earlier: resource.status.approvals))
        }
        return edits
    }

    private func judge(_ change: Waiting, under proposal: ProposedPolicies, at now: Timestamp) throws -> JudgedChange {
        let today = try context.cluster.snapshot(for: change.request.uid, at: now)
        func result(in snapshot: Snapshot) throws -> GateResult {
            GateResult(
                try snapshot.evaluate(change.request), evidence: change.evidence, stored: (nil, nil, change.earlier),
                hidesValues: false)
        }
        let (before, after) = try (result(in: today), result(in: today.with(proposal.all).with(proposal.spend)))
        let outcome: JudgedChange.Outcome =
            switch after.admission {
            case .admitted: .admitted
            case .waiting: .approvalNeeded
            case .denied: after.temporaryDenial == nil ? .denied : .held
            }
        return JudgedChange(
            kind: change.kind, key: change.key, request: change.request, assessment: after.assessment, outcome: outcome,
            isReleased: after.isAdmitted && !before.isAdmitted)
    }
}
