import Cryptography
internal import FoundationEssentials
import HTTPServer
import KubeClient

/// The files of the Secret `interlock-webhook`, as the kubelet mounts them.
struct WebhookCertificate: Sendable, Hashable {
    let chain: [UInt8]
    let key: [UInt8]
    /// Its issuers; nil if the folder has no `ca.crt`.
    let authority: [UInt8]?

    /// Nil if the folder has no certificate, as in a cluster that needs no webhook.
    init?(folder: String) throws(ConfigurationError) {
        guard FileManager.default.fileExists(atPath: folder + "/tls.crt") else { return nil }
        chain = try LocalFile.read(folder + "/tls.crt", limit: 1 << 20)
        key = try LocalFile.read(folder + "/tls.key", limit: 1 << 20)
        authority =
            FileManager.default.fileExists(atPath: folder + "/ca.crt")
            ? try LocalFile.read(folder + "/ca.crt", limit: 1 << 20) : nil
    }

    var tls: HTTPServer.TLS { HTTPServer.TLS(certificateChain: chain, privateKey: key) }

    func timeLeft() throws(CryptographyError) -> Duration {
        try Certificate(pem: String(decoding: chain, as: UTF8.self)).timeLeft
    }
}
