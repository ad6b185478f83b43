import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore

/// The audit events ("acts") that can be derived from one version of an object.
///
/// Each event has an ID that is computed from the object, so comparing two versions, or reading one after a crash,
/// yields the same events. See `docs/contributing/decisions/0034`.
struct ObjectActs {
    let object: JournalObject
    let now: Timestamp
    private(set) var entries: [JournalEntry] = []

    init(_ kind: ResourceKind, _ metadata: ObjectMeta, now: Timestamp) {
        object = JournalObject(
            kind: kind.kind, namespace: metadata.namespace, name: metadata.name, uid: metadata.uid)
        self.now = now
    }

    /// The ID of an act. Letters, digits and punctuation that JSON does not escape.
    func id(_ act: String, _ key: String, occurrence: [String?]? = nil) -> String {
        let id = "\(object.uid)/\(act)/\(key)"
        guard let occurrence else { return id }
        let digest = ContentDigest.sha256(.array(occurrence.map { $0.map(JSONValue.string) ?? .null }))
        // Users control some of the input, so the digest must be long enough that they cannot find a collision.
        return "\(id)\(JournalEntry.occurrenceSeparator)\(digest.suffix(32))"
    }

    /// - Parameters:
    ///   - key: tells this act from others of the same name on the same object.
    ///   - occurrence: for an act that can happen again with the same key: all that tells one time from another.
    mutating func add(
        _ act: String, key: String, occurrence: [String?]? = nil, at: Timestamp? = nil, by: String? = nil,
        message: String, policies: [String] = [], digest: String? = nil, details: JSONObject = [:]
    ) {
        entries.append(
            JournalEntry(
                act: act, at: at ?? now, id: id(act, key, occurrence: occurrence), object: object, by: by,
                message: message, policies: policies, digest: digest, details: details))
    }

    /// Adds the events of a plan, which are the same for tasks and direct edits.
    ///
    /// - Parameter request: distinguishes a request from an earlier one with the same plan, if the plan's history does
    ///   not.
    mutating func addPlan(
        _ plan: PlanStatus?, verdict: VerdictStatus?, approvals: ApprovalStatus?, request: String?
    ) {
        let occurrence = [request, plan?.previous.first?.digest, plan?.previous.first?.at?.microTime]
        if let plan, !plan.digest.isEmpty {
            add(
                ActName.planned, key: plan.digest, occurrence: occurrence, message: PlanName.summary(of: plan),
                digest: plan.digest,
                details: ["plan": JournalContent.json(of: plan)])
        }
        if let verdict {
            let rules = verdict.rules.filter { $0.decision != .allow }
            let message = rules.map { "\($0.name): \($0.message)" }.joined(separator: "; ")
            add(
                "Decided", key: "\(plan?.digest ?? "")/\(ContentDigest.sha256(verdict.identity).suffix(16))",
                occurrence: occurrence, message: verdict.decision.rawValue + (message.isEmpty ? "" : ": \(message)"),
                policies: Array(Set(verdict.rules.map(\.policy))).sorted(), digest: plan?.digest,
                details: ["verdict": verdict.json])
        }
        for answer in approvals?.given ?? [] { add(JournalContent.withoutValues(answer)) }
    }

    private mutating func add(_ answer: GivenApproval) {
        let act =
            switch answer.answer {
            case .approve: ActName.approved
            case .deny: "Denied"
            case .breakGlass: "BreakGlass"
            }
        let effect = answer.counts ? "" : " (does not count: \(answer.reason))"
        // The source identifies only the text, which another user, or the same user later, can also write.
        let occurrence = [answer.by, answer.digest, answer.at?.microTime, answer.method.rawValue, answer.key]
        add(
            act, key: "\(answer.source)/\(answer.counts)", occurrence: occurrence, at: answer.counts ? answer.at : nil,
            by: answer.by, message: answer.justification + effect, digest: answer.digest,
            details: ["answer": answer.json])
    }

    mutating func addEmergencies(_ records: [BreakGlassRecord]) {
        for record in records {
            guard let review = record.reviewed else { continue }
            add(
                "Reviewed", key: record.digest,
                occurrence: [record.policy, record.by, record.at?.microTime, review.by],
                at: review.at, by: review.by, message: "reviewed the break-glass of \(record.by)",
                policies: [record.policy],
                digest: record.digest)
        }
    }
}
