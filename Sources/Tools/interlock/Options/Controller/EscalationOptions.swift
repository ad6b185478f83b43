import ArgumentParser
import Controllers
import KubeCore

/// Options for messages to people outside the cluster (`escalateTo` of a GuardPolicy).
struct EscalationOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "File with the secrets that sign webhooks, one per line, newest first.",
            discussion: """
                A secret is whsec_ followed by 24 to 64 random bytes in base64. The file is read for each \
                notification. Without it, only webhooks in the Slack and Teams formats are sent.
                """,
            valueName: "file"))
    var escalationSecretFile: String?

    @Option(
        help: ArgumentHelp(
            "Directory with the files that policies reference in webhook.urlFrom, read for each notification.",
            valueName: "directory"))
    var escalationDir: String?

    @Option(
        help: ArgumentHelp(
            "PEM file with the CAs of webhook receivers. Default: the system CAs.", valueName: "file"))
    var escalationCaFile: String?

    @Flag(help: "Allow webhooks to remote hosts without TLS. Others on the network can then read them.")
    var escalationAllowHTTP = false

    @Option(
        name: .customLong("console-url"),
        help: ArgumentHelp("External URL of the console. Notifications link to it.", valueName: "url"))
    var consoleURL: String?

    func validate() throws {
        guard consoleURL.map({ ConsoleAddress($0) != nil }) ?? true else {
            throw ValidationError("--console-url must be a URL such as https://interlock.example.com")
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
