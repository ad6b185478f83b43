import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Summaries

/// Why an object needs a person.
package enum Attention: String, Sendable, Hashable {
    case approval = "Approval"
    /// A rollout is paused.
    case promotion = "Promotion"
    case stalled = "Stalled"
    /// A change was admitted in an emergency.
    case review = "Review"
}

extension GuardedObject {
    /// Nil if it needs nobody.
    package var attention: Attention? {
        if isWaiting { return .approval }
        if unreviewed != nil { return .review }
        if state == TaskPhase.stalled.rawValue { return .stalled }
        return rollout?.phase == .paused ? .promotion : nil
    }

    /// What a person is asked to do; empty if nothing.
    package var attentionText: String { attentionText(with: summary) }

    /// - Parameter summary: its own, which takes long to make.
    func attentionText(with summary: PlanSummary?) -> String {
        switch attention {
        case .approval?: summary?.headline ?? ""
        case .promotion?: "Promote or roll back the new revision of agent \(metadata.name)"
        case .stalled?: "Stalled: \(summary?.headline ?? metadata.name)"
        case .review?: "Review the break-glass approval by \(unreviewed?.by ?? "")"
        case nil: ""
        }
    }

    /// As an entry of a list.
    func briefJSON(with summary: PlanSummary?) -> JSONValue {
        var document: JSONObject = [
            "kind": .string(kind.kind), "namespace": .string(metadata.namespace), "name": .string(metadata.name),
            "state": .string(state),
        ]
        document["message"] = message?.json
        document["since"] = since?.json
        document["attention"] = attention.map {
            ["reason": .string($0.rawValue), "text": .string(attentionText(with: summary))]
        }
        document["summary"] = summary?.json
        document["nodes"] = capacity?.nodes?.json
        document["hourlyCost"] = capacity?.hourlyCost?.json
        document["currency"] = capacity?.currency?.json
        document["serving"] = rollout?.serving.json
        document["grant"] = grant?.document(at: .systemNow())
        return .object(document)
    }
}
