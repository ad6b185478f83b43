import Cryptography
internal import FoundationEssentials
import KubeCore

/// Signs webhooks as the Standard Webhooks specification 1.0.0 describes: HMAC-SHA256 over `id.time.body`.
struct EscalationSecrets: Sendable {
    /// The message does not contain the secret.
    struct Invalid: Error, Hashable {
        let message: String
    }

    private static let prefix = "whsec_"
    /// Two are used while one replaces the other. More than this are a mistake.
    private static let maximum = 8

    private let keys: [[UInt8]]

    /// - Parameter text: one secret per line: `whsec_` and the base64 of 24 to 64 bytes. Lines that begin with # are
    ///   ignored.
    init(_ text: String) throws(Invalid) {
        var keys: [[UInt8]] = []
        for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
            let line = line.filter { $0 != " " && $0 != "\t" }
            if line.isEmpty || line.hasPrefix("#") { continue }
            guard line.hasPrefix(Self.prefix),
                let bytes = Data(base64Encoded: String(line.dropFirst(Self.prefix.count))),
                (24...64).contains(bytes.count)
            else {
                throw Invalid(
                    message:
                        "line \(index + 1) is not a valid secret; use whsec_ followed by the base64 encoding of 24 to 64 random bytes"
                )
            }
            keys.append(Array(bytes))
        }
        guard !keys.isEmpty else {
            throw Invalid(
                message: "the file contains no secret; use whsec_ followed by the base64 encoding of 32 random bytes")
        }
        guard keys.count <= Self.maximum else {
            throw Invalid(
                message: "the file contains more than \(Self.maximum) secrets; remove those that no receiver uses")
        }
        self.keys = keys
    }

    /// The headers for the message's id, time and signatures. Each secret signs, so that receivers can know the old or
    /// the new one.
    ///
    /// - Parameter id: must not contain a full stop.
    func headers(id: String, at time: Timestamp, body: [UInt8]) -> [(name: String, value: String)] {
        let seconds = String(time.microseconds / 1_000_000)
        let content = Array("\(id).\(seconds).".utf8) + body
        let signatures = keys.map { key in
            "v1," + Data(AuthenticationCode.sha256(content, secret: key)).base64EncodedString()
        }
        return [
            ("webhook-id", id), ("webhook-timestamp", seconds),
            ("webhook-signature", signatures.joined(separator: " ")),
        ]
    }
}
