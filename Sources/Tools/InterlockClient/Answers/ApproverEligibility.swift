import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// Whether a user's approval or denial would count. The gate decides it, as in the controller.
package enum ApproverEligibility: Sendable, Hashable {
    /// It counts for these rules.
    case counts([String])
    case no(String)
    /// Only a signature may count: the gate cannot know the user's key before it has signed.
    case signatureNeeded(String)
    case unknown(String)

    /// - Parameters:
    ///   - policies: nil if the caller may not read them.
    ///   - permission: whether the caller has the RBAC verb approve for the object.
    static func of(
        _ caller: Caller, _ verb: AnswerVerb = .approve, on object: GuardedObject,
        policies: [String: GuardPolicySpec]?, permission: Permission
    ) -> ApproverEligibility {
        if permission == .denied { return missingVerb(caller) }
        if verb == .approve, object.openNeeds.isEmpty { return .no("no approval is missing") }
        if let given = object.answer(of: caller, policies), verb == .approve || given.answer == .deny {
            return .no(given.answer == .deny ? "you denied it" : "you already approved it")
        }
        let eligibility = outlook(verb, of: caller, on: object, policies: policies)
        if case .counts = eligibility, case .unknown(let reason) = permission { return .unknown(reason) }
        return eligibility
    }

    /// The same without the caller's earlier answers and RBAC.
    static func outlook(
        _ verb: AnswerVerb, of caller: Caller, on object: GuardedObject, policies: [String: GuardPolicySpec]?,
        now: Timestamp = .systemNow()
    ) -> ApproverEligibility {
        guard let plan = object.pendingPlan(for: verb) else { return .no("there is no plan") }
        let text = AnswerDraft.text(verb, digest: plan.plan.digest, justification: "as asked")
        let annotation = ApprovalAnnotation(
            key: ApproverName.annotationKey(for: caller.user) ?? "other__caller", text: text, author: caller.user,
            groups: caller.groups, authorCheck: .allowed)
        switch Gate.outlook(of: annotation, to: plan, policies: policies, now: now) {
        case .counts(let rules): return (verb == .approve ? repetition(by: caller, on: object) : nil) ?? .counts(rules)
        case .unknown(let reason): return .unknown(reason)
        case .no(let reason):
            let mayBeSigned = verb != .breakGlass && object.acceptsSignatures(policies, verb)
            return mayBeSigned ? .signatureNeeded("\(reason); a signature may count: use --sign-with KEY") : .no(reason)
        }
    }

    /// Nil unless the plan has an approval under another name that counts as the caller, such as an earlier session.
    private static func repetition(by caller: Caller, on object: GuardedObject) -> ApproverEligibility? {
        let earlier = object.approvals?.given.first {
            $0.counts && $0.answer == .approve && $0.by != caller.user && Gate.mayBeOnePerson($0.by, caller.user)
        }
        guard let earlier else { return nil }
        let reason = "\(printable(earlier.by)) has approved, and you count as the same person"
        // The groups of this name may open another rule or seat.
        guard object.approvals?.needed.count == 1 else { return .unknown(reason) }
        return .no("\(reason); ask an approver with a different login")
    }

    /// Whether the caller's approval would count as the review of an emergency approval.
    static func of(_ caller: Caller, reviewing record: BreakGlassRecord) -> ApproverEligibility {
        guard Gate.mayBeOnePerson(record.by, caller.user) else { return .counts(["\(record.policy), as its review"]) }
        let who = record.by == caller.user ? "you" : "you count as \(printable(record.by)), who"
        return .no("\(who) gave the break-glass approval, so another approver must review it")
    }

    static func missingVerb(_ caller: Caller) -> ApproverEligibility {
        .no("\(printable(caller.user)) lacks the RBAC verb approve, which the ClusterRole interlock-approver grants")
    }
}

extension ApproverEligibility {
    package var json: JSONValue {
        switch self {
        case .counts(let rules): ["wouldCount": true, "rules": rules.json]
        case .no(let reason): ["wouldCount": false, "reason": .string(reason)]
        case .signatureNeeded(let reason), .unknown(let reason): ["reason": .string(reason)]
        }
    }
}
