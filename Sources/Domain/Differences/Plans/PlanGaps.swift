import InterlockAPI
import Text

/// Says what is missing from a difference that has only the fields of its plan.
struct PlanGaps {
    let planned: PlannedChange
    let known: PlanFields
    let sources: PlanSources

    private var title: String { "\(planned.kind.name) \(planned.target)" }

    /// Why this is not all that would be written, or no longer what would be written; nil if it is.
    var ofWritten: String? {
        if planned.beforeDigest != nil, sources.absence == .changed, sources.plannedContent(of: planned) == nil {
            return "\(title) has changed since this plan; wait for the next plan"
        }
        guard planned.operation != .delete else { return nil }
        if let missing = planned.remainder?.missing, missing > 0 {
            return """
                the status has no room for \(NumberText.count(missing, "field")) of \(title) that the task itself does not \
                set, or they could be secret; split the task, or let it set these fields
                """
        }
        let hasOmitted = known.omitted == 0 || (known.requested != nil && planned.requestDigest != nil)
        guard known.lacksAfter || !hasOmitted else { return nil }
        let start = "a part of what \(title) gets is not in the status"
        if sources.task == nil, sources.after == nil { return "\(start), and \(cause)" }
        if sources.absence == .admitted { return "\(start), and it cannot be checked any more after the admission" }
        if planned.digest == nil, sources.isCurrent {
            return "\(start), which an earlier release wrote; upgrade the controller and its definitions"
        }
        return
            "\(start), and \(sources.task == nil ? "it" : "the task") was edited after this plan; wait for the next plan"
    }

    /// Why a value before is not shown; nil if all are.
    var ofBefore: String? {
        guard known.lacksBefore || (known.omitted > 0 && planned.uid != nil) else { return nil }
        let start =
            "a part of what \(title) \(sources.absence == .admitted ? "had before" : "has now"), because \(cause)"
        return planned.operation == .delete ? start : start + ". All that is written is shown"
    }

    private var cause: String {
        switch sources.absence {
        case .notRead: "only the status was read"
        case .forbidden(let resource):
            "you may not read it; that needs a role with the verb get for \(resource) in its namespace"
        case .failed(let reason): "it cannot be read (\(reason))"
        case .changed: "it has changed since the plan"
        case .admitted: "the change was admitted, and the earlier values are gone"
        }
    }
}
