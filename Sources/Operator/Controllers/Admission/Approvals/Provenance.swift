import Gate
import InterlockAPI
import KubeCore
import Planning

/// The requester of an object's change, the authors of its approvals, and the proof that the status must store.
///
/// The API server controls who may write each annotation, but only while the admission policies are in force. An object
/// does not reliably show when an annotation was added, because users can write the timestamps in its managed fields.
/// The controller therefore stores two things in the status, which only it can write: a digest of the policies in
/// force, and the approvals that already existed when it first saw those policies. These old approvals are set aside.
/// Any other approval is newer, so its author is verified for as long as the digest is unchanged. See
/// `docs/contributing/decisions/0020`.
struct Provenance: Sendable, Hashable {
    /// Which annotations name the requester.
    enum Subject: Sendable, Hashable {
        /// The user who created the object.
        case creator
        /// The user who edited the spec last.
        case editor
    }

    struct Claim: Sendable, Hashable {
        let user: String
        let groups: [String]

        func isAgent(among agentGroups: [String]) -> Bool {
            !Set(agentGroups).isDisjoint(with: groups + [AdmissionManifests.group(ofUser: user)])
        }
    }

    /// The status can store this many old approvals. If there are more, no approval counts until some are removed.
    static let maximumSetAside = 64

    /// Applies to the annotations on this object.
    private(set) var trust: ApprovalTrust
    /// The versions of the admission policies that the proof relies on; nil without a proof.
    private(set) var versions: PolicyVersions?
    /// What the object's status must store from now on.
    private(set) var proof: ApprovalProof?
    private(set) var requester: String?
    private(set) var requesterGroups: [String]?
    /// Other users who edited the pending change. They also count as requesters.
    private(set) var coEditors: [String] = []
    /// Why the requester is unknown although the object names one.
    private(set) var unknownRequesterReason: String?
    /// The requester that the object names, verified or not. It can be false, so it may only restrict.
    private(set) var claim: Claim?
    /// Set if the requester or an approval is unverified only because the admission policies are unread.
    private(set) var doubt: String?

    init(
        _ basis: TrustBasis, of metadata: ObjectMeta, earlier: ApprovalStatus?, subject: Subject,
        admitted: AdmittedBy? = nil
    ) {
        proof = earlier?.proof
        versions = basis.policies?.versions
        trust = basis.trust
        if case .none(let reason) = trust { trust = .none(reason: "approvals do not count: \(reason)") }
        if let policies = basis.policies { setAsideOldApprovals(on: metadata, policies) }
        let synced = subject == .editor ? syncedEdit(of: metadata, after: admitted) : nil
        var metadata = metadata
        if let synced { metadata.annotations = synced.annotations }
        findRequester(subject, metadata: metadata, basis: basis)
        proof?.syncAccount = requester == nil ? nil : synced?.account
        if basis.unread != nil, case .none(let reason) = basis.trust {
            // The accounts of sync tools are a part of the admission policies, so an edit can have an unnamed requester.
            if requester == nil, claim != nil || subject == .editor {
                doubt = "waiting until Interlock can verify who requested this change: \(reason)"
            } else if !notes(in: metadata.annotations).isEmpty {
                doubt = "waiting until Interlock can verify the approvals: \(reason)"
            }
        }
    }

    /// Finds pending edits by a sync account. Also records the last admitted plan that a task wrote, so that later
    /// writes by tasks can be distinguished from those of a sync account.
    private mutating func syncedEdit(of metadata: ObjectMeta, after admitted: AdmittedBy?) -> SyncedEdit? {
        guard let accounts = versions?.syncAccounts, !accounts.isEmpty else { return nil }
        let plan = metadata.annotations[InterlockKey.plan]
        if admitted?.generation == metadata.generation || admitted?.digest == plan { proof?.settledPlan = plan }
        return SyncedEdit(
            of: metadata, accounts: accounts, admittedGeneration: admitted?.generation ?? 0,
            settledPlan: proof?.settledPlan)
    }

    /// Sets the present approvals aside if the object is read for the first time under these policies.
    private mutating func setAsideOldApprovals(on metadata: ObjectMeta, _ policies: PoliciesInForce) {
        let present = ApprovalAnnotation.notes(in: metadata.annotations).filter { $0.form == .annotation }
            .map(UsedApproval.mark)
        if proof?.policies == policies.digest {
            proof?.setAside.removeAll { !present.contains($0) }
            return
        }
        guard present.count <= Self.maximumSetAside else {
            trust = .none(
                reason: """
                    this object had more than \(Self.maximumSetAside) approvals before the admission policies were in \
                    force; remove them and approve again
                    """)
            return
        }
        var next = ApprovalProof()
        next.policies = policies.digest
        next.generation = metadata.generation
        next.setAside = Array(Set(present)).sorted()
        next.requester = proof?.requester
        next.settledPlan = proof?.settledPlan
        proof = next
    }

