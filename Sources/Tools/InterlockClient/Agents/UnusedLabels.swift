import InterlockAPI

/// The labels of objects that serve an agent's unused models and indexes.
struct UnusedLabels {
    /// By the key of the label.
    private var values: [String: Set<String>] = [:]

    init(of agent: AgentConfig) {
        let specs = [agent.spec, agent.status.admitted].compactMap(\.self)
        let wanted: [UnusedPart.Kind: [String]] = [
            .model: specs.map(\.model), .index: specs.flatMap(\.retrieval).map(\.index),
        ]
        for (kind, key) in ServedPart.labelKeys {
            let unused = agent.status.unused.filter { $0.kind == kind }.map { Self.value($0.name) }
            // Different names can have the same label, and the status may be older than the spec.
            values[key] = Set(unused).subtracting((wanted[kind] ?? []).map(Self.value) + [""])
        }
    }

    /// Nil if no label finds only what is unused.
    func selector(for part: UnusedPart) -> String? {
        let value = Self.value(part.name)
        guard let key = ServedPart.labelKeys[part.kind], values[key]?.contains(value) == true else { return nil }
        return "\(key)=\(value)"
    }

    /// Whether an object with these labels serves nothing else.
    func areAll(in labels: [String: String]) -> Bool {
        values.allSatisfy { key, unused in labels[key].map(unused.contains) ?? true }
    }

    private static func value(_ name: String) -> String { ServedPart(.model, named: name).value }
}
