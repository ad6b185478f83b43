import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import SSHSignature
import Text
import YAML

/// A signed statement, and the object that gets it as an annotation.
package struct AttachedSignature: Sendable {
    package let object: GuardedObject
    package let signed: SignedStatement
    /// The name part of the annotation's key.
    let key: String

    /// - Parameter owner: the user whose annotation key it gets. Only this user can withdraw a denial. Names that are no
    ///   valid key are hashed.
    package init(_ signed: SignedStatement, on object: GuardedObject, owner: String) {
        self.object = object
        self.signed = signed
        key = Self.key(for: owner)
    }

    package static func key(for owner: String) -> String {
        ApproverName.annotationKey(for: owner)
            ?? "other__" + DigestText.digits(of: ContentDigest.sha256(.string(owner))).prefix(16)
    }

    var annotations: JSONValue { [InterlockKey.signaturePrefix + key: .string(signed.text)] }

    var patch: JSONValue { ["metadata": ["annotations": annotations]] }

    /// For the object's manifest. A signature also counts if a GitOps tool writes it.
    package var yaml: String { patch.yaml() }

    package func json(currentDigest: String?) -> JSONValue {
        let statement = signed.statement
        return [
            "answer": statement.answer.json, "by": .string(statement.principal), "digest": .string(statement.digest),
            "key": .string(signed.signature.key.fingerprint), "expires": statement.expires.json,
            "object": [
                "kind": .string(object.kind.kind), "namespace": .string(object.metadata.namespace),
                "name": .string(object.metadata.name),
            ],
            "annotations": annotations, "isCurrent": .bool(currentDigest == statement.digest),
        ]
    }

    package func lines(currentDigest: String?) -> [String] {
        let statement = signed.statement
        let answer = statement.answer == .deny ? "denial" : "approval"
        let end = statement.answer == .deny ? "" : ", until \(statement.expires)"
        var lines = [
            """
            Signed \(answer) of plan \(DigestText.short(statement.digest)) of \(object.title) as \
            \(printable(statement.principal)), with \(signed.signature.key)\(end).
            """
        ]
        if currentDigest != statement.digest {
            lines.append("The plan has changed since: this \(answer) is for the older plan and does not count.")
        }
        return lines
    }
}

extension ClusterSession {
    /// Why the signature would not count. Nil if it counts, or if that is unknown here, as for keys in a ConfigMap.
    package func reasonNotToWrite(_ signature: AttachedSignature, _ verb: AnswerVerb) async throws -> String? {
        let object = try await withInvolvedPeople(signature.object)
        let policies = try await policies()
        guard let plan = object.pendingPlan(for: verb), verb != .deny || !object.allowsBreakGlass(policies) else {
            return nil
        }
        let annotation = ApprovalAnnotation(key: signature.key, text: signature.signed.text, form: .signature)
        guard case .no(let reason) = Gate.outlook(of: annotation, to: plan, policies: policies, now: .systemNow())
        else {
            return nil
        }
        return "the signature would not count: \(printable(reason)); nothing was written"
    }

    /// Returns the plan's digest right after the write.
    package func write(_ signature: AttachedSignature, caller: Caller) async throws -> String? {
        let (kind, key) = (signature.object.kind, signature.object.metadata.key)
        do throws(APIError) {
            let written = try await client.mergePatch(
                kind, namespace: key.namespace, name: key.name, patch: signature.patch)
            return written[path: "status", "plan", "digest"]?.stringValue
        } catch {
            throw ClientError(
                ClientError.Kind(of: error),
                APIErrorMessage.message(
                    error, action: "write a signature on \(signature.object.title)", kind: kind, key: key,
                    caller: caller, role: AnswerVerb.approve.role))
        }
    }
}
