import Gate
import InterlockAPI
import KubeCore
import Planning

/// Pending edits by a GitOps sync account, which carry no author annotations.
///
/// When an installation has sync accounts, the admission policy `interlock-changes` rejects any other user's spec
/// change that does not name its author. The only other anonymous changes are the controller's writes for tasks and the
/// start of a deletion, and both can be recognized from the metadata.
struct SyncedEdit: Sendable, Hashable {
    /// The annotation that names the sync account; the first account may omit it. The API server validates it.
    static let accountKey: String = "interlock.dev/synced-by"

    let account: String
    /// The annotations that the edits would have with mutating admission.
    let annotations: [String: String]

    /// Nil if every pending edit names its author, or if an anonymous edit might not be from a sync account.
    ///
    /// - Parameter settledPlan: see `ApprovalProof`.
    init?(of metadata: ObjectMeta, accounts: [String], admittedGeneration: Int, settledPlan: String?) {
        var annotations = metadata.annotations
        let stamped = annotations[InterlockKey.changedGeneration].flatMap { Int($0) } ?? 0
        guard let account = annotations[Self.accountKey] ?? accounts.first, accounts.contains(account),
            !metadata.isBeingDeleted, metadata.generation > admittedGeneration, stamped <= metadata.generation,
            [nil, settledPlan].contains(annotations[InterlockKey.plan])
        else { return nil }
        var others = annotations[InterlockKey.alsoChangedBy].map(StampedGroups.groups) ?? []
        if stamped == metadata.generation {
            guard others.contains("*") else { return nil }
        } else {
            // Keep the earlier editors: a sync must not hide users whose edits are still pending.
            let last = annotations[InterlockKey.changedBy].map { [$0] } ?? []
            others = stamped > admittedGeneration ? others + last : []
            let namespace = account.split(separator: ":").dropFirst(2).first ?? ""
            annotations[InterlockKey.changedBy] = account
            annotations[InterlockKey.changedByGroups] =
                "system:serviceaccounts\nsystem:serviceaccounts:\(namespace)\nsystem:authenticated"
            annotations[InterlockKey.changedGeneration] = String(metadata.generation)
        }
        others = others.flatMap { $0 == "*" ? accounts : [$0] }.filter { $0 != annotations[InterlockKey.changedBy] }
        annotations[InterlockKey.alsoChangedBy] = others.isEmpty ? nil : others.joined(separator: "\n")
        (self.account, self.annotations) = (account, annotations)
    }
}

extension GuardedResource {
    /// The last admission. It includes the current generation if that has restored the admitted spec.
    var lastAdmission: AdmittedBy? {
        var admission = status.admittedBy
        if status.admittedBase == spec { admission?.generation = metadata.generation }
        return admission
    }
}
