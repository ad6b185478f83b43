import Gate
import InterlockAPI
import JSON
import KubeCore

extension PlanSummary {
    /// Another manager of fields that the plan changes.
    package struct Owner: Sendable, Hashable {
        package var change: String
        package var planned: FieldOwner
        /// `Flux manages data.rateLimit of ConfigMap web and will restore it at its next sync`.
        package var text: String

        static func all(of plan: PlanStatus) -> [Owner] {
            plan.changes.flatMap { change in
                change.owners.map { Owner(change: change.name, planned: $0, text: text(of: $0, in: change)) }
            }
        }

        var json: JSONValue { planned.json.merging(patch: ["change": .string(change), "text": .string(text)]) }

        private static func text(of owner: FieldOwner, in change: PlannedChange) -> String {
            let object = owner.object ?? "\(change.kind.name) \(change.target)"
            let more = owner.paths.count > 1 ? " and other fields" : ""
            let subject = owner.paths.first.map { "\(PlanPath($0).text)\(more) of \(object)" } ?? object
            let pronoun = more.isEmpty ? "it" : "them"
            if let remedy = owner.remedy {
                return "\(owner.title) manages \(subject), so the new size will not persist; \(remedy)"
            }
            switch owner.restores {
            case .onSync: return "\(owner.title) manages \(subject) and will restore \(pronoun) at its next sync"
            case .onApply where owner.tool == "Helm":
                return "Helm manages \(subject) and sets \(pronoun) from the chart at every upgrade"
            case .onApply:
                return "\(owner.title) manages \(subject) and sets \(pronoun) whenever its manifest is applied"
            case .unknown: return "\(owner.title) may overwrite \(subject)"
            }
        }
    }
}

extension PlanStatus {
    /// The tool that will revert a part of the plan; nil if none is known to.
    var revertingTool: String? {
        changes.lazy.flatMap { change in
            // A direct write can be that tool's own run, such as an agent's `helm upgrade`.
            change.owners.filter { $0.restores == .onSync || $0.restores == .onApply && change.verb == nil }
        }.compactMap(\.tool).first
    }
}
