import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// Approvals, denials and emergency approvals.
extension WhyReport {
    func answers(of object: GuardedObject) -> [String] {
        (object.approvals?.given ?? []).filter { !Self.isSettled($0, on: object) }.flatMap { approval in
            var line = "by \(approval.by)"
            if let person = approval.person, person != approval.by { line += " (\(person))" }
            if let at = approval.at { line += " at \(at)" }
            line += ", \(Self.proof(of: approval.method))"
            if let key = approval.key {
                line += " with \(approval.method == .securityKey ? "hardware key" : "key") \(key)"
            }
            if !approval.justification.isEmpty { line += ": \(approval.justification)" }
            return facts.lines(Self.label(of: approval.answer), line) + effects(of: approval, on: object)
        }
    }

    /// Answers stay on a pool or an agent. Those from before its last admission say nothing about the plan that it has now.
    private static func isSettled(_ approval: GivenApproval, on object: GuardedObject) -> Bool {
        guard let plan = object.plan, let admitted = object.admittedBy?.at, let given = approval.at else {
            return false
        }
        return !approval.counts && given <= admitted && !DigestText.begins(plan.digest, with: approval.digest)
    }

    private func effects(of approval: GivenApproval, on object: GuardedObject) -> [String] {
        if let change = approval.outdated {
            return facts.lines(
                "", "is for the older plan \(DigestText.short(approval.digest)): \(change)", style: .yellow)
        }
        guard approval.counts else {
            // The reason of a signature that is not valid begins with the same words.
            let words = "does not count: "
            return facts.lines("", words + String(approval.reason.trimmingPrefix(words)), style: .yellow)
        }
        let reason = facts.lines("", approval.reason, style: .dim)
        if approval.answer == .deny { return reason + facts.lines("", "this denial stops the plan", style: .red) }
        guard object.isWaiting else { return reason }
        let isUsed = object.approvals?.used.contains(UsedApproval.mark(of: approval)) == true
        let end =
            isUsed ? "already used: an approval can be used only once" : approval.expires.map { "counts until \($0)" }
        return reason + facts.lines("", end, style: .dim)
    }

    /// The earlier digests of the plan. Older approvals are for these.
    func previous(of plan: PlanStatus) -> [String] {
        plan.previous.flatMap { previous in
            let at = previous.at.map { " until \($0)" } ?? ""
            return facts.lines("before", "\(DigestText.short(previous.digest))\(at): \(previous.reason)")
        }
    }

    func breakGlass(of object: GuardedObject) -> [String] {
        object.breakGlass.flatMap { record in
            var line = "approval of plan \(DigestText.short(record.digest)) by \(record.by)"
            if let at = record.at { line += " at \(at)" }
            line += ", allowed by policy \(record.policy): \(record.justification); "
            if let reviewed = record.reviewed {
                line += "reviewed by \(reviewed.by)" + (reviewed.at.map { " at \($0)" } ?? "")
            } else {
                line += "not reviewed" + (record.reviewBy.map { "; due by \($0)" } ?? "")
            }
            return facts.lines("emergency", line, style: record.reviewed == nil ? .red : nil)
        }
    }

    private static func label(of answer: ApprovalAnswer) -> String {
        switch answer {
        case .approve: "approved"
        case .deny: "denied"
        case .breakGlass: "emergency"
        }
    }

    private static func proof(of method: ApprovalMethod) -> String {
        switch method {
        case .apiServer: "proven by the API server"
        case .signature, .securityKey: "signed"
        case .unverified: "not proven (Unverified)"
        }
    }
}
