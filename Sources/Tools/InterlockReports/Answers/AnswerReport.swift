import Differences
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// The preview of an answer, and the result.
package struct AnswerReport {
    package let terminal: Terminal

    package init(terminal: Terminal) {
        self.terminal = terminal
    }

    package func preview(_ draft: AnswerDraft, differences: [ChangeDifference] = []) -> [String] {
        var object = draft.object
        // A review is of the plan that was admitted, and not of a later one.
        if draft.summary == nil { object.plan = nil }
        return WhyReport(terminal: terminal).preview(of: object, differences: differences)
            + effects(of: draft, differences) + [""]
    }

    private func effects(of draft: AnswerDraft, _ differences: [ChangeDifference]) -> [String] {
        let facts = Facts(terminal: terminal)
        let earlier = AnswerKey.earlier(of: draft.caller.user, in: draft.object.metadata.annotations)
        // The controller does not watch other kinds, so their plans can be some seconds old.
        let unwatched = (draft.object.plan?.changes ?? []).first { $0.beforeDigest != nil }
        let proviso =
            unwatched.map { ", unless \(printable("\($0.kind.name) \($0.target)")) has changed since the plan" } ?? ""
        let effect: String? =
            switch (draft.eligibility, draft.verb) {
            // The command ends with this reason.
            case (.no, _), (.signatureNeeded, _): nil
            case (.unknown(let reason), _): "it is unknown whether your decision counts: \(reason)"
            case (.counts, .approve) where !differences.allSatisfy(\.isVerified):
                "it is unknown whether your approval counts: the plan could not be checked against its targets"
            case (.counts(let rules), .approve): "your approval counts for \(rules.joined(separator: ", "))\(proviso)"
            case (.counts, .deny): "your denial stops this plan, even if others approved it"
            case (.counts, .breakGlass):
                "you replace the missing approvals; Interlock reports it, and another approver must review it"
            }
        return facts.lines(
            "you", [effect, earlier.map { "this replaces your previous decision: \($0)" }].compactMap(\.self))
    }

    package func preview(_ terms: ApproverTerms) -> [String] {
        Facts(terminal: terminal).lines("terms", terms.explanation, style: .bold) + [""]
    }

    package func written(_ answer: GivenAnswer) -> [String] {
        answer.outdatedMessage.map { terminal.paragraph($0, style: .yellow) } ?? [result(of: answer.draft)]
    }

    /// What an answer has led to.
    ///
    /// - Parameter now: the object after the controller has read the answer; nil if it has not yet.
    package func outcome(of asked: GuardedObject, digest: String, now: GuardedObject?) -> [String] {
        let why = Invocation.command("why \(asked.argument)")
        guard let now else { return ["The controller has not confirmed it yet. See \(why)"] }
        if now.hasAdmitted(digest) {
            guard asked.unreviewed?.digest != digest else {
                return [
                    now.unreviewed?.digest == digest
                        ? "The review is still open. See \(why)" : "The review is complete."
                ]
            }
            let approvals = now.plan?.digest == digest ? now.summary?.approvals : nil
            let count = approvals.flatMap { $0.quorum > 0 ? "\($0.have) of \($0.quorum), admitted" : nil }
            let start: String =
                now.task?.isAppliedByRequester == true
                ? "it now waits for the agent to repeat its command" : "the change starts now"
            let next: String = now.grant.map { "the agent can work under the grant until \($0.until)" } ?? start
            return [terminal.styled("\(count ?? "Admitted"): \(next).", .green), "Follow it with \(why)"]
        }
        if now.isWaiting, now.plan?.digest == digest, !now.openNeeds.isEmpty, let text = now.summary?.approvals.text {
            return terminal.paragraph(text + ".")
        }
        if now.state == ConditionReason.denied, now.verdict?.decision != .deny {
            return [
                now.grant.flatMap {
                    $0.stoppedAt == nil ? "The extension is denied. The grant continues until \($0.until)." : nil
                } ?? "The change is stopped."
            ]
        }
        let state = "It is \(now.state) now" + (now.message.map { ": \($0)" } ?? ".")
        return terminal.paragraph(state)
    }

    private func result(of draft: AnswerDraft) -> String {
        let plan = "plan \(DigestText.short(draft.digest)) of \(draft.object.title) as \(printable(draft.caller.user))"
        switch (draft.eligibility, draft.verb) {
        case (.no, _), (.signatureNeeded, _):
            return "Withdrew your \(draft.withdrawn == .deny ? "denial" : "approval") of \(plan)."
        case (.unknown(let reason), let verb):
            return "Wrote your \(verb.noun) of \(plan). It is unknown whether it counts: \(printable(reason))."
        case (.counts, .approve): return "Approved \(plan)."
        case (.counts, .deny): return "Denied \(plan)."
        case (.counts, .breakGlass): return "Wrote your break-glass approval of \(plan)."
        }
    }
}
