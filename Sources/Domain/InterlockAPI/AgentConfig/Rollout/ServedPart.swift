import JSON
import KubeCore

/// A model or an index, as the label of its server names it. Different names can have the same label.
package struct ServedPart: Sendable, Hashable {
    /// The kinds in which a rollback looks for servers.
    package static let serverKinds: [ResourceKind] = [
        ResourceKind(group: "apps", version: "v1", kind: "Deployment", plural: "deployments"),
        ResourceKind(group: "apps", version: "v1", kind: "StatefulSet", plural: "statefulsets"),
    ]
    package static let labelKeys: [UnusedPart.Kind: String] = [
        .model: "interlock.dev/model", .index: "interlock.dev/index",
    ]

    package let kind: UnusedPart.Kind
    /// The value of the label.
    package let value: String

    /// A label's value has at most 63 characters, and a letter or digit at both ends.
    package init(_ kind: UnusedPart.Kind, named name: String) {
        func isPlain(_ character: Character) -> Bool { character.isASCII && (character.isLetter || character.isNumber) }
        var text = name.prefix(63).map { isPlain($0) || "-_.".contains($0) ? $0 : "-" }.drop { !isPlain($0) }
        while let last = text.last, !isPlain(last) { text.removeLast() }
        self.kind = kind
        value = String(text)
    }

    /// Such as `model org-b-1`.
    package var title: String { "\(kind.rawValue.lowercased()) \(value)" }

    /// What an object with these labels serves, the model first.
    package static func served(byLabels labels: [String: String]) -> [ServedPart] {
        var parts: [ServedPart] = []
        for kind in [UnusedPart.Kind.model, .index] {
            guard let key = labelKeys[kind], let name = labels[key], !name.isEmpty else { continue }
            parts.append(ServedPart(kind, named: name))
        }
        return parts
    }

    /// What an agent with this spec needs, the model first. It reads JSON, so that an undecodable spec counts, too.
    package static func needed(bySpec spec: JSONValue) -> [ServedPart] {
        var parts: [ServedPart] = []
        if let model = spec["model"]?.stringValue { parts.append(ServedPart(.model, named: model)) }
        for entry in spec["retrieval"]?.arrayValue ?? [] {
            if let index = entry["index"]?.stringValue { parts.append(ServedPart(.index, named: index)) }
        }
        return parts
    }
}

extension AgentConfig {
    /// Why a rollback to `earlier` may leave the sessions without a server; nil if nothing suggests that.
    ///
    /// A hosted model never had a server. So a missing one counts only if `agent retire` has offered the part for
    /// deletion, or if what the rollback replaces has a server.
    ///
    /// - Parameter servers: the objects of `ServedPart.serverKinds` in the agent's namespace.
    package func retirementWarning(forRollbackTo earlier: AgentConfigSpec, servers: [JSONValue]) -> String? {
        var served: [ServedPart] = []
        for server in servers {
            guard let metadata = try? ObjectMeta(json: server["metadata"] ?? [:]), !metadata.isBeingDeleted else {
                continue
            }
            served += ServedPart.served(byLabels: metadata.labels)
        }
        let current: [ServedPart] = ServedPart.needed(bySpec: (status.admitted ?? spec).json)
        let unused: [ServedPart] = status.unused.map { ServedPart($0.kind, named: $0.name) }
        let hosted: [UnusedPart.Kind] = current.filter { served.contains($0) }.map(\.kind)
        var missing: [String] = []
        for part in ServedPart.needed(bySpec: earlier.json) where !current.contains(part) && !served.contains(part) {
            if unused.contains(part) || hosted.contains(part.kind) { missing.append(part.title) }
        }
        guard !missing.isEmpty else { return nil }
        return "no server for \(missing.joined(separator: ", ")) was found; if it was retired, deploy it again"
    }
}
