import Gate
import InterlockAPI
import KubeCore

/// The result for one object or Terraform plan.
package struct CheckedChange: Sendable {
    package enum Answer: String, Sendable {
        case allowed = "Allowed"
        case approvalNeeded = "ApprovalNeeded"
        case denied = "Denied"
        /// The input is invalid.
        case invalid = "Invalid"
    }

    var kind: String
    var namespace: String
    package var name: String
    var place: SourcePlace
    package var answer: Answer
    package var plan: PlanStatus?
    package var verdict = VerdictStatus()
    /// Findings of policies in Warn and Audit.
    package var advisories: [RuleVerdict] = []
    /// The targets of messages that do not name them.
    var subjects: [RuleVerdict: [String]] = [:]
    /// The required approvals.
    package var approvals = ApprovalStatus()
    var requirements: [ApprovalRequirement] = []
    package var findings: [CheckFinding] = []
    /// What the plan's changes do, without sensitive values. For a NodePool in a chart or plan, its dearest mix of machines.
    package var targets: [TargetChange] = []
    /// What the gate was asked; nil if the targets could not be worked out.
    package var request: ChangeRequest?
    var hasRequester: Bool = false
    var hasSensitivePools: Bool = false

    /// What the controller computes as `status.plan.reviewDigest`. Nil unless an edit of a pool or agent needs approval.
    var reviewDigest: String? {
        // The cluster has prices, so the digest of a pool without any would never match.
        let isComparable = kind == AgentConfig.kind.kind || kind == GPUNodePool.kind.kind && plan?.cost != nil
        return answer == .approvalNeeded && isComparable ? plan?.reviewDigest : nil
    }

    var title: String { namespace.isEmpty ? "\(kind) \(name)" : "\(kind) \(namespace)/\(name)" }
}
