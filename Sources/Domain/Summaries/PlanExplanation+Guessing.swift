import Gate
import InterlockAPI
import JSON

extension PlanExplanation {
    /// For a plan that an earlier release stored. It says only what the plan shows, and has no budgets.
    init(guessedFrom plan: PlanStatus, task: AgentTaskSpec?) {
        self.init()
        digest = plan.digest
        cause = Self.cause(of: plan)
        let savesMoney = plan.cost.map { $0.hourlyDelta < .zero } ?? false
        let replacesNodes = plan.cost?.hourlyOverlap != nil
        changes = plan.changes.map { ExplainedChange(guessedFrom: $0, mayRemoveNodes: savesMoney || replacesNodes) }
        lease = task?.lease
        onFailure = task?.onFailure
    }

    private static func cause(of plan: PlanStatus) -> String {
        guard plan.impact != .none else { return "nothing changes" }
        guard let change = plan.changes.first(where: { $0.impact == plan.impact }) else {
            return "it changes \(plan.changes.count) objects in one task"
        }
        let target = "\(change.kind.noun) \(change.target)"
        if change.operation == .delete { return "it deletes \(target)" }
        if let fields = FieldTopic.list(paths: change.unlisted, of: change.kind) {
            return "it changes fields that are not known to be harmless: \(fields)"
        }
        return "it \(change.operation == .run ? "runs" : "changes") \(target)"
            + ((change.sum ?? change.effect).map { ": \($0)" } ?? "")
    }
}

extension ExplainedChange {
    fileprivate init(guessedFrom change: PlannedChange, mayRemoveNodes: Bool) {
        self.init()
        name = change.name
        let target = "\(change.kind.noun) \(change.target)"
        let effect = change.effect.map { ": \($0)" } ?? ""
        switch change.operation {
        case .delete:
            (action, detail) = ("Delete \(target)", effect)
            loss = change.impact == .none ? nil : "\(target) is permanently deleted, and a rollback cannot restore it"
        case .run:
            action = "Run \(target)"
            detail = effect + (FieldTopic.list(paths: change.unlisted, of: change.kind).map { "; it sets \($0)" } ?? "")
            loss = "the effects of \(target) cannot be reverted"
        case .apply where change.kind == .sandboxClaim:
            action = "Open a sandbox from warm pool \(change.target)"
        case .apply where change.impact == .none:
            (action, detail) = ("Leave \(target)", " unchanged")
        case .apply:
            let size = change.differences.first { $0.path == "/spec/replicas" }
            let rest = change.differences.filter { change.effect == nil || $0 != size }
            let fields = FieldTopic.list(rest, of: change.kind, first: change.unlisted)
            action = "\(change.uid == nil ? "Create" : "Change") \(target)"
            detail = effect + (fields.map { (effect.isEmpty ? ": " : "; ") + $0 } ?? "")
            let shrinks = (size?.to?.integerValue ?? .max) < (size?.from?.integerValue ?? .min)
            if change.impact == .destructive {
                loss = "the change to \(target) is Destructive"
            } else if change.kind == .gpuNodePool, shrinks || mayRemoveNodes {
                loss = "the fields of \(target) can be restored, but pods on the removed nodes are terminated"
            }
        }
    }
}
