import InterlockAPI
import KubeCore
import SSHSignature

extension SignedStatement {
    /// How far the author's clock may be ahead of this one.
    public static let maximumClockSkew = Duration.seconds(300)

    /// Verifies a statement: that it is about this plan of this object, and that its author may sign now.
    ///
    /// A denial does not expire and cannot be too early. Its key must have been valid when the statement was made.
    ///
    /// - Parameters:
    ///   - text: the value of an annotation. Any user may have written it.
    ///   - digest: the whole digest of the plan.
    ///   - uid: `metadata.uid` of the object, from the API server.
    ///   - signers: those that a policy lists. They can sign at any time.
    ///   - allowedSigners: files, with their patterns, namespaces and times.
    public static func verify(
        _ text: String, about digest: String, task uid: String, signers: [Signer], allowedSigners: [AllowedSigners],
        now: Timestamp
    ) -> Result<VerifiedStatement, StatementError> {
        do throws(StatementError) {
            let signed = try SignedStatement(text)
            let statement = signed.statement
            guard statement.task.utf8.elementsEqual(uid.utf8) else {
                throw StatementError(
                    .object,
                    "is for a different object (UID \(statement.task)); a signature is valid for one object only",
                    statement: statement)
            }
            let trust = SignerTrust(signers: signers, allowedSigners: allowedSigners, now: now)
            if let reason = trust.reasonNotAccepted(signed.signature.key, statement: statement) {
                throw StatementError(.signer, "does not count: \(reason)", statement: statement)
            }
            let proof = try signed.proof()
            try checkTime(of: statement, now: now)
            guard statement.digest.utf8.elementsEqual(digest.utf8) else {
                throw StatementError(.plan, "is for an older plan", statement: statement)
            }
            return .success(VerifiedStatement(statement: statement, proof: proof))
        } catch {
            return .failure(error)
        }
    }

    private static func checkTime(of statement: PlanStatement, now: Timestamp) throws(StatementError) {
        guard statement.answer == .approve else { return }
        guard statement.time <= now + maximumClockSkew else {
            throw StatementError(
                .time, "was created at \(statement.time), which is in the future; correct the clock and sign again",
                statement: statement)
        }
        guard now < statement.expires else {
            throw StatementError(
                .time, "expired at \(statement.expires); sign a new statement", statement: statement)
        }
    }
}
