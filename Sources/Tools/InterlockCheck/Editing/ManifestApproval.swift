import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import Summaries

/// A change in files that an approver can sign before it is merged.
package struct ManifestApproval {
    private let change: CheckedChange
    package let digest: String

    /// Nil unless the change needs approval, and one of its rules accepts signatures.
    package init?(_ change: CheckedChange) {
        let approvers = change.requirements.flatMap { [$0.from] + $0.committee.map(\.from) }
        guard let digest = change.reviewDigest,
            approvers.contains(where: { !$0.signers.isEmpty || !$0.allowedSigners.isEmpty })
        else { return nil }
        self.change = change
        self.digest = digest
    }

    package var title: String { printable(change.title) }

    package func lines(on terminal: Terminal) -> [String] {
        guard let plan = change.plan, var summary = change.summary else { return [] }
        summary.digest = digest
        return PlanReport(terminal: terminal).lines(
            of: summary, plan, differences: change.differences.map(\.difference))
    }

    /// It is valid for as long as the rules allow, because a merge can take days.
    package func statement(
        by principal: String, because justification: String, for clusters: [String] = [], now: Timestamp
    ) throws -> PlanStatement {
        let limits = change.requirements.map(\.validFor.duration)
        do throws(StatementError) {
            return try PlanStatement(
                answer: .approve, digest: digest, principal: principal, justification: justification,
                task: PlanStatement.manifest, time: now,
                expires: now + limits.reduce(PlanStatement.maximumLifetime, min), clusters: clusters)
        } catch {
            throw ClientError(.invalid, "nothing to sign: the statement \(error)")
        }
    }

    /// A kustomize patch that adds the signature.
    package func patch(with signed: SignedStatement) -> JSONValue {
        let identity: JSONValue = [
            "apiVersion": .string(GPUNodePool.kind.apiVersion), "kind": .string(change.kind),
            "metadata": ["name": .string(change.name), "namespace": .string(change.namespace)],
        ]
        return identity.applying(Self.annotation(signed.text, by: signed.statement.principal))
    }

    /// Returns the name of the changed file.
    package func add(_ signed: SignedStatement, to edits: inout ManifestEdits) throws -> String {
        try Self.add(
            signed.text, by: signed.statement.principal, to: TargetKind(group: InterlockGroup.name, name: change.kind),
            ObjectKey(namespace: change.namespace, name: change.name), in: &edits)
    }

    static func add(
        _ signature: String, by principal: String, to kind: TargetKind, _ key: ObjectKey, in edits: inout ManifestEdits
    ) throws -> String {
        try edits.change(kind, key) { $0.value.applying(annotation(signature, by: principal)) }
    }

    private static func annotation(_ signature: String, by principal: String) -> JSONValue {
        let key = InterlockKey.signaturePrefix + AttachedSignature.key(for: principal)
        return ["metadata": ["annotations": [key: .string(signature)]]]
    }
}
