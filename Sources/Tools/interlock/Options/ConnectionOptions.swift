import ArgumentParser
import FoundationEssentials
import InterlockClient
import InterlockReports
import KubeClient

/// Options of every command that connects to an API server.
struct ConnectionOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Path to the kubeconfig file.", discussion: "Default: $KUBECONFIG, then ~/.kube/config.",
            valueName: "file"))
    var kubeconfig: String?

    @Option(help: ArgumentHelp("The kubeconfig context to use.", valueName: "name"))
    var context: String?

    @Option(
        name: [.customShort("n"), .long],
        help: ArgumentHelp("The namespace. Default: the context's namespace.", valueName: "name"))
    var namespace: String?

    /// The environment of this process. Only this module reads it.
    static var environment: [String: String] { ProcessInfo.processInfo.environment }
}

extension ConnectionOptions {
    /// Whether to use the service account of this pod. As in other controllers, a `~/.kube/config` does not prevent that.
    var isInPod: Bool {
        let environment = Self.environment
        return kubeconfig == nil && context == nil && (environment["KUBECONFIG"] ?? "").isEmpty
            && environment["KUBERNETES_SERVICE_HOST"] != nil
    }

    /// Nil in a pod, and if the kubeconfig names none.
    func contextName() throws -> String? {
        guard !isInPod else { return nil }
        return try context ?? Kubeconfig.load(path: kubeconfig, environment: Self.environment).currentContext()
    }

    /// The connection of the controller.
    func clientConfiguration() throws -> APIClient.Configuration {
        let environment = Self.environment
        var configuration: APIClient.Configuration
        do throws(ConfigurationError) {
            if isInPod {
                configuration = try .inCluster(environment: environment)
            } else {
                configuration = try Kubeconfig.load(path: kubeconfig, environment: environment)
                    .clientConfiguration(context: context, environment: environment)
            }
        } catch {
            throw CommandExit.error("\(error)")
        }
        // Without a terminal, no user can answer a credential plugin, so it must not wait forever.
        if Terminal.standardError(environment: environment).isInteractive {
            configuration.credentials.showPluginMessages(timeLimit: .seconds(60))
        }
        return completed(configuration)
    }

    /// The connection of all other commands, with the same rules as kubectl.
    private func commandConfiguration() throws -> APIClient.Configuration {
        var configuration: APIClient.Configuration
        do throws(ConfigurationError) {
            configuration = try .load(kubeconfig: kubeconfig, context: context, environment: Self.environment)
        } catch {
            throw CommandExit.error("\(error)")
        }
        configuration.credentials.showPluginMessages(timeLimit: nil)
        return completed(configuration)
    }

    private func completed(_ found: APIClient.Configuration) -> APIClient.Configuration {
        var configuration = found
        if let namespace { configuration.namespace = namespace }
        configuration.userAgent = APIClient.userAgent(version: InterlockVersion.text)
        configuration.onWarning = { Terminal.writeError("interlock: warning: \($0)") }
        return configuration
    }

    /// Runs `body` with a connection. Errors become messages for the user.
    func withSession(_ body: (ClusterSession) async throws -> Void) async throws {
        let configuration = try commandConfiguration()
        do {
            try await ClusterSession.connected(by: configuration, body)
        } catch {
            throw CommandExit.explaining(error)
        }
    }
}

extension Credentials {
    /// Shows a credential plugin's messages while it runs: they may contain the address of a login page.
    fileprivate mutating func showPluginMessages(timeLimit: Duration?) {
        guard case .exec(var plugin) = self else { return }
        plugin.isAttended = true
        plugin.timeLimit = timeLimit
        self = .exec(plugin)
    }
}
