import InterlockAPI

extension ApproverSet {
    /// Display text: `group platform-approvers or user alice`.
    var title: String {
        let people = groups.map { "group \($0.shown)" } + users.map { "user \($0.shown)" }
        let keys =
            signers.map { "signer \($0.principal.shown)" }.withoutRepetition
            + allowedSigners.map { "signers in \($0.title)" }
        let all = people + keys
        let shown = all.prefix(6)
        if all.isEmpty { return "anybody" }
        let rest = all.count > shown.count ? ["\(all.count - shown.count) more"] : []
        return (shown + rest).joined(separator: " or ")
    }
}
