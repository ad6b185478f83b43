import InterlockAPI
import KubeCore
import SSHSignature

/// Who may sign: the signers that a policy lists, and those in `allowed_signers` files.
struct SignerTrust {
    var signers: [Signer]
    var allowedSigners: [AllowedSigners]
    var now: Timestamp

    /// Why a key may not sign a statement; nil if it may.
    func reasonNotAccepted(_ key: PublicKey, statement: PlanStatement) -> String? {
        let own = signers.filter { $0.principal.utf8.elementsEqual(statement.principal.utf8) }
        var problems: [String] = []
        for signer in own {
            do throws(SSHSignatureError) {
                if try PublicKey(openSSH: signer.publicKey) == key { return nil }
            } catch {
                problems.append("the policy's key for \(signer.principal) cannot be used: \(error)")
            }
        }
        var reasons: [AllowedSigners.Refusal] = []
        for list in allowedSigners {
            guard let reason = reason(of: list, key, statement) else { return nil }
            reasons.append(reason)
        }
        // A reason about the key itself is more useful than that the key is missing.
        return problems.first ?? reasons.first(where: \.isListed)?.description
            ?? "the key \(key.fingerprint) is not an allowed signing key for \(statement.principal)"
    }

    /// An approval needs a key that is valid now and was valid when it was made. A denial needs only one of the two.
    private func reason(of list: AllowedSigners, _ key: PublicKey, _ statement: PlanStatement) -> AllowedSigners
        .Refusal?
    {
        let answers = [now, statement.time].map { time in
            list.accepts(
                key, as: statement.principal, namespace: SignedStatement.namespace,
                at: time.microseconds.floorDivided(by: 1_000_000))
        }
        if statement.answer == .deny, answers.contains(nil) { return nil }
        return answers.compactMap(\.self).first
    }
}
