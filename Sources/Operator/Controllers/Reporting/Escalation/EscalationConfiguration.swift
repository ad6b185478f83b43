import KubeCore

/// How the controller sends webhooks.
public struct EscalationConfiguration: Sendable, Hashable {
    /// A file with one secret per line, the newest first. If nil, messages are not signed.
    public var secretFile: String?
    /// The folder of the files that policies name in `webhook.urlFrom`.
    public var folder: String?
    /// Whether to send to other hosts without TLS.
    public var allowsHTTP: Bool
    /// A file of PEM certificates that the receivers' certificates must descend from. If nil, the system's are used.
    public var authorities: String?
    /// `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` for the way to receivers. If empty, connections are direct.
    public var environment: [String: String]
    /// The ConfigMap that remembers which messages were sent. If nil, this is forgotten at the end of the process.
    public var memory: ObjectKey?
    /// If nil, messages have no link.
    package var console: ConsoleAddress?

    public init(
        secretFile: String? = nil, folder: String? = nil, allowsHTTP: Bool = false, authorities: String? = nil,
        environment: [String: String] = [:], memory: ObjectKey? = nil
    ) {
        self.secretFile = secretFile
        self.folder = folder
        self.allowsHTTP = allowsHTTP
        self.authorities = authorities
        self.environment = environment
        self.memory = memory
    }
}
