import Gate
import HTML
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Summaries
import Text

/// Who has decided on a plan, and the buttons for the reader. They name the digest of the plan that the page shows.
struct DecisionPanel {
    let object: GuardedObject
    let summary: PlanSummary
    let reader: ReportReader?
    let user: String
    /// Whether the page shows all that would be written.
    let isVerified: Bool
    let now: Timestamp

    /// What an approver types before a deletion: the names of what it deletes.
    static func confirmation(of summary: PlanSummary) -> String { summary.deletedNames.joined(separator: " ") }

    var html: HTML {
        let answers = object.approvals?.given ?? []
        guard object.isWaiting || object.unreviewed != nil || !answers.isEmpty else { return "" }
        let content = [
            HTML(
                "header", [:], HTML("h2", [:], object.unreviewed == nil ? "Decision" : "Review"),
                HTML("div", [:], ConsoleParts.dots(summary.approvals))),
            object.unreviewed.map(emergency) ?? HTML("p", [:], HTML(summary.approvals.text)),
            answers.isEmpty ? "" : HTML("ul", ["class": "results"], answers.map(answer)), action,
        ]
        let isDeletion = object.isWaiting && summary.impact == .destructive
        return HTML(
            "section", ["class": isDeletion ? "card decision destructive" : "card decision", "id": "decision"], content)
    }

    private func emergency(_ record: BreakGlassRecord) -> HTML {
        HTML(
            "p", [:],
            "\(record.by) used break-glass to admit this change without the usual approvals. Another approver must review it",
            record.reviewBy.map { HTML([", due ", ConsoleParts.time($0, now: now)]) } ?? "", ".")
    }

    private func answer(_ answer: GivenApproval) -> HTML {
        let isDeciding = object.decidingAnswers.contains(answer)
        let (word, tone): (String, Tone) =
            switch answer.answer {
            case .approve: ("Approved", .good)
            case .deny: ("Denied", .danger)
            case .breakGlass: ("Break-glass", .wait)
            }
        return ConsoleParts.result(
            isDeciding ? tone : .plain, title: answer.by, state: word,
            [
                answer.justification.isEmpty
                    ? "" : HTML("p", ["class": "small"], HTML("q", [:], HTML(answer.justification))),
                isDeciding ? "" : ConsoleParts.quiet("Not counted: \(answer.reason)"),
            ])
    }

    private var action: HTML {
        guard let reader, !object.isPlanOutdated else { return "" }
        if let record = object.unreviewed { return review(record, reader) }
        guard object.isWaiting else { return "" }
        if object.decidingAnswers.contains(where: { $0.by == user && $0.answer == .approve }) {
            let approvals = summary.approvals
            return HTML([
                ConsoleParts.notice(
                    .good, "You approved this plan. Approvals: \(approvals.have) of \(approvals.quorum)."),
                ConsoleParts.more(
                    "Withdraw approval and deny",
                    [form(digest: summary.digest, [ConsoleForm.reason("Reason"), buttons([deny])])]),
            ])
        }
        if isAnswerUnread {
            return ConsoleParts.notice(.info, "Your decision is saved. The controller has not processed it yet.")
        }
        let refusal = isVerified ? Self.refusal(reader.approval) : "this page cannot show the complete diff"
        let mayDeny = Self.refusal(reader.denial) == nil
        let hint = refusal.map { ConsoleParts.notice(.plain, "You cannot approve here: \($0).") } ?? ""
        guard refusal == nil || mayDeny else { return hint }
        let fields = [
            hint, ConsoleForm.reason("Reason (recorded with your decision)"), refusal == nil ? confirmation : "",
            buttons([refusal == nil ? approve : "", mayDeny ? deny : ""]), refusal == nil ? terms : "",
            ConsoleParts.quiet("Your decision applies only to plan \(DigestText.short(summary.digest))."),
        ]
        return form(digest: summary.digest, fields)
    }

    private func review(_ record: BreakGlassRecord, _ reader: ReportReader) -> HTML {
        if let refusal = Self.refusal(reader.approval) {
            return ConsoleParts.notice(.plain, "You cannot review this change: \(refusal).")
        }
        let other =
            "The object has changed since the break-glass approval, which applied to plan \(DigestText.short(record.digest)). See the journal for that plan."
        let button = HTML("button", ["class": "primary", "name": "verb", "value": "approve"], "Mark as reviewed")
        return form(
            digest: record.digest,
            [
                record.digest == summary.digest ? "" : ConsoleParts.notice(.wait, HTML(other)),
                ConsoleForm.reason("Review notes"), buttons([button]),
            ])
    }