    private mutating func findRequester(_ subject: Subject, metadata: ObjectMeta, basis: TrustBasis) {
        let annotations = metadata.annotations
        if basis.trust == .unverified {
            requester = Self.first(annotations, subject == .creator ? Self.creator : Self.editor + Self.creator)
            requesterGroups = Self.first(
                annotations, subject == .creator ? Self.creatorGroups : Self.editorGroups + Self.creatorGroups
            ).map(StampedGroups.groups)
            return
        }
        // Pools and agents use the editor annotation, because no admission policy protects their creator annotation.
        guard let user = Self.first(annotations, subject == .creator ? Self.creator : Self.editor) else { return }
        if subject == .editor, let reason = Self.unknownEditorReason(metadata) {
            unknownRequesterReason = reason
            return
        }
        let groups = Self.first(annotations, subject == .creator ? Self.creatorGroups : Self.editorGroups)
        claim = Claim(user: user, groups: groups.map(StampedGroups.groups) ?? [])
        let others = subject == .editor ? annotations[Self.alsoChangedBy] : nil
        let digest = ApprovalProof.digest(
            user, groups: groups, others: others, generation: subject == .editor ? metadata.generation : nil)
        guard proof?.requester == digest || isProvenNow(subject, metadata: metadata, policies: basis.policies) else {
            // Without policies in force, `trust` already contains the reason.
            guard basis.policies != nil else { return }
            unknownRequesterReason = """
                the requester \(user) cannot be verified, because the admission policies were not in force when the \
                request was written; \(subject == .creator ? "create the task again" : "change the spec again")
                """
            return
        }
        if proof != nil { proof?.requester = digest }
        requester = user
        requesterGroups = groups.map(StampedGroups.groups)
        coEditors = others.map(StampedGroups.groups) ?? []
    }

    /// Why the last editor of the spec is unknown; nil if the annotations name one for this generation.
    private static func unknownEditorReason(_ metadata: ObjectMeta) -> String? {
        let annotations = metadata.annotations
        guard annotations[Self.changedGeneration] == String(metadata.generation) else {
            return """
                the last editor of the spec is unknown, because writes such as kubectl scale do not record one; edit \
                the spec itself
                """
        }
        guard let others = annotations[Self.alsoChangedBy].map(StampedGroups.groups), others.contains("*") else {
            return nil
        }
        return """
            an editor of the pending change is unknown, because writes such as kubectl scale do not record one; revert \
            that write, and edit the spec itself
            """
    }

    /// Whether the request was written under the policies that are in force now.
    private func isProvenNow(_ subject: Subject, metadata: ObjectMeta, policies: PoliciesInForce?) -> Bool {
        guard let policies, let proof, proof.policies == policies.digest else { return false }
        if let created = metadata.creationTimestamp.flatMap(Timestamp.init(parsing:)), created >= policies.since {
            return true
        }
        return subject == .editor && metadata.generation > proof.generation
    }

    /// The generation that the named editor created.
    private static let changedGeneration = "interlock.dev/changed-generation"
    /// Other editors since the last admission, one per line; * for a write that names no editor.
    private static let alsoChangedBy = "interlock.dev/also-changed-by"

    private static let creator = [InterlockKey.requestedBy]
    private static let creatorGroups = [InterlockKey.requestedByGroups]
    private static let editor = [InterlockKey.changedBy]
    private static let editorGroups = [InterlockKey.changedByGroups]

    private static func first(_ annotations: [String: String], _ keys: [String]) -> String? {
        keys.lazy.compactMap { annotations[$0] }.first { !$0.isEmpty }
    }
}

extension Provenance {
    /// For a preview: treats this user as the requester, unless a verified requester exists.
    mutating func assumeRequester(ifUnknown user: String) {
        guard requester == nil else { return }
        requester = user
        unknownRequesterReason = nil
    }

    /// For a preview: treats this user as the only requester, regardless of the object's annotations.
    mutating func assumeRequester(_ user: String, groups: [String]) {
        requester = user
        requesterGroups = groups
        coEditors = []
        unknownRequesterReason = nil
    }

    /// The approvals and denials on the object. Those that were set aside carry the reason why they do not count.
    func notes(in annotations: [String: String]) -> [ApprovalAnnotation] {
        let setAside = Set(proof?.setAside ?? [])
        return ApprovalAnnotation.notes(in: annotations).map { annotation in
            guard trust == .apiServer, annotation.form == .annotation else { return annotation }
            var annotation = annotation
            if setAside.contains(UsedApproval.mark(of: annotation)) {
                annotation.authorCheck = .unproven(Self.setAside(annotation.answer))
            }
            return annotation
        }
    }

    private static func setAside(_ answer: ApprovalAnswer) -> String {
        """
        was written before the admission policies were in force, so its author cannot be verified; \
        \(answer == .deny ? "remove it, or deny" : "approve") again with a different justification
        """
    }
}

extension Planner.Requester {
    /// The proven user. The other editors of a task are involved in it, but do not request it.
    init(_ provenance: Provenance, as agent: AgentEligibility? = nil) {
        self.init(user: provenance.requester, groups: provenance.requesterGroups, agent: agent?.known)
    }
}
