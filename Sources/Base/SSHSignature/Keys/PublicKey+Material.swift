import Cryptography

extension PublicKey.Material {
    private static let minimumModulusBits = 2_048
    /// Larger keys take long to verify, and signatures can come from anybody.
    private static let maximumModulusBits = 8_192

    static func ed25519(reader: inout WireReader) throws(SSHSignatureError) -> Self {
        let bytes = Array(try reader.string("the point", maximum: 32))
        guard bytes.count == 32 else { throw SSHSignatureError("the key has \(bytes.count) bytes instead of 32") }
        guard !Ed25519Point.isUnsafe(bytes) else {
            throw SSHSignatureError(
                "the key is a point of low order or not a point at all, so anyone could forge its signatures")
        }
        return .ed25519(bytes)
    }

    static func ecdsa(_ curve: EllipticCurve, reader: inout WireReader) throws(SSHSignatureError) -> Self {
        let name = try reader.text("the curve", maximum: 16)
        guard name.utf8.elementsEqual(curve.sshName.utf8) else {
            throw SSHSignatureError("the key is on the curve \"\(name)\", but its type requires \(curve.sshName)")
        }
        let point = Array(try reader.string("the point", maximum: 2 * curve.byteCount + 1))
        guard point.count == 2 * curve.byteCount + 1, point[0] == 4 else {
            throw SSHSignatureError("the key's point is not in the uncompressed form that SSH uses")
        }
        do throws(CryptographyError) {
            _ = try VerificationKey(curve, point: point)
        } catch {
            throw SSHSignatureError("the key's point is not on the curve \(curve.sshName)")
        }
        return .ecdsa(curve, point: point)
    }

    static func rsa(reader: inout WireReader) throws(SSHSignatureError) -> Self {
        let exponent = Array(try reader.positiveInteger("the exponent", maximum: 4))
        let modulus = Array(try reader.positiveInteger("the modulus", maximum: maximumModulusBits / 8))
        let bits = modulus.count * 8 - (modulus.first?.leadingZeroBitCount ?? 0)
        guard bits >= minimumModulusBits else {
            throw SSHSignatureError(
                """
                the RSA key has \(bits) bits, and \(minimumModulusBits) are the least; make one with ssh-keygen \
                -t ed25519
                """
            )
        }
        guard exponent.last.map({ $0 & 1 == 1 }) == true, exponent != [1], modulus.last.map({ $0 & 1 == 1 }) == true
        else {
            throw SSHSignatureError("the RSA key's numbers are not those of an RSA key")
        }
        do throws(CryptographyError) {
            _ = try VerificationKey(rsaModulus: modulus, exponent: exponent)
        } catch {
            throw SSHSignatureError("the RSA key's numbers are not those of an RSA key")
        }
        return .rsa(exponent: exponent, modulus: modulus)
    }
}
