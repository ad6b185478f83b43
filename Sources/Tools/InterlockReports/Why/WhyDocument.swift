import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import KubeRuntime
import Summaries

/// `why -o json`.
package enum WhyDocument {
    package static func json(for object: GuardedObject, broughtBy task: GuardedObject?, reader: ReportReader? = nil)
        -> JSONValue
    {
        var document: JSONObject = [
            "kind": .string(object.kind.kind), "namespace": .string(object.metadata.namespace),
            "name": .string(object.metadata.name), "state": .string(object.state),
        ]
        document["message"] = object.message?.json
        document["requester"] = object.requester?.json
        document["agent"] = object.agent?.json
        object.addPurpose(to: &document)
        if !object.context.isEmpty { document["context"] = object.context.json }
        document["summary"] = object.summary?.json
        document["attention"] = object.attention?.rawValue.json
        document["plan"] = object.plan?.json
        document["verdict"] = object.verdict?.json
        document["approvals"] = object.approvals?.json
        document["admittedBy"] = object.admittedBy?.json
        if !object.steps.isEmpty { document["steps"] = object.steps.json }
        if !object.checks.isEmpty { document["checks"] = object.checks.json }
        document["grant"] = object.grant?.document(at: .systemNow())
        document["rollback"] = object.rollback?.json
        document["sandbox"] = object.sandbox?.json
        document["problem"] = object.problem?.json
        let leaving: [LeavingNode] = object.drains.map { $0.node }
        if !leaving.isEmpty { document["leaving"] = leaving.json }
        document["rollout"] = object.rollout?.json
        if !object.breakGlass.isEmpty { document["breakGlass"] = object.breakGlass.json }
        document["since"] = object.since?.json
        document["deadline"] = object.deadline?.json
        if object.isWaiting {
            document["you"] = reader?.approval.json
            document["needs"] = object.approvals?.shortNeeds?.json
        }
        if let task { document["task"] = json(for: task, broughtBy: nil) }
        return .object(document)
    }
}
