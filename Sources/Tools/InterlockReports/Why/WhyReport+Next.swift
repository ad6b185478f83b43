import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// What the object waits for, and the commands that work for the reader.
extension WhyReport {
    func next(for object: GuardedObject) -> [String] {
        switch object.attention {
        case .approval?:
            return facts.lines("next", missing(of: object), style: .yellow) + commands(for: object)
                + facts.lines("deadline", object.deadline?.description) + wayBack(for: object)
        case .review?:
            let review = reader.map { proposal("you", "approve \(object.argument) -m \"reviewed\"", $0.approval) }
            return facts.lines("next", "another approver must review the break-glass approval") + (review ?? [])
        case .promotion?:
            let place = "\(object.metadata.name) -n \(object.metadata.namespace)"
            return facts.lines("next", "an editor must promote the new revision or roll it back") + [
                facts.command("", "agent promote \(place)"), facts.command("", "rollback agent/\(place)"),
            ]
        case .stalled?:
            return facts.lines("next", "fix the cause so that the task can continue, or set spec.suspend to stop it")
        case nil:
            return object.state == ConditionReason.denied
                ? afterDenial(of: object) + wayBack(for: object) : withoutAttention(object)
        }
    }

    /// Whether `next` has the command that approves, and so the digest.
    func proposesApproval(of object: GuardedObject) -> Bool {
        guard object.isWaiting, let reader else { return false }
        if case .no = reader.approval { return false }
        return true
    }

    private func wayBack(for object: GuardedObject) -> [String] {
        guard object.kind == GPUNodePool.kind, object.metadata.isBeingDeleted else { return [] }
        return facts.lines("or", "if the deletion was a mistake, a cluster admin can restore the pool with its nodes")
            + [facts.command("", "undelete \(object.argument)")]
    }

    private func missing(of object: GuardedObject) -> String {
        let approvals = object.summary?.approvals
        if object.hasUnknownEditor, approvals?.obstacle != nil || (reader != nil && !proposesApproval(of: object)) {
            return
                "revert the write that recorded no user, and edit the spec directly, because an approver could have made that write"
        }
        if let obstacle = approvals?.obstacle { return "it cannot be approved now: \(obstacle)" }
        guard let text = approvals?.text, !object.openNeeds.isEmpty else { return "" }
        return "approvals, \(text)"
    }

    private func withoutAttention(_ object: GuardedObject) -> [String] {
        if let grant = object.grant {
            guard grant.stoppedAt == nil else { return [] }
            return facts.lines("next", "the grant ends automatically; to end it now, revoke it")
                + [facts.command("", "grant revoke \(object.argument) -m \"why\"")]
        }
        if object.state == TaskPhase.applying.rawValue, object.task?.isAppliedByRequester == true {
            return facts.lines("next", "the agent must repeat its command; nothing changes until it does")
        }
        if object.state == TaskPhase.succeeded.rawValue, case .untilRestored? = object.summary?.term {
            return facts.lines("next", "to make the change permanent, commit it to the source of the object")
                + [facts.command("", "patch \(object.argument)")]
        }
        return object.isHeldByRule ? facts.lines("next", "the task continues automatically afterward") : []
    }

    private func afterDenial(of object: GuardedObject) -> [String] {
        if let refusal = object.refusal {
            return facts.lines(
                "next",
                "create the task again, or edit its spec; a GuardPolicy can set a higher autonomy.\(refusal.limit.field)"
            )
        }
        if object.verdict?.decision == .deny { return facts.lines("next", afterRule(object)) }
        if object.kind == AgentTask.kind {
            return facts.lines("next", "a denied task does not run; edit its spec or create a new task")
        }
        return object.denials.flatMap { denial in
            reader?.user == denial.by
                ? [facts.command("you", "approve \(object.argument) -m \"why\"") + "   (withdraws your denial)"]
                : facts.lines("next", "\(denial.by) can withdraw the denial")
        }
    }

    private func commands(for object: GuardedObject) -> [String] {
        guard let reader else { return [] }
        let digest = DigestText.unforgeable(object.plan?.digest ?? "")
        var lines = proposal("you", "approve \(object.argument) --digest \(digest) -m \"why\"", reader.approval)
        if case .no(let reason) = reader.approval {
            lines = facts.lines("you", "your approval would not count: \(reason)")
        }
        return lines + proposal("", "deny \(object.argument) -m \"why\"", reader.denial)
    }

    /// The command, unless it would not work for the reader.
    private func proposal(_ label: String, _ arguments: String, _ eligibility: ApproverEligibility) -> [String] {
        switch eligibility {
        case .no: []
        case .counts: [facts.command(label, arguments)]
        case .signatureNeeded:
            [facts.command(label, arguments + " --sign-with KEY") + "   (if the policy lists your key)"]
        case .unknown(let reason):
            [facts.command(label, arguments) + "   (unknown whether it counts: \(printable(reason)))"]
        }
    }

    /// Interlock checks a denied edit again by itself, but not a denied task.
    private func afterRule(_ object: GuardedObject) -> String {
        let denying = (object.verdict?.rules ?? []).filter { $0.decision == .deny }.map(\.kind)
        let isTask = object.kind == AgentTask.kind
        if denying.allSatisfy({ $0 == .freeze }), !denying.isEmpty {
            return isTask
                ? "create the task again after the freeze" : "the change continues automatically after the freeze"
        }
        if denying.allSatisfy({ $0 == .periodBudget }), !denying.isEmpty {
            return isTask
                ? "request a smaller change, or create the task again when the budget resets"
                : "request a smaller change, or wait until the budget resets"
        }
        return "change the request or the policy, because approvals cannot override this denial"
            + (isTask ? "; then create the task again" : "")
    }
}
