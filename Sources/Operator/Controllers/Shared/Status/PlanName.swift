import InterlockAPI
import Text

/// How events and messages name a plan.
enum PlanName {
    /// The first 12 digits of the digest.
    static func short(_ digest: String) -> String { DigestText.short(digest) }

    /// The event for a new plan; nil if the plan is the same.
    static func event(_ before: PlanStatus?, _ after: PlanStatus?, needs: String?) -> ResourceEvent? {
        guard let after, after.digest != before?.digest else { return nil }
        var note = "plan \(short(after.digest)): \(weight(of: after))"
        if let needs { note += ", needs \(needs)" }
        return ResourceEvent(EventReason.planned, note)
    }

    /// The impact and the cost.
    static func weight(of plan: PlanStatus) -> String {
        let impact = "impact \(plan.impact.rawValue)"
        guard let cost = plan.cost else { return impact }
        return impact + ", \(cost.hourlyDelta.signedText) \(cost.currency) per hour"
    }

    /// What the plan changes, for the journal.
    static func summary(of plan: PlanStatus) -> String {
        let changes = plan.changes.map { change in
            "\(change.operation.rawValue) \(change.kind.name) \(change.target)"
                + (change.effect.map { " (\($0))" } ?? "")
        }
        return (changes + [weight(of: plan)]).joined(separator: ", ")
    }
}
