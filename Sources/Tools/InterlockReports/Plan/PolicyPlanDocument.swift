import InterlockAPI
import JSON
import KubeCore
import Previews

/// The output of `plan` about a policy, for programs.
package enum PolicyPlanDocument {
    /// A policy that is not enforced stops nothing.
    package static func exitCode(_ preview: PolicyPreview) -> CommandStatus? {
        guard preview.enforcement == .enforce else { return nil }
        return switch preview.outcome {
        case .admitted: nil
        case .approvalNeeded: .approvalNeeded
        case .held, .denied: .denied
        }
    }

    package static func json(_ preview: PolicyPreview) -> JSONValue {
        var document: JSONObject = [
            "kind": .string(GuardPolicy.kind.kind), "name": .string(preview.name),
            "enforcement": .string(preview.enforcement.rawValue),
        ]
        document["installed"] = preview.installed.map { .string($0.rawValue) }
        document["answer"] = .string(preview.outcome.rawValue)
        document["since"] = preview.since.json
        document["matched"] = ["pools": preview.matchedPools.json, "agents": preview.matchedAgents.json]
        document["matched"]?["namespaces"] = preview.matchedNamespaces?.json
        document["judged"] = [
            "waiting": preview.judgedWaiting.json, "recent": preview.judgedRecent.json,
            "writes": preview.judgedWrites.json,
        ]
        document["missing"] = preview.missing.json
        document["blocks"] = preview.blocks.json
        document["outOfBounds"] = .array(preview.violations.map { object($0.kind, $0.key, ["rules": $0.rules.json]) })
        document["overruns"] = preview.overruns.json
        document["budgets"] = .array(preview.budgets.map(PlanDocument.entry))
        document["waiting"] = .array(preview.waiting.map(json))
        document["recent"] = .array(preview.recent.map(json))
        document["overruled"] = .array(preview.overruled.map(json))
        document["notJudged"] = .array(preview.gaps.map { object($0.kind, $0.key, ["message": .string($0.reason)]) })
        document["actions"] = .array(
            preview.actions.map { action in
                object(
                    GPUNodePool.kind.kind, action.pool,
                    [
                        "action": .string(action.kind.rawValue), "isDue": .bool(action.isDue),
                        "message": .string(action.message),
                    ])
            })
        return .object(document)
    }

    private static func json(_ change: PolicyPreview.Change) -> JSONValue {
        var fields: JSONObject = ["answer": .string(change.outcome.rawValue)]
        if !change.effect.isEmpty { fields["effect"] = .string(change.effect) }
        fields["at"] = change.at?.json
        if change.count > 1 { fields["count"] = change.count.json }
        if change.isRecorded { fields["isRecorded"] = true }
        fields["rules"] = .array(
            change.rules.map { ["rule": .string($0.rule), "message": .string($0.message)] })
        return object(change.kind, change.key, fields)
    }

    private static func object(_ kind: String, _ key: ObjectKey, _ fields: JSONObject) -> JSONValue {
        var object: JSONObject = [
            "kind": .string(kind), "namespace": .string(key.namespace), "name": .string(key.name),
        ]
        for (name, value) in fields { object[name] = value }
        return .object(object)
    }
}
