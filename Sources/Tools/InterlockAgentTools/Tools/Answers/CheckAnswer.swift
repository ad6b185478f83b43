import Differences
import InterlockAPI
import InterlockCheck
import JSON
import Previews
import Summaries

/// What would become of a request.
struct CheckAnswer: Sendable {
    /// Nil if the target does not allow the change, so that the gate is not asked.
    let preview: PlanPreview?
    let reasons: [String]
    let differences: [ChangeDifference]
    let alternatives: [Alternative]
    let caveat: String?

    /// The digest covers the UID of a task, so nobody can ever approve the one of a check.
    private var summaryJSON: JSONValue? { preview?.summary?.json.merging(patch: ["digest": .null]) }

    private var answer: CheckedChange.Answer {
        switch preview?.answer {
        case .admitted?: .allowed
        case .approvalNeeded?: .approvalNeeded
        case .denied?, .waiting?, nil: .denied
        }
    }

    private var fullCaveat: String? {
        let parts = (preview?.unchecked ?? []).map { "not checked: \($0.message)" } + [caveat].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: "; ")
    }

    private typealias Member = Shape<CheckAnswer>.Member

    private static let difference = Shape<ChangeDifference>([
        .always("change", "Name of the change.") { $0.change },
        .always("text", "YAML diff: - marks removed lines, + added lines.") {
            $0.unifiedLines.joined(separator: "\n")
        },
    ])

    static let shape = Shape<CheckAnswer>([
        .always("answer", "Allowed, ApprovalNeeded or Denied.") { $0.answer.rawValue },
        .always("reasons", "Why it is denied or needs approval, and warnings.") { $0.reasons },
        .optional("impact", "Impact of the change.") { $0.preview?.plan?.impact },
        .optional("cost", "Cost of the plan.") { $0.preview?.plan?.cost },
        Member.always("approvers", "Who would have to approve.") { $0.preview?.approvals?.needed ?? [] }.unlessEmpty,
        Alternative.member { $0.alternatives },
        .summary { $0.summaryJSON },
        .list("differences", "What each change does to its object.", of: difference) { $0.differences },
        .optional("caveat", "What this answer may miss.") { $0.fullCaveat },
    ])
}

/// A smaller size of a pool that would pass.
struct Alternative: Sendable, Hashable {
    let replicas: Int
    let needsApproval: Bool

    static let shape = Shape<Alternative>([
        .always("replicas", "Size of the pool.") { $0.replicas },
        .always("needsApproval", "Whether it would require approval.") { $0.needsApproval },
    ])

    static func member<Root>(_ alternatives: @escaping @Sendable (Root) -> [Alternative]) -> Shape<Root>.Member {
        Shape<Root>.Member.list("wouldPass", "Smaller sizes that would pass.", of: shape, alternatives).unlessEmpty
    }
}
