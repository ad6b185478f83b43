import InterlockAPI

extension ApproverSet {
    /// Display text: `group platform-approvers or user alice`.
    var title: String { listed.map { ($0.noun.isEmpty ? "" : $0.noun + " ") + $0.name }.joined(separator: " or ") }

    /// The first approvers, and the number of the others.
    var listed: [(noun: String, name: String)] {
        let all: [(noun: String, name: String)] =
            groups.map { ("group", $0.shown) } + users.map { ("user", $0.shown) }
            + signers.map(\.principal).withoutRepetition.map { ("signer", $0.shown) }
            + allowedSigners.map { ("", "signers in \($0.title)") }
        if all.isEmpty { return [("", "anybody")] }
        return all.count > 6 ? all.prefix(6) + [("", "\(all.count - 6) more")] : all
    }
}
