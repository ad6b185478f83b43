import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Summaries
import Text

/// The input of approve, deny and break-glass.
package struct AnswerRequest: Sendable {
    package var verb: AnswerVerb
    package var object: GuardedReference
    package var justification: String
    /// The digest that the user named; nil for the current plan.
    package var digest: String?

    package init(verb: AnswerVerb, object: GuardedReference, justification: String, digest: String? = nil) {
        self.verb = verb
        self.object = object
        self.justification = justification
        self.digest = digest
    }
}

extension ClusterSession {
    package func draft(_ request: AnswerRequest) async throws -> AnswerDraft {
        let object = try await guarded(request.object)
        if let reason = AnswerDraft.reasonNot(to: request.verb, object) { throw ClientError(.conflict, reason) }
        let emergency = request.verb == .approve ? object.unreviewed : nil
        guard let digest = emergency?.digest ?? object.plan?.digest else {
            throw ClientError(.conflict, "\(object.title) has no plan")
        }
        if let wanted = request.digest { try DigestText.require(wanted, toName: digest, of: object) }
        guard request.justification.utf8.count <= AnswerDraft.maximumJustification else {
            throw ClientError(
                .invalid, "the message is longer than \(AnswerDraft.maximumJustification) bytes; shorten it")
        }
        let caller = try await caller()
        let permission = try await permission(
            to: request.verb.permission, object.kind, namespace: object.metadata.namespace, name: object.metadata.name)
        guard permission != .denied else {
            throw ClientError(
                .forbidden,
                APIErrorMessage.missingVerb(
                    request.verb.permission, object.kind, key: object.metadata.key, caller: caller,
                    role: request.verb.role))
        }
        let eligibility: ApproverEligibility
        if let emergency {
            eligibility = .of(caller, reviewing: emergency)
        } else {
            eligibility = .of(caller, on: object, policies: try await policies(), permission: permission)
        }
        let justification: String =
            request.verb == .approve && emergency == nil
            ? object.keepingTerms(of: caller.user, in: request.justification) : request.justification
        let text = AnswerDraft.text(request.verb, digest: digest, justification: justification)
        return AnswerDraft(
            verb: request.verb, object: object, digest: digest, caller: caller,
            eligibility: eligibility,
            annotations: AnswerKey.annotations(text, of: caller.user, existing: object.metadata.annotations))
    }

    package func write(_ draft: AnswerDraft) async throws -> GivenAnswer {
        let (kind, key) = (draft.object.kind, draft.object.metadata.key)
        let patch = draft.caller.stamps.stamped(
            patch: ["metadata": ["annotations": draft.annotations.json]],
            of: ["kind": .string(kind.kind), "metadata": draft.object.metadata.json])
        let written: JSONValue
        do throws(APIError) {
            written = try await client.mergePatch(kind, namespace: key.namespace, name: key.name, patch: patch)
        } catch {
            throw ClientError(
                ClientError.Kind(of: error),
                APIErrorMessage.message(
                    error, action: "\(draft.verb.rawValue) \(draft.object.title)", kind: kind, key: key,
                    caller: draft.caller, role: draft.verb.role))
        }
        let digest = written[path: "status", "plan", "digest"]?.stringValue
        return GivenAnswer(draft: draft, currentDigest: digest)
    }

    /// The object when the controller has read the answer; nil if it has not within the limit, or the object is gone.
    package func counted(_ given: GivenAnswer, limit: Duration) async throws -> GuardedObject? {
        try await counted(after: given.draft.object, limit: limit)
    }

    /// - Parameter before: the object as it was before the answer was written.
    package func counted(after before: GuardedObject, limit: Duration) async throws -> GuardedObject? {
        let (kind, answers, emergencies) = (before.kind, before.approvals?.given, before.breakGlass)
        let found = try await wait(
            for: kind, namespace: before.metadata.namespace, name: before.metadata.name, limit: limit
        ) { json in
            guard let object = json.flatMap({ ListedObject(PackedJSON($0), kind: kind).decoded() }) else {
                return true
            }
            return object.approvals?.given != answers || (before.wasAdmitted && before.approverTerms != nil)
                || object.breakGlass != emergencies
        }
        return try found.object.flatMap { found.isSatisfied ? try GuardedObject(json: $0, kind: kind) : nil }
    }

    /// Writes the answer without a check whether it counts.
    @discardableResult
    package func answer(
        _ verb: AnswerVerb, to reference: GuardedReference, digest: String?, justification: String
    ) async throws -> GivenAnswer {
        try await write(
            draft(AnswerRequest(verb: verb, object: reference, justification: justification, digest: digest)))
    }

    /// The valid policies of the cluster by name; nil if the caller may not read them.
    package func policies() async throws -> [String: GuardPolicySpec]? {
        let list: ObjectList
        do throws(APIError) {
            list = try await client.listAll(GuardPolicy.kind)
        } catch {
            guard error.isForbidden || error.isNotFound else { throw error }
            return nil
        }
        var policies: [String: GuardPolicySpec] = [:]
        for json in list.objects {
            guard let policy = try? GuardPolicy(json: json) else { continue }
            policies[policy.metadata.name] = policy.spec
        }
        return policies
    }
}

/// An answer after it was written.
package struct GivenAnswer: Sendable {
    package let draft: AnswerDraft
    /// The plan's digest right after the write.
    let currentDigest: String?

    /// A message if the plan changed before the write, so that the answer does not count.
    package var outdatedMessage: String? {
        guard currentDigest != draft.digest, !draft.isReview else { return nil }
        return """
            the plan of \(draft.object.title) changed before your decision was written, so the decision on \
            \(DigestText.short(draft.digest)) does not count unless the new plan stays within its terms; \
            \(Invocation.command("why \(draft.object.argument)")) \
            shows the new plan
            """
    }

    package var json: JSONValue {
        var document: JSONObject = [
            "answer": .string(draft.verb.answer), "by": .string(draft.caller.user),
            "digest": .string(draft.digest),
            "object": [
                "kind": .string(draft.object.kind.kind), "namespace": .string(draft.object.metadata.namespace),
                "name": .string(draft.object.metadata.name),
            ],
            "annotations": draft.annotations.json,
        ]
        document["summary"] = draft.summary?.json
        if draft.verb == .approve { document["you"] = draft.eligibility.json }
        return .object(document)
    }
}
