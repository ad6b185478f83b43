import Gate
import InterlockAPI

extension PlanSummary.Approvals {
    init(_ source: PlanSummary.Source) {
        self.init()
        guard let status = source.approvals else { return }
        approvedBy = status.people(who: .approve)
        have = max(approvedBy.count, status.needed.map(\.have).max() ?? 0)
        quorum = have
        let approved = approvedBy.isEmpty ? [] : ["approved by \(approvedBy.inWords)"]
        if source.wasAdmitted {
            let emergency = status.people(who: .breakGlass)
            let glass = emergency.isEmpty ? [] : ["admitted in an emergency by \(emergency.inWords)"]
            text = (glass + approved).joined(separator: "; ")
            return
        }
        let deniers = status.people(who: .deny)
        guard deniers.isEmpty, source.verdict?.decision != .deny, !source.hasEnded else {
            text = deniers.isEmpty ? "" : "denied by \(deniers.inWords)"
            return
        }
        needs = status.needed
        let missing = Self.missing(of: needs)
        guard !missing.isEmpty else {
            text = approved.joined()
            return
        }
        let open = missing.reduce(0) { $0 + $1.count }
        quorum = min(have, Self.most) + open
        obstacle = needs.lazy.compactMap(\.obstacle).first
        if have == 0, missing.count == 1, obstacle == nil {
            text = "0 of \(quorum) from \(missing[0].from)"
            return
        }
        let parts = missing.map { "\($0.count)\(have > 0 && missing.count == 1 ? " more" : "") from \($0.from)" }
        let given = approvedBy.isEmpty ? "" : "\(approvedBy.inWords) approved; "
        let rest =
            obstacle.map { "approval is blocked: \($0)" }
            ?? "\(parts.inWords) \(open == 1 ? "is" : "are") still required"
        text = "\(have) of \(quorum): \(given)\(rest)"
    }

    /// Far above what a policy can ask for. It keeps the sums in range.
    private static let most: Int = 1 << 20

    /// For each set of approvers. One person counts for several rules, but for only one seat of a rule.
    private static func missing(of needs: [ApprovalNeed]) -> [(from: String, count: Int)] {
        func open(_ need: ApprovalNeed) -> Int { max(0, min(max(1, need.quorum), most) - max(0, need.have)) }
        var missing: [(need: ApprovalNeed, count: Int)] = []
        for need in needs where open(need) > 0 {
            let count = needs.filter { $0.rule == need.rule && $0.from == need.from }.reduce(0) { $0 + open($1) }
            if let index = missing.firstIndex(where: { $0.need.from == need.from }) {
                missing[index].count = max(missing[index].count, count)
            } else {
                missing.append((need, count))
            }
        }
        return missing.map { ($0.need.approvers, $0.count) }
    }
}

extension ApprovalStatus {
    /// Those whose answer counts, each once.
    fileprivate func people(who answer: ApprovalAnswer) -> [String] {
        var seen: Set<String> = []
        return given.filter { $0.counts && $0.answer == answer && seen.insert($0.person ?? $0.by).inserted }.map(\.by)
    }
}
