import InterlockAPI
import KubeCore

/// An approver can write nothing but an annotation, so its terms stand before the justification:
/// `approve DIGEST [lease=4h] reason`, or `approve DIGEST [for=8h gpus=16 budget=300] reason`.
extension ApproverTerms {
    /// Nil if the justification begins with no terms. Terms that cannot be read give a grant that the gate denies, so that
    /// a typing error never approves a change without its end.
    package init?(justification: String) {
        guard ["[lease=", "[for="].contains(where: justification.hasPrefix) else { return nil }
        self.init()
        var values: [Substring: String] = [:]
        for word in justification.dropFirst().prefix(while: { $0 != "]" }).split(separator: " ") {
            let parts: [Substring] = word.split(separator: "=", maxSplits: 1)
            values[parts.first ?? ""] = parts.count == 2 ? String(parts[1]) : ""
        }
        if values.count == 1, let length = values["lease"].flatMap(DurationString.init(parsing:)) {
            lease = length
            return
        }
        var terms = Grant()
        let isKnown: Bool = Set(values.keys).isSubset(of: ["for", "gpus", "budget", "actions-only"])
        terms.isActionsOnly = values["actions-only"].map { _ in true }
        terms.duration = values["for"].flatMap { isKnown ? DurationString(parsing: $0) : nil } ?? .seconds(0)
        terms.gpus = values["gpus"].map { Int($0) ?? -1 } ?? 0
        terms.budget = values["budget"].flatMap(Money.init(parsing:))
        grant = terms
    }

    package var text: String {
        guard let grant else { return lease.map { "[lease=\($0)]" } ?? "" }
        if grant.isActionsOnly == true { return "[for=\(grant.duration) actions-only]" }
        return "[for=\(grant.duration) gpus=\(grant.gpus)\(grant.budget.map { " budget=\($0)" } ?? "")]"
    }

    /// The terms of the proven approvers of an object. Of several, the shortest count.
    package init?(among notes: [ApprovalAnnotation], needsProof: Bool) {
        let stated: [ApproverTerms] = notes.compactMap { note in
            let statement = ApprovalStatement(note.text)
            guard note.form == .annotation, note.authorCheck == .allowed || !needsProof, statement.answer == .approve,
                var terms = ApproverTerms(justification: statement.justification)
            else { return nil }
            terms.by = note.author ?? ""
            return terms
        }
        guard let shortest = stated.min(by: { $0.length < $1.length }) else { return nil }
        self = shortest
    }

    private var length: DurationString { lease ?? grant?.duration ?? .seconds(0) }
}

extension GrantStatus {
    /// Begins the justification of the denial with which an approver revokes it. A plain denial only refuses an extension.
    package var revocationMark: String { "[revoke=\(id)]" }

    /// - Parameter notes: those whose authors the API server has proven.
    package func revoker(among notes: [ApprovalAnnotation]) -> String? {
        notes.first { note in
            if case .unproven = note.authorCheck { return false }
            let statement = ApprovalStatement(note.text)
            return note.form == .annotation && statement.answer == .deny
                && statement.justification.hasPrefix(revocationMark)
        }?.author
    }
}

extension ApprovalAnnotation {
    package var statesTerms: Bool { ApproverTerms(justification: ApprovalStatement(text).justification) != nil }
}
