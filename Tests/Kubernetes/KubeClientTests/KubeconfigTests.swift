import HTTP
import JSON
import KubeCore
import Testing
import Text

@testable import KubeClient

@Suite("Kubeconfig: files become one configuration")
struct KubeconfigTests {
    private static func text(cluster: String = "{server: 'https://h:6443'}", user: String = "{token: secret}") -> String
    {
        """
        current-context: c
        contexts: [{name: c, context: {cluster: k, user: u, namespace: team}}]
        clusters:
        - {name: k, cluster: \(cluster)}
        users:
        - {name: u, user: \(user)}
        """
    }

    private static func configuration(_ texts: String...) throws -> APIClient.Configuration {
        try Kubeconfig(files: texts.enumerated().map { ("/etc/kube/\($0.offset)", Array($0.element.utf8)) })
            .clientConfiguration()
    }

    @Test("the current context gives server, namespace and token")
    func simple() throws {
        let configuration = try Self.configuration(Self.text())
        #expect(configuration.server == "https://h:6443")
        #expect(configuration.namespace == "team")
        #expect(configuration.credentials == .token("secret"))
        #expect(!"\(configuration.credentials)".contains("secret"))
    }

    @Test("of two files, the first one's entry and current context win")
    func merge() throws {
        let second = Self.text(cluster: "{server: 'https://other'}").replacing(
            "current-context: c", with: "current-context: d")
        #expect(try Self.configuration(Self.text(), second).server == "https://h:6443")
    }

    @Test("a token file is relative to the file that names it")
    func relativePath() throws {
        let configuration = try Self.configuration(Self.text(user: "{tokenFile: t}"))
        #expect(configuration.credentials == .tokenFile("/etc/kube/t"))
    }

    @Test(
        "an invalid field is an error with file, line and field",
        arguments: [
            (
                text(cluster: "{}"),
                "/etc/kube/0:4: clusters[0].cluster.server: is missing; it is the URL of the API server"
            ),
            (
                text(cluster: "{server: 5}"),
                "/etc/kube/0:4: clusters[0].cluster.server: must be a string (found integer)"
            ),
            (
                text(cluster: "{server: 'ftp://h'}"),
                "/etc/kube/0:4: clusters[0].cluster.server: must be an https:// (or http://) URL with a host, and no user or query"
            ),
            (
                text(cluster: "{server: 'https://h', certificate-authority-data: '*'}"),
                "/etc/kube/0:4: clusters[0].cluster.certificate-authority-data: is not base64; it must contain a base64-encoded PEM file"
            ),
            (
                text(user: "{exec: {command: x}}"),
                "/etc/kube/0:6: users[0].user.exec: runs a program for credentials, which is not allowed for a kubeconfig from elsewhere; use a token or a client certificate"
            ),
            (
                text(user: "{as-groups: [g]}"),
                "/etc/kube/0:6: users[0].user.as: is required with as-groups, as-uid or as-user-extra"
            ),
            ("kind: Pod", "/etc/kube/0:1: kind: is Pod, but a kubeconfig is of kind Config"),
        ])
    func wrongFields(text: String, message: String) {
        let error = #expect(throws: ConfigurationError.self) { try Self.configuration(text) }
        #expect(error?.description == message)
    }

    private static let exec = """
        {exec: {apiVersion: client.authentication.k8s.io/v1, command: ./bin/login, args: [a, b], interactiveMode: Never,
          env: [{name: A, value: '1'}, {name: B}], installHint: get it, provideClusterInfo: true}}
        """

    private static func plugin(_ user: String, cluster: String = "{server: 'https://h:6443'}") throws -> ExecPlugin? {
        let kubeconfig = try Kubeconfig(
            files: [("/etc/kube/0", Array(text(cluster: cluster, user: user).utf8))], plugins: .allowed)
        let configuration = try kubeconfig.clientConfiguration(environment: ["PATH": "/bin", "A": "0"])
        guard case .exec(let plugin) = configuration.credentials else { return nil }
        return plugin
    }

