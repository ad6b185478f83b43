import ArgumentParser
import Controllers
import KubeCore

/// Options for messages to people outside the cluster (`escalateTo` of a GuardPolicy).
struct EscalationOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "File with the secrets that sign webhooks, one per line, the newest first.",
            discussion: """
                A secret is whsec_ and base64 of 24 to 64 random bytes. The file is read for each message. Without it, only \
                webhooks with the formats Slack and Teams are sent.
                """,
            valueName: "file"))
    var escalationSecretFile: String?

    @Option(
        help: ArgumentHelp(
            "Folder with the files that policies name in webhook.urlFrom, read for each message.",
            valueName: "folder"))
    var escalationDir: String?

    @Option(
        help: ArgumentHelp(
            "PEM file with the CAs of webhook receivers. Default: the CAs of the system.", valueName: "file"))
    var escalationCaFile: String?

    @Flag(help: "Allow webhooks to other machines without TLS. Others on the network can then read them.")
    var escalationAllowHTTP = false

    @Option(
        name: .customLong("console-url"),
        help: ArgumentHelp("Address at which browsers reach the console. Messages link to it.", valueName: "url"))
    var consoleURL: String?

    func validate() throws {
        guard consoleURL.map({ ConsoleAddress($0) != nil }) ?? true else {
            throw ValidationError("--console-url must be an address such as https://interlock.example.com")
        }
    }

    /// - Parameter namespace: the controller's own. An object there records which messages were sent.
    func configuration(namespace: String) -> EscalationConfiguration {
        var configuration = EscalationConfiguration(
            secretFile: escalationSecretFile, folder: escalationDir, allowsHTTP: escalationAllowHTTP,
            authorities: escalationCaFile, environment: ConnectionOptions.environment,
            memory: ObjectKey(namespace: namespace, name: "interlock-escalations"))
        configuration.console = consoleURL.flatMap(ConsoleAddress.init)
        return configuration
    }
}
