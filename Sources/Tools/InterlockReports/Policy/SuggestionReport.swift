import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Text
import YAML

/// The output of `policy suggest` for one policy. Its text is YAML, with everything for people in comments.
package struct SuggestionReport {
    private static let maximumOfKind: Int = 8
    private static let codeRunning: Set<AllowedAction> = [.setImage, .reconfigure]

    private let suggestion: PolicySuggestion
    private let enforces: Bool

    package init(_ suggestion: PolicySuggestion, enforces: Bool) {
        self.suggestion = suggestion
        self.enforces = enforces
    }

    private var name: String { suggestion.policy.metadata.name }

    /// The policy with the draft, without what the API server and clients have added to it.
    private var manifest: JSONValue {
        var spec: GuardPolicySpec = suggestion.spec
        if enforces { spec.enforcement = .enforce }
        let stored: ObjectMeta = suggestion.policy.metadata
        var metadata: JSONValue = ["name": .string(name)]
        let annotations = stored.annotations.filter { !$0.key.hasPrefix("kubectl.kubernetes.io/") }
        if !stored.labels.isEmpty { metadata["labels"] = stored.labels.json }
        if !annotations.isEmpty { metadata["annotations"] = annotations.json }
        // An explicit `halt: false` would end a halt that someone sets before the file is applied.
        let defaults: JSONValue = GuardPolicySpec().json
        var written: JSONObject = spec.json.objectValue ?? [:]
        written.removeAll { $0.key != "enforcement" && defaults[$0.key] == $0.value }
        return [
            "apiVersion": .string(GuardPolicy.kind.apiVersion), "kind": .string(GuardPolicy.kind.kind),
            "metadata": metadata, "spec": .object(written),
        ]
    }

    /// The entries to add, or a whole policy if the agent has none.
    ///
    /// - Parameter options: those of this run that the next command must repeat, each after a space.
    package func draftLines(options: String) -> [String] {
        guard suggestion.isInstalled else { return policyLines }
        guard !suggestion.lines.isEmpty else { return heading + remainders }
        let command: String = Invocation.command("policy suggest --policy \(name)\(options) --enforce > policy.yaml")
        return heading + ["# Add these entries to those that it has:", "allow:"] + entries + remainders
            + ["#", "# To get the whole policy with these entries, run:", Self.comment("  " + command)]
    }

    package var policyLines: [String] {
        var rest: JSONValue = manifest
        rest["spec"]?["allow"] = nil
        let existing: [String] = (suggestion.policy.spec.allow ?? []).map { "- " + Self.flow($0.json) }
        let list: [String] =
            suggestion.spec.allow.map { $0.isEmpty ? ["allow: []"] : ["allow:"] + existing + entries } ?? []
        return heading + [DocumentText.yaml(of: rest)] + list.map { "  " + $0 } + remainders
    }

    private var heading: [String] {
        let title: String =
            suggestion.isInstalled ? "GuardPolicy \(name)" : "A new GuardPolicy, because the agent has none"
        let before: String = NumberText.count(suggestion.approvalsBefore, "approval")
        let result: String =
            suggestion.lines.isEmpty
            ? "Enforced, it would have required \(before). There are no entries to suggest."
            : "Enforced, it would have required \(before) without this draft, and \(suggestion.approvalsAfter) with it."
        var lines: [String] = ["\(title): \(NumberText.count(suggestion.changes, "recorded change")).", result]
        if suggestion.stoppedChanges > suggestion.approvalsBefore {
            lines.append(
                "These approvals cover \(suggestion.stoppedChanges.groupedText) changes, because writes less than half a second apart share one."
            )
        }
        return lines.map(Self.comment)
    }

    private var entries: [String] {
        suggestion.lines.flatMap { line -> [String] in
            var note: String = "Saves \(NumberText.count(line.saved, "approval"))."
            if line.saved == 0 {
                note = "Saves no approval, because its changes shared theirs with a change that still needs one."
            }
            if line.entry.actions.isEmpty { note = "Other changes to these require approval, instead of being denied." }
            if !Self.codeRunning.isDisjoint(with: line.entry.actions) {
                note += " The agent can then run its own code with whatever these workloads can reach."
            }
            return [Self.comment(note), "- " + Self.flow(line.entry.json)]
        }
    }

    private var remainders: [String] {
        PolicySuggestion.Concern.Kind.allCases.flatMap { kind -> [String] in
            let all: [PolicySuggestion.Remainder] = suggestion.remainders.filter { $0.concern.kind == kind }
            guard !all.isEmpty else { return [] }
            let shown: [String] = all.prefix(Self.maximumOfKind).flatMap { rest in
                ["  \(rest.count) × \(rest.summary) (in \(rest.namespace))"]
                    + (rest.summary.contains(rest.concern.text) ? [] : ["      \(rest.concern.text)"])
            }
            let more: Int = all.count - Self.maximumOfKind
            return ["#"]
                + ([Self.title(of: kind)] + shown + (more > 0 ? ["  and \(more) more, which -o json lists"] : []))
                .map(Self.comment)
        }
    }

    private static func title(of kind: PolicySuggestion.Concern.Kind) -> String {
        switch kind {
        case .dataLost: "For a person to decide, because data or an object is lost:"
        case .accessGained: "For a person to decide, because the agent gains access:"
        case .workLost: "For a person to decide, because work or a service is interrupted:"
        case .unknown: "For a person to decide, because the effect is unknown:"
        case .rejected: "Not suggested, because an approver denied it:"
        case .large: "For a person to decide, because of the size or cost (a grant may fit):"
        case .other: "Still requires approval:"
        case .denied: "Would be denied with today's policies and usage, even if it passed at the time:"
        case .notEvaluated: "Not evaluated:"
        }
    }

    /// Agents choose parts of these texts, and a line break in one would add a line to the policy.
    package static func comment(_ text: String) -> String { "# " + printable(text) }

    /// On one line, as the manual writes entries.
    private static func flow(_ value: JSONValue) -> String {
        switch value {
        case .object(let members): "{" + members.map { "\($0.key): \(flow($0.value))" }.joined(separator: ", ") + "}"
        case .array(let elements): "[" + elements.map(flow).joined(separator: ", ") + "]"
        case .string(let text) where text.wholeMatch(of: /[A-Za-z0-9.]+/) != nil: DocumentText.yaml(of: value)
        default: value.text()
        }
    }

    package var json: JSONValue {
        let lines: [JSONValue] = suggestion.lines.map { ["entry": $0.entry.json, "approvalsSaved": $0.saved.json] }
        let rest: [JSONValue] = suggestion.remainders.map {
            [
                "type": .string($0.concern.kind.rawValue), "namespace": .string($0.namespace),
                "summary": .string($0.summary), "reason": .string($0.concern.text), "count": $0.count.json,
            ]
        }
        return [
            "name": .string(name), "installed": .bool(suggestion.isInstalled), "changes": suggestion.changes.json,
            "approvalsBefore": suggestion.approvalsBefore.json, "approvalsAfter": suggestion.approvalsAfter.json,
            "allow": .array(lines), "notSuggested": .array(rest), "policy": manifest,
        ]
    }
}
