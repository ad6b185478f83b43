import Gate
import InterlockAPI
import KubeCore

/// A status with records of break-glass approvals.
protocol EmergencyStatus {
    var breakGlass: [BreakGlassRecord] { get set }
    var approvals: ApprovalStatus? { get set }
    var conditions: [Condition] { get set }
}

extension AgentTaskStatus: EmergencyStatus {}
extension GPUNodePoolStatus: EmergencyStatus {}
extension AgentConfigStatus: EmergencyStatus {}

extension EmergencyStatus {
    /// The policies whose freezes a break-glass overrides for the plan with this digest.
    func emergencies(of digest: String?) -> Set<String> {
        Set(breakGlass.filter { $0.digest == digest }.map(\.policy))
    }

    /// Adds new records, the latest first.
    mutating func record(_ emergencies: [BreakGlassRecord], generation: Int, at now: Timestamp) {
        guard !emergencies.isEmpty else { return }
        breakGlass.insert(contentsOf: emergencies, at: 0)
        markEmergencies(generation: generation, at: now)
    }

    /// Updates the condition that is true while a review is missing.
    mutating func markEmergencies(generation: Int, at now: Timestamp) {
        let open = breakGlass.filter { $0.reviewed == nil }
        let isOverdue = open.contains { $0.isOverdue(at: now) }
        conditions.mark(
            ConditionType.breakGlass, reason: isOverdue ? ConditionReason.reviewOverdue : ConditionReason.reviewPending,
            message: open.isEmpty ? nil : open.map { $0.message(at: now) }.joined(separator: "; "),
            generation: generation, at: now)
    }
}

extension BreakGlassRecord {
    func isOverdue(at now: Timestamp) -> Bool { reviewBy.map { $0 <= now } ?? true }

    func message(at now: Timestamp) -> String {
        let use = "\(by) used break-glass for policy \(policy) and plan \(PlanName.short(digest)) (\(justification))"
        guard let reviewBy else { return "\(use); another approver must review it by approving the plan" }
        return isOverdue(at: now)
            ? "\(use); its review was due at \(reviewBy); another approver must approve the plan"
            : "\(use); another approver must review it by \(reviewBy) by approving the plan"
    }

    /// Reminders repeat at the interval that was allowed for the review.
    private var reminderPeriod: Duration {
        guard let at, let reviewBy else { return .seconds(86_400) }
        return max(reviewBy - at, .seconds(3_600))
    }

    /// Nil if the record is reviewed.
    var nextReminder: Timestamp? {
        guard reviewed == nil else { return nil }
        return remindedAt.map { $0 + reminderPeriod } ?? reviewBy
    }
}
