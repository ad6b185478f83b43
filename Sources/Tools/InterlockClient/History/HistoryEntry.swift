import Gate
import InterlockAPI
import KubeCore
import Summaries
import Text

/// One decision of a user that the controller counted.
package struct HistoryEntry: Sendable, Hashable {
    package enum Action: String, Sendable {
        case approved = "Approved"
        case denied = "Denied"
        case breakGlass = "BreakGlass"
        /// The later approval of a change that break-glass admitted.
        case reviewed = "Reviewed"

        init(_ answer: ApprovalAnswer) {
            switch answer {
            case .approve: self = .approved
            case .deny: self = .denied
            case .breakGlass: self = .breakGlass
            }
        }
    }

    package var action: Action
    package var at: Timestamp?
    package var by: String
    /// From the identities of a policy.
    package var person: String?
    /// Nil if the object does not record it.
    package var method: ApprovalMethod?
    package var justification: String
    package var kind: String
    package var key: ObjectKey
    /// As a user types it: `fix-latency`, `pool/h100`.
    package var name: String
    /// Of the plan that was decided.
    package var digest: String
    /// The computed change. Nil for an earlier plan, because an object keeps only its latest one.
    package var change: String?
    package var requester: String?
    /// What became of the plan: the state of the object, `Admitted` or `Superseded`.
    package var outcome: String
    /// The grant that the plan has led to, with the writes under it.
    package var grant: GrantStatus?
}

extension HistoryEntry {
    /// A record has the time of the verdict, and not that of each decision.
    static func all(of occurrence: VerdictOccurrence, in group: VerdictGroup, _ namespace: String) -> [HistoryEntry] {
        guard let name = occurrence.name, let digest = occurrence.plan else { return [] }
        return occurrence.answers.map { answer in
            HistoryEntry(
                action: Action(answer.answer), at: occurrence.at.withoutFraction, by: answer.by, person: answer.person,
                method: answer.method,
                justification: answer.justification ?? "", kind: group.kindName,
                key: ObjectKey(namespace: namespace, name: name),
                name: NamedKind(word: group.kindName)?.argument(name) ?? name,
                digest: answer.digest.map(Self.prefixed) ?? digest, change: group.summary,
                requester: group.user,
                outcome: group.hasPassed ? "Admitted" : ConditionReason.denied)
        }
    }
}

extension GuardedObject {
    /// The decisions in the status, which only the controller writes. Annotations are never read, because they also
    /// contain approvals that are forged, expired or from users who cannot approve.
    var history: [HistoryEntry] { countedAnswers.map(entry(for:)) + breakGlassEntries }

    /// Those that count for the latest plan or admitted a plan, except those that `breakGlass` records.
    private var countedAnswers: [GivenApproval] {
        let given = approvals?.given ?? []
        var seen: Set<String> = []
        // Copies of one signed statement have the same mark. The copy that was verified represents them.
        let ranked = given.filter(\.counts) + given.filter { $0.method != .unverified } + given
        return ranked.filter { answer in
            (answer.counts || isUsed(answer)) && !isInBreakGlassRecord(answer)
                && seen.insert(UsedApproval.mark(of: answer)).inserted
        }
    }

    private func isUsed(_ answer: GivenApproval) -> Bool {
        approvals?.used.contains(UsedApproval.mark(of: answer)) == true
    }

    private func isInBreakGlassRecord(_ answer: GivenApproval) -> Bool {
        breakGlass.contains { record in
            guard DigestText.begins(record.digest, with: answer.digest) else { return false }
            return switch answer.answer {
            case .breakGlass: record.by == answer.by
            case .approve: record.reviewed?.by == answer.by && record.reviewed?.at == answer.at
            case .deny: false
            }
        }
    }

    /// An answer also counts for a later plan that stays within the terms of the plan that it names.
    private func digest(decidedBy answer: GivenApproval) -> String {
        (answer.counts ? plan?.digest ?? admittedBy?.digest : nil) ?? answer.digest
    }

    private func entry(for answer: GivenApproval) -> HistoryEntry {
        var entry = entry(
            .init(answer.answer), by: answer.by, at: answer.at, of: digest(decidedBy: answer), didAdmit: isUsed(answer))
        entry.digest = HistoryEntry.prefixed(answer.digest)
        (entry.person, entry.method, entry.justification) = (answer.person, answer.method, answer.justification)
        return entry
    }

    /// A break-glass approval has one record for each policy that it overrides, but is one decision.
    private var breakGlassEntries: [HistoryEntry] {
        var entries: [HistoryEntry] = []
        func add(_ entry: HistoryEntry) { if !entries.contains(entry) { entries.append(entry) } }
        for record in breakGlass {
            var use = entry(.breakGlass, by: record.by, at: record.at, of: record.digest, didAdmit: true)
            (use.person, use.justification) = (record.person, record.justification)
            use.requester = record.requester
            add(use)
            guard let review = record.reviewed else { continue }
            (use.action, use.by, use.at, use.person) = (.reviewed, review.by, review.at, nil)
            use.justification = review.justification ?? ""
            add(use)
        }
        return entries
    }

    private func entry(
        _ action: HistoryEntry.Action, by: String, at: Timestamp?, of digest: String, didAdmit: Bool
    ) -> HistoryEntry {
        func isDecided(_ whole: String?) -> Bool { whole.map { DigestText.begins($0, with: digest) } ?? false }
        let isLatest = isDecided(plan?.digest)
        // The state of a pool or an agent is about its nodes or sessions once the edit is admitted.
        let isCurrent = isLatest && !isPlanOutdated && (task != nil || !didAdmit)
        let admittedRequester = didAdmit && isDecided(admittedBy?.digest) ? admittedBy?.requester : nil
        return HistoryEntry(
            action: action, at: at, by: by, justification: "", kind: kind.kind, key: metadata.key, name: shortName,
            digest: HistoryEntry.prefixed(digest), change: isLatest ? summary?.briefText : nil,
            requester: task != nil || isCurrent ? requester : admittedRequester,
            outcome: isCurrent ? state : didAdmit ? "Admitted" : "Superseded", grant: didAdmit ? grant : nil)
    }
}

extension HistoryEntry {
    /// An answer stores its digest without the prefix.
    fileprivate static func prefixed(_ digest: String) -> String { DigestText.prefix + DigestText.digits(of: digest) }
}
