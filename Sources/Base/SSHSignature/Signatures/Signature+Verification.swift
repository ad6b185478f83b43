import Cryptography

extension Signature {
    /// Verifies that the signature's key signed exactly `message`, for exactly `namespace`.
    ///
    /// `AllowedSigners` decides whose key that is. A security key's signature is also valid if no person touched the
    /// key: check the proof if that matters.
    public func verify(_ message: [UInt8], namespace: String) throws(SSHSignatureError) -> Proof {
        guard self.namespace.utf8.elementsEqual(namespace.utf8) else {
            throw SSHSignatureError(
                """
                the signature was made for the namespace "\(self.namespace)" instead of "\(namespace)"; sign with \
                ssh-keygen -Y sign -n \(namespace)
                """
            )
        }
        var signed = WireWriter()
        signed.append("SSHSIG".utf8)
        signed.string(namespace.utf8)
        signed.string([])
        signed.string(hash.rawValue.utf8)
        switch hash {
        case .sha256: signed.string(Digest.sha256(message))
        case .sha512: signed.string(Digest.sha512(message))
        }
        guard Self.isValid(body, signed.bytes, key: key) else {
            throw SSHSignatureError("the signature was not made by \(key) for this text")
        }
        guard case .hardware(_, let authenticator) = body else { return Proof(key: key) }
        return Proof(
            key: key, userPresence: authenticator.userPresence, userVerification: authenticator.userVerification,
            counter: authenticator.counter)
    }

    private static func isValid(_ body: Body, _ signed: [UInt8], key: PublicKey) -> Bool {
        switch (body, key.material) {
        case (.hardware(let inner, let authenticator), _):
            var message = WireWriter()
            message.append(Digest.sha256(key.application.utf8))
            message.append([authenticator.flags])
            message.uint32(authenticator.counter)
            message.append(Digest.sha256(signed))
            return isValid(inner, message.bytes, key: key)
        case (.ed25519(let signature), .ed25519(let point)):
            return (try? VerificationKey(ed25519: point))?.isValid(signature, for: signed) == true
        case (.ecdsa(let signature), .ecdsa(let curve, let point)):
            return (try? VerificationKey(curve, point: point))?.isValid(signature, for: signed) == true
        case (.rsa(let signature, let hash), .rsa(let exponent, let modulus)):
            return (try? VerificationKey(rsaModulus: modulus, exponent: exponent))?
                .isValid(signature, for: signed, hash: hash == .sha256 ? .sha256 : .sha512) == true
        case (.ed25519, _), (.ecdsa, _), (.rsa, _):
            return false
        }
    }
}
