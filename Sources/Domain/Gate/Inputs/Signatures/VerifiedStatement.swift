import InterlockAPI
import KubeCore
import SSHSignature

/// A statement about the right plan and object, whose author is proven and may sign.
///
/// A key belongs to one person, even if an `allowed_signers` file lets it sign for a pattern of names. So two
/// statements with the same `keyFingerprint` count as one person's.
public struct VerifiedStatement: Sendable, Hashable {
    public let statement: PlanStatement
    public let proof: Proof

    public var answer: ApprovalAnswer { statement.answer }
    /// The author, by the name that the signers have for the key.
    public var principal: String { statement.principal }
    /// `SHA256:` and 43 characters.
    public var keyFingerprint: String { proof.key.fingerprint }
    public var justification: String { statement.justification }
    /// By the clock of its author: up to `SignedStatement.maximumClockSkew` later than now.
    public var time: Timestamp { statement.time }
    /// An approval expires here, even if a policy allows more time. A denial does not expire.
    public var expires: Timestamp { statement.expires }
    /// Whether a security key made it, and was touched.
    public var isSecurityKey: Bool { proof.key.isHardware && proof.userPresence }
    /// Whether that key also asked for a PIN or fingerprint.
    public var isSecurityKeyVerified: Bool { isSecurityKey && proof.userVerification }

    /// Why the author is none of these signers; nil if the author is one.
    ///
    /// A statement is verified once, with the signers of all rules, and then checked for each rule.
    public func reasonNotAccepted(
        by signers: [Signer], allowedSigners: [AllowedSigners], now: Timestamp
    ) -> String? {
        SignerTrust(signers: signers, allowedSigners: allowedSigners, now: now)
            .reasonNotAccepted(proof.key, statement: statement)
    }
}
