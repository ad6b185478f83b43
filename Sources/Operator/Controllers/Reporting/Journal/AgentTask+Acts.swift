import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore

extension AgentTask {
    /// The audit events that can be derived from the task.
    func acts(now: Timestamp) -> [JournalEntry] {
        var acts = ObjectActs(Self.kind, metadata, now: now)
        // The journal already has that run under the previous UID, and reports would count it twice.
        guard !showsRestoredRun else {
            acts.add("Restored", key: "", message: "the task was restored from a backup")
            acts.addEmergencies(status.breakGlass.filter { $0.reviewed.map(isAfterRestore) ?? false })
            return acts.entries
        }
        let isFirst = metadata.generation <= 1
        var request: JSONObject = ["agent": .string(spec.agent), "spec": JournalContent.json(spec.json)]
        request["traceParent"] = metadata.annotations[InterlockKey.traceParent].map(JSONValue.string)
        acts.add(
            ActName.requested, key: "\(metadata.generation)",
            at: isFirst ? metadata.creationTimestamp.flatMap(Timestamp.init(parsing:)) : nil,
            by: metadata.annotations[InterlockKey.requestedBy], message: spec.objective, details: request)
        let session = status.session?.id ?? ""
        // A new session keeps the plan of the previous one, which is not a new audit event.
        acts.addPlan(
            status.plan, verdict: status.verdict, approvals: status.approvals,
            request: status.plan == nil ? session : nil)
        if let admission = status.admission {
            acts.add(
                ActName.admitted, key: admission.digest, occurrence: [session, admission.at?.microTime],
                at: admission.at,
                message: status.admittedGrant.map { "a grant until \($0.until)" }
                    ?? "a plan with \(spec.targets.count.counted(one: "change", many: "changes"))",
                digest: admission.digest, details: ["hourlyDelta": admission.hourlyDelta.json])
        }
        acts.addEmergencies(status.breakGlass)
        for step in status.steps {
            acts.add(step, ofRollback: false, session: session, digest: status.admission?.digest)
        }
        for check in status.checks where check.phase.isEnd {
            acts.add(
                check.phase == .passed ? ActName.checkPassed : ActName.checkFailed, key: "\(session)/\(check.name)",
                occurrence: [check.measuredAt?.microTime], at: check.measuredAt,
                message: "\(check.name): \(check.message ?? check.value ?? "")",
                digest: status.admission?.digest, details: ["check": check.json])
        }
        if let rollback = status.rollback {
            acts.add(
                ActName.rollingBack, key: rollback.digest, occurrence: [session, rollback.startedAt?.microTime],
                at: rollback.startedAt, message: rollback.reason, digest: rollback.digest)
            for step in rollback.steps { acts.add(step, ofRollback: true, session: session, digest: rollback.digest) }
        }
        if let phase = status.phase, phase.isEnd || phase == .stalled || phase == .suspended {
            let progress = phase.isEnd ? "" : "/\(status.session?.lastProgressAt?.microTime ?? "")"
            acts.add(
                phase == .denied ? ActName.taskDenied : phase.rawValue, key: session + progress,
                occurrence: phase == .denied ? [status.plan?.digest] : nil, message: status.message ?? "",
                digest: status.admission?.digest ?? status.plan?.digest)
        }
        return acts.entries
    }

    private func isAfterRestore(_ review: BreakGlassReview) -> Bool {
        guard let restored = status.restoredAt, let reviewed = review.at else { return false }
        return reviewed >= restored
    }
}

extension ObjectActs {
    fileprivate mutating func add(_ step: StepStatus, ofRollback: Bool, session: String, digest: String?) {
        let act: String
        switch step.phase {
        case .pending, .waiting: return
        case .applying: act = ActName.changeStarted
        case .done: act = ofRollback ? "ChangeUndone" : ActName.changeApplied
        case .failed: act = ActName.changeFailed
        case .skipped: act = "ChangeSkipped"
        }
        var details: JSONObject = ["step": .string(step.name), "attempts": step.attempts.json]
        if let job = step.job { details["job"] = job.json }
        let key = "\(session)/\(ofRollback)/\(step.name)" + (step.phase == .applying ? "/\(step.attempts)" : "")
        add(
            act, key: key, occurrence: [step.startedAt?.microTime], at: step.phase == .applying ? step.startedAt : nil,
            message: step.name + (step.message.map { ": \($0)" } ?? ""), digest: digest, details: details)
    }
}