    @Test(
        "a plugin has its path relative to the kubeconfig, its variables before the process's, and the cluster")
    func plugin() throws {
        let pem = "-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n"
        let plugin = try Self.plugin(
            Self.exec,
            cluster: """
                {server: 'https://h:6443', tls-server-name: other, proxy-url: 'http://p:1',
                  certificate-authority-data: \(Base64.encode(Array(pem.utf8))),
                  extensions: [{name: other, extension: 1}, {name: client.authentication.k8s.io/exec, extension: {aud: x}}]}
                """)
        #expect(plugin?.command == "/etc/kube/./bin/login")
        #expect(plugin?.arguments == ["a", "b"])
        #expect(plugin?.environment == ["PATH": "/bin", "A": "1", "B": ""])
        #expect(plugin?.installHint == "get it")
        #expect(
            plugin?.cluster == [
                "server": "https://h:6443", "tls-server-name": "other", "proxy-url": "http://p:1",
                "certificate-authority-data": .string(Base64.encode(Array(pem.utf8))), "config": ["aud": "x"],
            ])
        #expect(plugin?.source == "/etc/kube/0")
        #expect(plugin?.field == "users[0].user.exec")
    }

    @Test("null fields count as missing, a name without a path stays one, and v1beta1 may use the terminal by default")
    func nullFields() throws {
        let plugin = try Self.plugin(
            "{exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: aws, args: null, env: null, provideClusterInfo: false, installHint: null}}"
        )
        #expect(plugin?.command == "aws")
        #expect(plugin?.arguments == [])
        #expect(plugin?.cluster == nil)
        #expect(plugin?.version == .v1beta1)
        #expect(plugin?.interactiveMode == .ifAvailable)
    }

    @Test("as in kubectl, no plugin runs if there is a token")
    func tokenWins() throws {
        #expect(try Self.plugin(Self.exec.replacing("{exec:", with: "{token: t, exec:")) == nil)
    }

    @Test(
        "an invalid plugin configuration is an error with its field",
        arguments: [
            ("command: ./bin/login", "x: y", "users[0].user.exec.command: is missing"),
            ("k8s.io/v1", "k8s.io/v1alpha1", "users[0].user.exec.apiVersion: is client.authentication.k8s.io/v1alpha1"),
            ("interactiveMode: Never", "x: y", "interactiveMode: is missing; set it to Never, IfAvailable or Always"),
            ("Never", "Maybe", "interactiveMode: must be Never, IfAvailable or Always"),
            ("name: A", "name: A=B", "env[0].name: must be the name of an environment variable"),
        ])
    func wrongPlugin(part: String, replacement: String, words: String) {
        let error = #expect(throws: ConfigurationError.self) {
            try Self.plugin(Self.exec.replacing(part, with: replacement))
        }
        #expect(error?.description.contains(words) == true)
    }

    @Test("impersonation has all of its fields")
    func impersonation() throws {
        let user = "{as: jane, as-groups: [a, b], as-uid: u, as-user-extra: {scopes: [view, edit], 'k.io/z': [w]}}"
        #expect(
            try Self.configuration(Self.text(user: user)).impersonation
                == Impersonation(
                    user: "jane", groups: ["a", "b"], uid: "u", extra: ["scopes": ["view", "edit"], "k.io/z": ["w"]]))
        #expect(throws: ConfigurationError.self) {
            try Self.configuration(Self.text(user: "{as-user-extra: {scopes: [x]}}"))
        }
    }

    @Test(
        "no name can lead to a path outside its collection",
        arguments: ["", ".", "..", "a/b", "../x", "a%2Fb", "a\u{0}"])
    func names(name: String) {
        #expect(throws: InvalidPath.self) { try ResourcePath(.configMap, namespace: "n", name: name) }
        #expect(throws: InvalidPath.self) { try ResourcePath(.configMap, namespace: name + "/", name: "x") }
    }
}
