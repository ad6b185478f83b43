import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import KubeRuntime
import Summaries

/// What `submit` and `wait` print about a request.
package struct RequestReport {
    private let object: GuardedObject
    private let state: RequestState

    package init(_ object: GuardedObject) { (self.object, state) = (object, RequestState(object)) }

    /// Nil for success.
    package var status: CommandStatus? {
        switch state {
        case .admitted, .succeeded: nil
        case .approvalNeeded: .approvalNeeded
        case .denied, .outdated: .denied
        case .undecided, .failed: .error
        }
    }

    /// The changes and their cost; empty without a plan.
    package var planLines: [String] {
        guard let summary = object.summary else { return [] }
        return summary.changes.map { "  \(printable($0.headline))" } + [
            "Cost: \(printable(summary.cost?.text ?? summary.costAbsence))"
        ]
    }

    /// The state, and what to do next.
    package var lines: [String] {
        let message = printable(object.message ?? "the controller has not responded yet")
        let again = Invocation.command("wait \(printable(object.shortName)) -n \(printable(object.metadata.namespace))")
        switch state {
        case .approvalNeeded:
            return [
                "\(object.title) is pending approval: \(printable(object.summary?.approvals.text ?? message))",
                "To wait for the decision, run: \(again)",
            ]
        case .undecided:
            return ["\(object.title) is not decided yet: \(message)", "To wait for the decision, run: \(again)"]
        case .denied: return ["\(object.title) is denied: \(message)"]
        case .outdated: return ["\(object.title) is \(message)"]
        case .failed: return ["\(object.title) has failed: \(message)"]
        case .succeeded: return ["\(object.title) is done: \(message)"]
        case .admitted:
            let approvers = object.summary?.approvals.approvedBy ?? []
            let by = approvers.isEmpty ? "" : ", approved by \(printable(approvers.joined(separator: " and ")))"
            let exact: [String] =
                object.task?.isAppliedByRequester == true
                ? ["Make exactly the requested writes within an hour. Each write is allowed once."] : []
            let next: [String] =
                object.grant.map { ["Work with your usual tools. The grant: \($0.summary(at: .systemNow()))."] }
                ?? exact
            return ["\(object.title) is admitted\(by)."] + next
        }
    }

    package var json: JSONValue {
        var members: JSONObject = [
            "kind": .string(object.kind.kind), "namespace": .string(object.metadata.namespace),
            "name": .string(object.metadata.name), "state": .string(state.rawValue),
        ]
        (members["message"], members["summary"]) = (object.message?.json, object.summary?.json)
        members["grant"] = object.grant?.document(at: .systemNow())
        return .object(members)
    }
}
