import InterlockAPI

extension PolicySummary {
    /// The routine operations and the harmless values.
    var routine: [String] {
        spec.routine.map(Self.text)
            + spec.harmlessValues.map { harmless in
                "\(harmless.field.rawValue)\(harmless.name.map { " \($0)" } ?? "") set to \(Self.list(harmless.values, "or"))"
            }
    }

    private static func text(of rule: RoutineRule) -> String {
        let kinds = rule.kinds.isEmpty ? "" : " of \(list(rule.kinds.map(\.rawValue)))"
        let sources = ["the same repository"] + rule.repositories
        let bounds = [
            rule.maxPerHour.map { "at most \($0) per hour" }, rule.maxFactor.map { "by a factor of at most \($0)" },
            rule.minReplicas.map { "to at least \($0) replicas" }, rule.maxReplicas.map { "to at most \($0) replicas" },
            rule.operation == .setImage ? "from \(list(sources, "or"))" : nil,
        ]
        return ([rule.operation.rawValue + kinds] + bounds.compactMap(\.self)).joined(separator: ", ")
    }
}
