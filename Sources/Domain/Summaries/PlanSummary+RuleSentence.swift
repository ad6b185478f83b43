import InterlockAPI

extension PlanSummary.Rule {
    /// All of it on one line: `gpu-guard/large-changes asks for approval: large changes (the impact is High)`.
    package var sentence: String {
        let verb =
            switch decision {
            case .deny: isEnforced ? "denies" : "would deny"
            case .requireApproval: isEnforced ? "requires approval" : "would require approval"
            case .warn: "warns"
            case .allow: "allows"
            }
        return "\(name) \(verb): \(text)" + (facts.isEmpty ? "" : " (\(facts.joined(separator: "; ")))")
    }
}
