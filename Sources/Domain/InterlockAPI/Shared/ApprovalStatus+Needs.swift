extension ApprovalStatus {
    /// The missing approvals, short enough for a column: `2 of platform-approvers`. Nil if none is missing.
    ///
    /// It ends with `(blocked)` while an approval cannot count. The object's message contains the full text.
    public var shortNeeds: String? {
        let open = needed.filter { $0.have < max(1, $0.quorum) }
        if open.isEmpty { return nil }
        let isBlocked = open.contains { $0.obstacle != nil }
        return open.map(\.short).joined(separator: ", ") + (isBlocked ? " (blocked)" : "")
    }
}

extension ApprovalNeed {
    /// The number of missing approvals, and the approvers.
    public var short: String {
        let (open, _) = max(1, quorum).subtractingReportingOverflow(have)
        return "\(open) of \(approvers)"
    }

    /// The approvers in few words: `platform-approvers or alice`.
    package var approvers: String { Self.short(names ?? namesOfEarlierRelease) }

    private static let maximumLength = 40

    private static func short(_ names: [String]) -> String {
        guard let first = names.first else { return "nobody" }
        let all = names.joined(separator: " or ")
        if all.count <= maximumLength { return all }
        let rest = names.count > 1 ? " or \(names.count - 1) more" : ""
        let room = maximumLength - rest.count
        return (first.count <= room ? first : String(first.prefix(max(1, room - 1))) + "…") + rest
    }
}
