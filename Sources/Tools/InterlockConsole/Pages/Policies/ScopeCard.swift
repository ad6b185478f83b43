import HTML
import InterlockAPI
import KubeCore
import Text

/// The changes that a policy matches.
struct ScopeCard {
    let policy: GuardPolicy

    var html: HTML {
        let match: PolicyMatch = policy.spec.match
        func values(_ names: [String]) -> HTML? { names.isEmpty ? nil : ConsoleParts.values(names) }
        let labels: HTML? = values(Self.requirements(of: match.namespaceSelector))
        let all: HTML = "All"
        let conditions: [HTML] = policy.spec.matchConditions.map {
            HTML("div", [:], "\($0.name): ", HTML("code", [:], HTML($0.expression)))
        }
        let facts: HTML = ConsoleParts.facts([
            ("Namespaces", values(match.namespaces) ?? (labels == nil ? all : nil)), ("Namespace labels", labels),
            ("Kinds", values(match.kinds.map(\.rawValue)) ?? all),
            ("Object labels", values(Self.requirements(of: match.objectSelector))),
            ("Operations", values(match.operations.map(\.rawValue))),
            ("Agents", match.agents.map { values($0.names) ?? "Any agent" }),
            ("Risk classes", values(match.agents?.riskClasses.map(\.rawValue) ?? [])),
            ("Requesters", values(match.users.map { "user \($0)" } + match.groups.map { "group \($0)" })),
            ("Conditions", conditions.isEmpty ? nil : HTML(conditions)),
        ])
        return ConsoleParts.card("Scope", id: "scope", aside: HTML(counts), [facts])
    }

    private var counts: String {
        let status: GuardPolicyStatus = policy.status
        return [
            (status.matchedNamespaces, "namespace"), (status.matchedPools, "pool"), (status.matchedAgents, "agent"),
        ]
        .compactMap { count, noun in count.map { NumberText.count($0, noun) } }.joined(separator: ", ")
    }

    /// In the syntax of `kubectl --selector`.
    private static func requirements(of selector: LabelSelector?) -> [String] {
        guard let selector else { return [] }
        let expressions: [String] = selector.matchExpressions.map { expression in
            let values: String = expression.values.joined(separator: ", ")
            return switch expression.operator {
            case .isIn: "\(expression.key) in (\(values))"
            case .isNotIn: "\(expression.key) notin (\(values))"
            case .exists: expression.key
            case .doesNotExist: "!\(expression.key)"
            }
        }
        return selector.matchLabels.map { "\($0.key)=\($0.value)" }.sorted() + expressions
    }
}
