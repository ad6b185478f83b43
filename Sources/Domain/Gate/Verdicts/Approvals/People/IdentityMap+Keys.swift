import InterlockAPI
import KubeCore
import SSHSignature

extension IdentityMap {
    /// Adds the key that signed a statement, with every name that may sign with it: one key is one person.
    ///
    /// - Parameter names: all names that have to be compared.
    mutating func add(
        signerOf statement: VerifiedStatement, signers: [Signer], lists: [AllowedSigners], names: [String],
        now: Timestamp
    ) {
        let (key, fingerprint) = (statement.proof.key, statement.keyFingerprint)
        add(key: fingerprint, of: statement.principal)
        for signer in signers where Self.isKey(signer.publicKey, key) { add(key: fingerprint, of: signer.principal) }
        let seconds = now.microseconds / 1_000_000
        for name in names {
            let signs = lists.contains { list in
                list.accepts(key, as: name, namespace: SignedStatement.namespace, at: seconds) == nil
            }
            if signs { add(key: fingerprint, of: name) }
        }
    }

    private static func isKey(_ text: String, _ key: PublicKey) -> Bool {
        do throws(SSHSignatureError) {
            return try PublicKey(openSSH: text) == key
        } catch {
            return false
        }
    }
}
