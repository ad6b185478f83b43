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
            return "\(title) has changed since this plan was made; wait for the next plan"
        }
        guard planned.operation != .delete else { return nil }
        if let missing = planned.remainder?.missing, missing > 0 {
            return """
                the status omits \(NumberText.count(missing, "field")) of \(title) that the task itself does not \
                set, because of its size limit or because they could be secret; split the task, or set these fields in it
                """
        }
        let hasOmitted = known.omitted == 0 || (known.requested != nil && planned.requestDigest != nil)
        guard known.lacksAfter || !hasOmitted else { return nil }
        let start = "some new values of \(title) are not in the status"
        if sources.task == nil, sources.after == nil { return "\(start), and \(cause)" }
        if sources.absence == .admitted { return "\(start), and they cannot be verified after admission" }
        if planned.digest == nil, sources.isCurrent {
            return "\(start), which an earlier release wrote; upgrade the controller and its CRDs"
        }
        return
            "\(start), and \(sources.task == nil ? "the object" : "the task") was edited after this plan was made; wait for the next plan"
    }

    /// Why a value before is not shown; nil if all are.
    var ofBefore: String? {
        guard known.lacksBefore || (known.omitted > 0 && planned.uid != nil) else { return nil }
        let start =
            "some \(sources.absence == .admitted ? "previous" : "current") values of \(title), because \(cause)"
        return planned.operation == .delete ? start : start + ". All new values are shown"
    }

    /// Why the values of a direct write cannot be decrypted.
    var ofSealed: String {
        sources.absence == .admitted
            ? "some new values of \(title), because the object has changed again since"
            : "some new values of \(title) can be secret, and \(cause)"
    }

    private var cause: String {
        switch sources.absence {
        case .notRead: "only the status was read"
        case .forbidden(let resource):
            "you do not have permission to read the object; you need a role that allows get on \(resource) in its namespace"
        case .failed(let reason): "the object cannot be read (\(reason))"
        case .changed: "the object has changed since the plan was made"
        case .admitted: "the change was admitted, and the previous values were not kept"
        }
    }
}
