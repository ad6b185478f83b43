import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// Evaluations of a revision before its first session.
extension AgentRollouts {
    /// The result for the newest revision of the rollout.
    ///
    /// - Parameter blocker: why no Job may be created now.
    func result(
        of evaluation: PolicyEvaluation, for rollout: AgentRolloutStatus, of agent: AgentConfig, blocker: String?
    ) async throws -> EvaluationStatus {
        let passed = rollout.evaluations.first { $0.name == evaluation.name && $0.phase == .passed }
        guard let job = evaluation.evaluation.job else {
            // A later result counts, too, as long as the release runs.
            let signed = signedResult(of: evaluation, rollout, agent)
            return signed.phase.isEnd ? signed : passed ?? signed
        }
        if let passed { return passed }
        do {
            return try await result(of: job, evaluation: evaluation, rollout: rollout, agent: agent, blocker: blocker)
        } catch let refusal as Status {
            // Do not throw: the pointer must still be written, because it may have to roll a revision back.
            var status = EvaluationStatus(name: evaluation.name)
            status.message = "the API server refused a request for its Job, and the controller will retry: \(refusal)"
            return status
        }
    }

    private func signedResult(
        of evaluation: PolicyEvaluation, _ rollout: AgentRolloutStatus, _ agent: AgentConfig
    ) -> EvaluationStatus {
        var status = EvaluationStatus(name: evaluation.name)
        let suite = evaluation.evaluation.suite
        guard let annotation = agent.metadata.annotations[InterlockKey.evaluationPrefix + suite] else {
            status.message = "waiting for a signed result for \(rollout.content)"
            return status
        }
        switch SignedEvaluation.verify(
            annotation, revision: rollout.content, suite: suite, signers: evaluation.evaluation.signers)
        {
        case .failure(let error): status.message = "the result in the annotation \(error)"
        case .success(let result): status.take(result.score, minimum: evaluation.evaluation.minScore)
        }
        return status
    }

    /// Creates the Job once, and reads its score when it has ended.
    private func result(
        of spec: JSONObject, evaluation: PolicyEvaluation, rollout: AgentRolloutStatus, agent: AgentConfig,
        blocker: String?
    ) async throws -> EvaluationStatus {
        var status = EvaluationStatus(name: evaluation.name)
        // The same for each attempt, so that a restarted controller finds the Job. A retry has another time.
        let id: JSONValue = [
            .string(agent.metadata.uid), .string(evaluation.name), .string(rollout.content),
            .string(rollout.startedAt?.description ?? ""),
        ]
        let name = "\(evaluation.evaluation.suite)-\(ContentDigest.sha256(id).suffix(10))"
        // Create the Job only after the start time is stored. Otherwise a failed status write would give the next
        // reconcile a different time, and it would start a second Job.
        let stored = agent.status.rollout
        guard stored?.revision == rollout.revision, stored?.startedAt?.description == rollout.startedAt?.description
        else {
            status.message = "Job \(name) will be created next"
            return status
        }
        let reference = ResourceReference(kind: .job, key: ObjectKey(namespace: agent.metadata.namespace, name: name))
        guard let job = try await context.client.get(reference) else {
            if let blocker {
                status.message = "Job \(name) has not been created yet: \(blocker)"
                return status
            }
            let owner = OwnerReference(
                to: agent.metadata, of: AgentConfig.kind, isController: false, blocksOwnerDeletion: false)
            let prepared = JobTemplate.identified(
                JobTemplate.prepared(spec, on: nil), by: rollout.revision, variable: "INTERLOCK_REVISION")
            _ = try await context.client(of: self).apply(
                reference,
                TargetAccess.job(
                    named: name, in: agent.metadata.namespace, prepared, ["ownerReferences": [owner.json]]),
                as: OwnedObjects.manager, mode: ApplyMode(isForced: true))
            status.message = "Job \(name) was created"
            return status
        }
        let pods = try await context.client.list(
            .pod, in: reference.key.namespace, labelled: "batch.kubernetes.io/job-name=\(name)")
        let action = JobMachine.action(
            "Job \(name)", step: StepStatus(name: name), job: job, pods: pods, owner: agent.metadata.uid)
        let result = JobMachine.result(of: job, pods, JobResult(name: name))
        let words = result.message?.split(whereSeparator: \.isWhitespace) ?? []
        switch action {
        case .done where evaluation.evaluation.minScore == nil: status.phase = .passed
        case .done:
            if let score = words.last.flatMap({ FixedDecimal(parsing: String($0)) }) {
                status.take(score, minimum: evaluation.evaluation.minScore)
            } else {
                status.phase = .failed
                status.message = "Job \(name) wrote no score to /dev/termination-log"
            }
        case .fail(let reason): (status.phase, status.message) = (.failed, reason)
        case .wait(let reason), .replan(let reason): status.message = reason
        case .start, .written: break
        }
        return status
    }
}

extension EvaluationStatus {
    fileprivate mutating func take(_ result: FixedDecimal, minimum: FixedDecimal?) {
        score = "\(result)"
        let isLow = minimum.map { result < $0 } ?? false
        phase = isLow ? .failed : .passed
        message = isLow ? "the score \(result) is below \(minimum.map { "\($0)" } ?? "")" : nil
    }
}
