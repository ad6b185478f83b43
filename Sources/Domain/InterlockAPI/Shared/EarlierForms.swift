// Earlier releases stored some facts only as a name or as the beginning of a message. Decoding derives the fields from
// these texts here, and nothing else reads them.

extension RuleVerdict {
    mutating func deriveKind() {
        if policy == RuleName.task, Self.rulesOfTasks.contains(rule) {
            kind = .request
        } else if policy == RuleName.baseline, let builtIn = Self.baselineKinds[rule] {
            kind = builtIn
        } else if decision == .requireApproval {
            kind = .expression
        } else {
            kind = Self.policyKinds[rule] ?? (Self.bounds.contains(rule) ? .bound : .expression)
        }
    }

    private static let rulesOfTasks: Set = ["agent", "changes", "target", "maxHourlyIncrease", "maxTotal"]

    private static let baselineKinds: [String: RuleKind] = [
        "available": .request, "agent": .request, "content": .request, "price": .price, "kind": .closedTarget,
        "high-impact": .highImpact,
    ]

    private static let policyKinds: [String: RuleKind] = [
        "halt": .halt, "freeze": .freeze, "valid": .invalidPolicy,
        "budget.maxPerTask": .hourlyBudget, "budget.maxHourly": .hourlyBudget,
        "budget.maxDaily": .periodBudget, "budget.maxMonthly": .periodBudget,
        "maxGPUs": .gpuTotal, "maxGPUsPerNamespace": .gpuTotal, "maxGPUsPerAgent": .gpuTotal,
        "maxNodesPerPool": .poolSize, "maxScaleStep": .poolSize, "maxScaleFactor": .poolSize,
        "maxChangesPerTask": .changeCount, "warmPools": .warmPool,
    ]

    private static let bounds = Set(PolicyBounds.fields.map(\.name))
}

extension AgentTaskStatus {
    mutating func deriveHold() {
        if let message, message.hasPrefix("held: ") || message.hasPrefix("held until ") { held = true }
    }
}

extension ApprovalNeed {
    /// From `group platform-approvers or user alice`.
    var namesOfEarlierRelease: [String] {
        from.split(separator: " or ").map { part in
            let noun: String? = ["group ", "user ", "signer "].first(where: part.hasPrefix)
            return String(part.dropFirst(noun?.count ?? 0))
        }
    }
}

extension PlannedChange {
    /// For a plan without `unknownCost`: whether the GPUs of the workload are unknown.
    package var hasUnknownGPUsInEarlierRelease: Bool { effect?.contains("unknown number") == true }
}
