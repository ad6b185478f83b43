import ArgumentParser
import Controllers
import HTTP
import Text

/// Options of the Prometheus server that measures GPU use (`retireAfterIdle`).
struct PrometheusOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "URL of Prometheus or a compatible server that measures the GPU utilization of pools.",
            discussion: """
                Interlock queries it every minute for pools with retireAfterIdle. Specify the scheme, host, port and \
                the path before /api/v1. Without this option, no pool is considered idle.
                """,
            valueName: "url"))
    var prometheusURL: String?

    @Option(
        help: ArgumentHelp(
            "File with the bearer token, read for each query. The token is sent only over TLS or to localhost.",
            valueName: "file"))
    var prometheusTokenFile: String?

    @Option(
        help: ArgumentHelp(
            "PEM file with the server's CAs. Default: the system CAs.", valueName: "file"))
    var prometheusCaFile: String?

    @Option(
        help: ArgumentHelp(
            "Header for each query, such as X-Scope-OrgID=platform. Repeatable. Do not use it for secrets.",
            valueName: "name=value"))
    var prometheusHeader: [String] = []

    @Option(
        help: ArgumentHelp(
            "Header whose secret value is in a file, read for each query. Repeatable.", valueName: "name=file"))
    var prometheusHeaderFile: [String] = []

    @Option(help: ArgumentHelp("User for basic authentication.", valueName: "name"))
    var prometheusUser: String?

    @Option(help: ArgumentHelp("File with the user's password, read for each query.", valueName: "file"))
    var prometheusPasswordFile: String?

    @Flag(
        name: .customLong("prometheus-sigv4"),
        help: ArgumentHelp(
            "Sign queries for Amazon Managed Service for Prometheus.",
            discussion: "Credentials come from the same sources as for --journal-bucket."))
    var prometheusSigns = false

    @Option(
        help: ArgumentHelp(
            "Region of the signature. Default: the one in the URL, or $AWS_REGION.", valueName: "region"))
    var prometheusRegion: String?

    @Flag(help: "Allow credentials to be sent to a remote host without TLS. Others on the network can then read them.")
    var prometheusAllowHTTP = false

    /// Nil without --prometheus-url.
    func access() throws -> PrometheusAccess? {
        var access = PrometheusAccess(url: "", tokenFile: prometheusTokenFile, authorities: prometheusCaFile)
        for (name, value) in try Self.pairs(prometheusHeader, of: "--prometheus-header", form: "NAME=VALUE") {
            access.headers.add(name, value)
        }
        for (name, file) in try Self.pairs(prometheusHeaderFile, of: "--prometheus-header-file", form: "NAME=FILE") {
            guard access.headerFiles.updateValue(file, forKey: name) == nil else {
                throw CommandExit.error("--prometheus-header-file specifies the same header twice; remove one")
            }
        }
        (access.user, access.passwordFile) = (prometheusUser, prometheusPasswordFile)
        (access.signsForAWS, access.region, access.allowsHTTP) = (
            prometheusSigns, prometheusRegion, prometheusAllowHTTP
        )
        guard let prometheusURL else {
            if access == PrometheusAccess(url: "") { return nil }
            throw CommandExit.error("the other Prometheus options require --prometheus-url")
        }
        guard prometheusRegion == nil || prometheusSigns else {
            throw CommandExit.error("--prometheus-region requires --prometheus-sigv4")
        }
        (access.url, access.environment) = (prometheusURL, ConnectionOptions.environment)
        if let problem = access.problem { throw CommandExit.error("--prometheus-url: \(problem)") }
        if let header = access.headers.first(where: { Self.isSecret($0.name) }) {
            throw CommandExit.error(
                """
                the header \(header.name) looks like a secret, and every reader of the pod can see arguments; put its \
                value into a file, and use --prometheus-header-file \(header.name)=FILE
                """)
        }
        return access
    }

    private static func isSecret(_ header: String) -> Bool {
        ["auth", "cookie", "key", "password", "secret", "token"].contains {
            header.lowercased().firstRange(of: $0) != nil
        }
    }

    /// An error does not repeat the argument, which may be a secret.
    private static func pairs(_ arguments: [String], of option: String, form: String) throws -> [(String, String)] {
        try arguments.map { argument in
            let parts = argument.split(separator: "=", maxSplits: 1).map(\.withoutOuterSpace)
            guard parts.count == 2 else { throw CommandExit.error("\(option) must have the form \(form)") }
            return (parts[0], parts[1])
        }
    }
}
