import ArgumentParser

/// Options for the webhooks: the mutating one of clusters without MutatingAdmissionPolicy, and the one for the writes of agents.
struct WebhookOptions: ParsableArguments {
    /// Where the Deployment mounts the Secret. No flag names it, because upgrades keep the flags of a Deployment.
    private static let folderInPod = "/var/run/interlock/webhook"

    @Option(
        help: ArgumentHelp(
            "Directory with tls.crt and tls.key. Without them, a controller in a pod generates a certificate.",
            discussion: "Default: \(folderInPod) in a pod, and no webhook elsewhere.", valueName: "directory"),
        completion: .directory)
    var webhookDir: String?

    @Option(
        help: ArgumentHelp(
            "Address of the webhook.",
            discussion:
                "Default: port $INTERLOCK_WEBHOOK_PORT or 9443, on all addresses in a pod and on localhost elsewhere.",
            valueName: "host:port"))
    var webhookListen: String?

    /// Where the webhooks listen, and the folder of their certificate; nil without a folder.
    func settings(isInPod: Bool) throws -> (folder: String, host: String, port: Int)? {
        guard let folder = webhookDir ?? (isInPod ? Self.folderInPod : nil) else {
            guard webhookListen == nil else { throw CommandExit.error("--webhook-listen requires --webhook-dir") }
            return nil
        }
        // A variable, because upgrades keep the flags of a Deployment.
        let standard = ConnectionOptions.environment["INTERLOCK_WEBHOOK_PORT"] ?? "9443"
        let (host, port) = try ListenAddress.read(
            webhookListen ?? (isInPod ? "[::]:\(standard)" : "127.0.0.1:\(standard)"), of: "--webhook-listen")
        return (folder, host, port)
    }

    /// Where the other replicas reach this one; nil if that is not known.
    func address(isInPod: Bool) throws -> String? {
        guard let (_, listening, port) = try settings(isInPod: isInPod), port != 0,
            let host = ["::", "0.0.0.0"].contains(listening) ? ConnectionOptions.environment["POD_IP"] : listening
        else { return nil }
        return host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
    }
}