    /// Whether the object has the reader's answer to this plan, and the status does not.
    private var isAnswerUnread: Bool {
        let written = ApproverName.annotationKey(for: user).flatMap { object.metadata.annotations[$0] } ?? ""
        return written.contains(DigestText.digits(of: summary.digest))
            && !(object.approvals?.given ?? []).contains {
                $0.by == user && DigestText.begins(summary.digest, with: $0.digest)
            }
    }

    /// Nil if the answer may count. The server checks it again.
    private static func refusal(_ eligibility: ApproverEligibility) -> String? {
        switch eligibility {
        case .counts, .unknown: nil
        case .no(let reason), .signatureNeeded(let reason): reason
        }
    }

    private var confirmation: HTML {
        let names = Self.confirmation(of: summary)
        guard !names.isEmpty else { return "" }
        return HTML(
            "label", [:], HTML("span", [:], "To approve, type ", HTML("code", [:], HTML(names))),
            HTML(
                "input",
                [
                    "id": "confirm", "name": "confirm", "autocomplete": "off", "autocapitalize": "none",
                    "spellcheck": "false",
                ]))
    }

    /// Other ways to approve a request for workloads: with an end, or for the whole piece of work.
    private var terms: HTML {
        guard let task = object.task, !object.plansGrant, object.approverTerms == nil, summary.deletedNames.isEmpty,
            object.plan?.changes.contains(where: \.kind.isOwn) == false
        else { return "" }
        func field(_ name: String, _ label: String, _ example: String) -> HTML {
            HTML(
                "label", [:], HTML(label), HTML("input", ["name": name, "placeholder": example, "autocomplete": "off"]))
        }
        func button(_ verb: String, _ title: String) -> HTML {
            buttons([HTML("button", ["name": "verb", "value": verb], HTML(title))])
        }
        let lease: HTML = ConsoleParts.more(
            "Approve with an end",
            [
                ConsoleParts.quiet("Interlock takes back what the request starts or adds after this time."),
                field("lease", "Lease", "4h"), button("lease", "Approve with this lease"),
            ])
        let grant: HTML = ConsoleParts.more(
            "Approve for this work",
            [
                ConsoleParts.quiet(
                    """
                    Until the time or the money ends, the agent can create, change, enter and delete its own workloads with \
                    the access that this request has, and repeat the routine actions of this request on any object.
                    """),
                field("for", "Duration", "12h"), field("gpus", "GPUs at a time", "16"),
                field("budget", "Budget for these GPUs", "300"),
                button("grant", "Approve as a grant"),
            ])
        let mayEnd: Bool = object.plan?.changes.contains(where: \.mayAddPods) == true
        let actions: HTML = ConsoleParts.more(
            "Allow this action for a while",
            [
                ConsoleParts.quiet(
                    "The agent can repeat the routine actions of this request on any object of the namespace, and nothing else."
                ),
                field("actions", "Allow for", "2h"), button("grant", "Allow only this action"),
            ])
        let existing: [PlannedChange] = object.plan?.changes.filter { $0.uid != nil } ?? []
        let mayGrant: Bool =
            task.isAppliedByRequester && !existing.contains { !$0.effects.isEmpty || $0.hourlyIncrease != nil }
        return HTML([mayEnd ? lease : "", mayGrant && !existing.isEmpty ? actions : "", mayGrant ? grant : ""])
    }

    private var approve: HTML {
        let isDeletion = !summary.deletedNames.isEmpty
        return HTML(
            "button", ["class": isDeletion ? "harmful" : "primary", "name": "verb", "value": "approve"],
            isDeletion ? "Approve deletion" : "Approve")
    }

    private var deny: HTML { HTML("button", ["name": "verb", "value": "deny"], "Deny") }

    private func buttons(_ buttons: [HTML]) -> HTML { HTML("div", ["class": "buttons"], buttons) }

    private func form(digest: String, _ content: [HTML]) -> HTML {
        ConsoleForm.form(
            "/answer", next: object.path,
            values: [
                "kind": object.kind.kind, "namespace": object.metadata.namespace, "name": object.metadata.name,
                "digest": digest,
            ],
            isBound: true, content)
    }
}

extension PlannedChange {
    /// False if a lease would have nothing to take back. The controller decides the remaining cases.
    fileprivate var mayAddPods: Bool {
        guard !kind.group.isEmpty || ["Pod", "ReplicationController"].contains(kind.name), verb != .connect else {
            return false
        }
        return uid == nil || omitted != nil || lease != nil
            || differences.contains {
                $0.to?.integerValue ?? .min > $0.from?.integerValue ?? .max || $0.path.hasSuffix("/suspend")
            }
    }
}
