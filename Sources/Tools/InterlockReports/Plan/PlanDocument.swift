import Differences
import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import KubeRuntime
import Previews
import Summaries

/// The output of `plan`.
package enum PlanDocument {
    package static func exitCode(_ preview: PlanPreview) -> CommandStatus? {
        switch preview.answer {
        case .admitted: nil
        case .waiting: .error
        case .approvalNeeded: .approvalNeeded
        case .denied: .denied
        }
    }

    package static func lines(_ preview: PlanPreview, _ terminal: Terminal) -> [String] {
        let (report, facts) = (PlanReport(terminal: terminal), Facts(terminal: terminal))
        let (answer, reason, style) = answer(of: preview)
        let title =
            terminal.styled(printable("\(preview.kind.kind) \(preview.key)"), .bold) + "  "
            + terminal.styled(printable(answer), style)
        guard let plan = preview.plan, let summary = preview.summary else {
            let rules = (preview.verdict?.rules ?? []).map { "\($0.name): \($0.message)" }
            return [title] + (rules.isEmpty ? facts.lines("because", reason) : facts.lines("rule", rules)) + [""]
        }
        // A verdict has only the warnings, and not what policies in Audit find.
        let shown = Set(summary.rules.map(\.name))
        let audited = preview.advisories.filter { !shown.contains($0.name.description) }
            .map { "\($0.name) is not enforced (\($0.decision.rawValue)): \($0.message)" }
        let figures: [String] = report.facts(of: summary, at: Timestamp.systemNow())
        let decision =
            figures + facts.lines("rule", audited) + report.approvals(of: summary)
            + facts.lines("unchecked", preview.unchecked.map(\.message))
            + (preview.isDigestFinal ? report.digest(of: summary) : [])
        let heading =
            [title] + report.sentence(of: summary)
            + facts.lines("because", preview.verdict?.decision == .deny ? nil : reason)
        return [heading, report.changes(of: plan, preview.differences), decision].paragraphs + [""]
    }

    private static func answer(of preview: PlanPreview) -> (text: String, reason: String?, style: Terminal.Style) {
        switch preview.answer {
        case .admitted:
            ("would be admitted" + (preview.approvals?.needed.isEmpty == false ? "" : " without approval"), nil, .green)
        case .approvalNeeded: ("would require approval", nil, .yellow)
        case .denied(let message):
            preview.temporaryDenial.map { ("would be \($0.beginning)", message, .yellow) } ?? (
                "would be denied", message, .red
            )
        case .waiting(let message): ("cannot be planned yet", message, .yellow)
        }
    }

    package static func json(_ preview: PlanPreview) -> JSONValue {
        var document: JSONObject = [
            "kind": .string(preview.kind.kind), "namespace": .string(preview.key.namespace),
            "name": .string(preview.key.name),
        ]
        switch preview.answer {
        case .admitted: document["answer"] = "Admitted"
        case .approvalNeeded(let needs):
            document["answer"] = "ApprovalNeeded"
            document["message"] = .string(needs)
        case .denied(let message):
            document["answer"] = "Denied"
            document["message"] = .string(message)
            if let passing = preview.temporaryDenial {
                document["isHeld"] = true
                document["heldUntil"] = passing.until?.json
            }
        case .waiting(let message):
            document["answer"] = "Waiting"
            document["message"] = .string(message)
        }
        if var plan = preview.plan?.json {
            if !preview.isDigestFinal { plan["digest"] = nil }
            document["plan"] = plan
        }
        document["verdict"] = preview.verdict?.json
        document["approvals"] = preview.approvals?.json
        document["outlook"] = outlook(of: preview)
        if var summary = preview.summary?.json {
            if !preview.isDigestFinal { summary["digest"] = nil }
            document["summary"] = summary
        }
        if !preview.advisories.isEmpty { document["advisories"] = preview.advisories.json }
        if !preview.unchecked.isEmpty {
            document["unchecked"] = .array(
                preview.unchecked.map { ["step": .string($0.kind.rawValue), "message": .string($0.message)] })
        }
        return .object(document)
    }
}
