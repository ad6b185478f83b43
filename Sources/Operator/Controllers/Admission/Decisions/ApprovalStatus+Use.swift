import Gate
import InterlockAPI

extension ApprovalStatus {
    /// Marks every approval that counts as used, so that it cannot admit another change.
    func markingUsed() -> ApprovalStatus {
        var next = self
        for (index, approval) in given.enumerated() where approval.counts && approval.answer != .deny {
            next.given[index].isUsed = true
            let mark = UsedApproval.mark(of: approval)
            if !next.used.contains(mark) { next.used.append(mark) }
        }
        return next
    }
}
