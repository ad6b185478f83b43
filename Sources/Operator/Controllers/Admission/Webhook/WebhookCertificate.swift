import Cryptography
internal import FoundationEssentials
import HTTPServer
import JSON
import KubeClient
import Text

/// The certificate of the webhooks: one that the kubelet mounts, or one that the controller generates.
struct WebhookCertificate: Sendable, Hashable {
    let chain: [UInt8]
    let key: [UInt8]
    /// Its issuers; nil if the folder has no `ca.crt`.
    let authority: [UInt8]?

    /// Nil if the folder has no certificate.
    init?(folder: String) throws(ConfigurationError) {
        guard FileManager.default.fileExists(atPath: folder + "/tls.crt") else { return nil }
        chain = try LocalFile.read(folder + "/tls.crt", limit: 1 << 20)
        key = try LocalFile.read(folder + "/tls.key", limit: 1 << 20)
        authority =
            FileManager.default.fileExists(atPath: folder + "/ca.crt")
            ? try LocalFile.read(folder + "/ca.crt", limit: 1 << 20) : nil
    }

    /// Nil if the Secret lacks an entry.
    init?(secret: JSONValue?) {
        func entry(_ name: String) -> [UInt8]? {
            secret?[path: "data", name]?.stringValue.flatMap { $0.isEmpty ? nil : Base64.decode($0.utf8) }
        }
        guard let chain = entry("tls.crt"), let key = entry("tls.key"), let authority = entry("ca.crt") else {
            return nil
        }
        (self.chain, self.key, self.authority) = (chain, key, authority)
    }

    init(_ made: ServerCertificates) {
        (chain, key, authority) = (Array(made.certificate.utf8), Array(made.key.utf8), Array(made.authority.utf8))
    }

    /// The `data` of a Secret.
    var secretData: JSONValue {
        [
            "ca.crt": .string(Base64.encode(authority ?? [])), "tls.crt": .string(Base64.encode(chain)),
            "tls.key": .string(Base64.encode(key)),
        ]
    }

    var tls: HTTPServer.TLS { HTTPServer.TLS(certificateChain: chain, privateKey: key) }

    func timeLeft() throws(CryptographyError) -> Duration {
        try Certificate(pem: String(decoding: chain, as: UTF8.self)).timeLeft
    }
}
