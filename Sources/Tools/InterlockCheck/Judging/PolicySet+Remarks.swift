import Gate

extension PolicySet {
    /// Findings about the policies themselves: entries that do nothing.
    var remarks: [CheckFinding] {
        policies.flatMap { policy in
            policy.ignoredEntries.map { entry in
                CheckFinding(
                    level: .warning, rule: "\(policy.name)/entries", message: "\(entry)",
                    place: SourcePlace(source: ""), subject: "GuardPolicy \(policy.name)")
            }
        }
    }
}
