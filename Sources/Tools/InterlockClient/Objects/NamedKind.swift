import InterlockAPI
import KubeCore

/// The kinds that users name in commands. The raw value is the word in messages.
package enum NamedKind: String, Sendable, Hashable, CaseIterable {
    case task, pool, agent, policy

    /// Those that have plans.
    package static let guarded: [NamedKind] = [.task, .pool, .agent]

    /// From our word, or from any name that kubectl takes.
    package init?(word: String) {
        guard let kind = Self.allCases.first(where: { $0.words.contains(word.lowercased()) }) else { return nil }
        self = kind
    }

    package init?(_ resource: ResourceKind) {
        guard let kind = Self.allCases.first(where: { $0.resource == resource }) else { return nil }
        self = kind
    }

    package var resource: ResourceKind { definition.kind }

    package var plural: String { self == .policy ? "policies" : rawValue + "s" }

    /// As lists print an object, and as users can type it: `fix-latency`, `pool/h100`.
    package func argument(_ name: String) -> String {
        self == .task ? name : "\(rawValue)/\(name)"
    }

    /// `task, pool or agent`.
    static func text(of kinds: [NamedKind]) -> String {
        let words = kinds.map(\.rawValue)
        return words.count < 2 ? words.joined() : words.dropLast().joined(separator: ", ") + " or " + (words.last ?? "")
    }

    var words: [String] {
        [
            rawValue, plural, resource.plural, definition.singular, resource.qualifiedPlural,
            "\(resource.plural).\(resource.version).\(resource.group)",
            // As kubectl prints it with -o name.
            "\(definition.singular).\(resource.group)",
        ] + definition.shortNames
    }

    private var definition: ResourceDefinition {
        switch self {
        case .task: AgentTask.definition
        case .pool: GPUNodePool.definition
        case .agent: AgentConfig.definition
        case .policy: GuardPolicy.definition
        }
    }
}
