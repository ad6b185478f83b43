import Testing

/// A text that is nearly a key.
struct RefusedKey: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let text: String
    /// Of the sentence.
    let words: String

    private init(_ description: String, _ text: String, _ words: String) {
        (testDescription, self.text, self.words) = (description, text, words)
    }

    private static let point = Wire.string([UInt8](repeating: 0x66, count: 32))
    private static let ed25519 = Wire.string("ssh-ed25519") + point
    private static let modulus = [UInt8](repeating: 0xC5, count: 256)

    private static func line(_ kind: String, _ blob: some Collection<UInt8>) -> String {
        "\(kind) \(Wire.base64(Array(blob)))"
    }

    private static func rsa(_ exponent: [UInt8], _ modulus: [UInt8]) -> String {
        line("ssh-rsa", Wire.string("ssh-rsa") + Wire.string(exponent) + Wire.string(modulus))
    }

    private static func p256(_ point: [UInt8], curve: String = "nistp256") -> String {
        line("ecdsa-sha2-nistp256", Wire.string("ecdsa-sha2-nistp256") + Wire.string(curve) + Wire.string(point))
    }

    private static func hardware(_ application: [UInt8]) -> String {
        line("sk-ssh-ed25519@openssh.com", Wire.string("sk-ssh-ed25519@openssh.com") + point + application)
    }

    static let all: [RefusedKey] = [
        RefusedKey("nothing", "", "kind and its base64"),
        RefusedKey("the kind alone", "ssh-ed25519", "kind and its base64"),
        RefusedKey("a long text", "ssh-ed25519 " + String(repeating: "A", count: 4_096), "longer than"),
        RefusedKey("two lines", line("ssh-ed25519", ed25519) + "\n" + line("ssh-ed25519", ed25519), "one line"),
        RefusedKey("an unknown kind", "ssh-ed448 AAAA", "ssh-ed448"),
        RefusedKey("a kind in upper case", line("SSH-ED25519", ed25519), "not a supported key type"),
        RefusedKey("a kind with an escape sequence", "ssh-\u{1B}[2J AAAA", "ssh-?[2J"),
        RefusedKey("base64 without padding", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AA", "base64"),
        RefusedKey("base64 with bits left over", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AB==", "base64"),
        RefusedKey("base64 for the web", "ssh-ed25519 AAAA_-__", "base64"),
        RefusedKey("another kind inside", line("ecdsa-sha2-nistp256", ed25519), "but contains a key of type"),
        RefusedKey("software as hardware", line("sk-ssh-ed25519@openssh.com", ed25519), "but contains a key of type"),
        RefusedKey("a byte behind the key", line("ssh-ed25519", ed25519 + [0]), "has 1 trailing bytes"),
        RefusedKey("a key that ends early", line("ssh-ed25519", ed25519.dropLast()), "ends within"),
        RefusedKey(
            "a length beyond all bounds", line("ssh-ed25519", Wire.string("ssh-ed25519") + [0xFF, 0xFF, 0xFF, 0xFF]),
            "4294967295"),
        RefusedKey(
            "31 bytes of Ed25519",
            line("ssh-ed25519", Wire.string("ssh-ed25519") + Wire.string([UInt8](repeating: 1, count: 31))),
            "31 bytes"),
        RefusedKey("another curve", p256([4] + [UInt8](repeating: 1, count: 64), curve: "nistp384"), "nistp384"),
        RefusedKey("a compressed point", p256([2] + [UInt8](repeating: 1, count: 32)), "uncompressed"),
        RefusedKey("a hybrid point", p256([6] + [UInt8](repeating: 1, count: 64)), "uncompressed"),
        RefusedKey("the point at infinity", p256([0]), "uncompressed"),
        RefusedKey("a point beside the curve", p256([4] + [UInt8](repeating: 1, count: 64)), "not on the curve"),
        RefusedKey("coordinates beyond the prime", p256([4] + [UInt8](repeating: 0xFF, count: 64)), "not on the curve"),
        RefusedKey("RSA with 1024 bits", rsa([1, 0, 1], [0] + [UInt8](repeating: 0xC5, count: 128)), "1024 bits"),
        RefusedKey("RSA with 2047 bits", rsa([1, 0, 1], [0x45] + [UInt8](repeating: 0xC5, count: 255)), "2047 bits"),
        RefusedKey("RSA with 8200 bits", rsa([1, 0, 1], [0] + [UInt8](repeating: 0xC5, count: 1_025)), "1026 bytes"),
        RefusedKey("RSA with a negative modulus", rsa([1, 0, 1], modulus), "negative"),
        RefusedKey("RSA with zeros in front of its modulus", rsa([1, 0, 1], [0, 0] + modulus), "has leading zeros"),
        RefusedKey("RSA with a zero in front of its exponent", rsa([0, 1, 0, 1], [0] + modulus), "has leading zeros"),
        RefusedKey("RSA with an exponent of zero", rsa([], [0] + modulus), "zero"),
        RefusedKey("RSA with an exponent of one", rsa([1], [0] + modulus), "not those of an RSA key"),
        RefusedKey("RSA with an even exponent", rsa([4], [0] + modulus), "not those of an RSA key"),
        RefusedKey("RSA with a long exponent", rsa([1, 0, 0, 0, 1], [0] + modulus), "more than 4 bytes"),
        RefusedKey("RSA with an even modulus", rsa([1, 0, 1], [0] + modulus.dropLast() + [0xC4]), "not those of"),
        RefusedKey("a security key without an application", hardware([]), "the application"),
        RefusedKey("a security key of a web site", hardware(Wire.string("login.example.com")), "login.example.com"),
        RefusedKey("a security key with an escape sequence", hardware(Wire.string("ssh:\u{1B}")), "plain text"),
    ]
}
