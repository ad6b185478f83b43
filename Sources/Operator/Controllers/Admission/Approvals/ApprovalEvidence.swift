import Gate
import InterlockAPI
import KubeCore
import Providers

/// The approvals and denials on one object, and who wrote them.
struct ApprovalEvidence: Sendable {
    /// The maximum number of approvers of one object whose permissions are checked with the API server.
    static let maximumAsked = 64

    var provenance: Provenance
    var notes: [ApprovalAnnotation]
    /// When to ask again, if the API server gave no answer for an approver.
    var retryAfter: Duration?
}

extension ApprovalVerifier {
    /// Finds out who requested an object's change.
    func provenance<Resource: CustomResource>(
        of resource: Resource, _ subject: Provenance.Subject, _ earlier: ApprovalStatus?
    ) -> Provenance {
        Provenance(
            trust(), of: resource.metadata, earlier: earlier, subject: subject,
            admitted: subject == .editor ? (resource as? any GuardedResource)?.lastAdmission : nil)
    }

    /// Reads all approvals and denials on an object, and asks the API server about their authors.
    func evidence<Resource: CustomResource>(
        on resource: Resource, _ subject: Provenance.Subject, _ earlier: ApprovalStatus?
    ) async -> ApprovalEvidence {
        let provenance = provenance(of: resource, subject, earlier)
        var evidence = ApprovalEvidence(
            provenance: provenance, notes: provenance.notes(in: resource.metadata.annotations))
        guard provenance.trust == .apiServer else { return evidence }
        let used = Set(earlier?.used ?? [])
        let asked = evidence.notes.indices.filter { index in
            let annotation = evidence.notes[index]
            // The admission policies already checked who may deny, when the denial was written.
            guard annotation.form == .annotation, annotation.author != nil, annotation.answer != .deny,
                case .unknown = annotation.authorCheck
            else { return false }
            return !used.contains(UsedApproval.mark(of: annotation))
        }
        for index in asked.dropFirst(ApprovalEvidence.maximumAsked) {
            evidence.notes[index].authorCheck = .unknown(
                "only \(ApprovalEvidence.maximumAsked) approvers can be checked for one object; remove some approvals"
            )
        }
        await withTaskGroup(of: (Int, AccessReviewer.Answer).self) { group in
            for index in asked.prefix(ApprovalEvidence.maximumAsked) {
                let question = Self.question(evidence.notes[index], kind: Resource.kind, key: resource.key)
                group.addTask { (index, await self.ask(question)) }
            }
            for await (index, answer) in group {
                evidence.notes[index].authorCheck = answer.authorCheck
                if let retry = answer.retryAfter {
                    evidence.retryAfter = min(retry, evidence.retryAfter ?? retry)
                }
            }
        }
        return evidence
    }

    private static func question(
        _ annotation: ApprovalAnnotation, kind: ResourceKind, key: ObjectKey
    ) -> AccessReviewer.Question {
        AccessReviewer.Question(
            user: annotation.author ?? "", groups: annotation.groups ?? [],
            verb: annotation.answer == .breakGlass ? "breakglass" : "approve", kind: kind, key: key)
    }

    private func ask(_ question: AccessReviewer.Question) async -> AccessReviewer.Answer {
        await reviewer.answer(question) { [context] review in
            try await context.client.review(review)
        }
    }

    /// Confirms with the API server that the admission policies behind `provenance` are still in force, and throws if
    /// they are not. The caches may not show a policy's deletion yet.
    ///
    /// After a successful call, any approval that was read before it, and written after these policy versions came into
    /// force, is known to have been written under them.
    func confirm(_ provenance: Provenance) async throws {
        if let versions = provenance.versions { try await confirm(versions) }
    }

    func confirm(_ versions: PolicyVersions) async throws { try await versions.confirm(at: context.client) }
}

extension ApprovalVerifier {
    /// An approver revokes a grant with a denial, and whoever may edit its task suspends that.
    func revocation(of task: AgentTask) -> (isRevoked: Bool, by: String?) {
        let provenance: Provenance = provenance(of: task, .creator, task.status.approvals)
        let setAside: [String] = provenance.proof?.setAside ?? []
        let approver: String? = task.status.grant?.revoker(
            among: provenance.notes(in: task.metadata.annotations).filter {
                !setAside.contains(UsedApproval.mark(of: $0))
            })
        let isVerified: Bool = [.apiServer, .unverified].contains(provenance.trust)
        // Stopping does not wait for unread policies. Whoever could forge the note could also suspend the task.
        let isRevoked: Bool = approver != nil && (isVerified || provenance.doubt != nil)
        return (isRevoked || task.spec.suspend || task.metadata.isBeingDeleted, isVerified ? approver : nil)
    }
}
