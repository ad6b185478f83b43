import HTTP
import Text

/// Where keys come from.
///
/// A machine's own role is not among the ways: every pod on the node would have it, too.
package enum SignIn: Sendable, Hashable {
    case keys(AWSCredentials)
    /// A token of the cluster is exchanged for a role's keys: IRSA.
    case webIdentity(role: String, session: String, tokenFile: String, server: AWSEndpoint)
    /// A shared credentials file, which another program may renew.
    case file(String, profile: String)
    /// An agent near the container has the keys: EKS Pod Identity, and ECS.
    case container(url: String, token: Token?)

    /// Proves to the agent who asks.
    package enum Token: Sendable, Hashable {
        case text(String)
        case file(String)
    }

    /// The first way that the environment has, in the order of AWS' own libraries.
    ///
    /// - Parameter region: of the token service, unless the environment names one.
    package init(environment: [String: String], region: String) throws(AWSError) {
        if let keys = AWSCredentials(environment: environment) {
            self = .keys(keys)
        } else if environment.setting("AWS_ACCESS_KEY_ID") ?? environment.setting("AWS_SECRET_ACCESS_KEY") != nil {
            throw AWSError("AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY must be used together; set both, or neither")
        } else if let tokenFile = environment.setting("AWS_WEB_IDENTITY_TOKEN_FILE") {
            guard let role = environment.setting("AWS_ROLE_ARN") else {
                throw AWSError("AWS_WEB_IDENTITY_TOKEN_FILE needs AWS_ROLE_ARN; set it to the role to assume")
            }
            self = .webIdentity(
                role: role, session: environment.setting("AWS_ROLE_SESSION_NAME") ?? "interlock", tokenFile: tokenFile,
                server: try Self.tokenService(in: environment, region: region))
        } else if let file = environment.setting("AWS_SHARED_CREDENTIALS_FILE") {
            self = .file(file, profile: environment.setting("AWS_PROFILE") ?? "default")
        } else if let url = try Self.agent(in: environment) {
            let file = environment.setting("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE").map(Token.file)
            self = .container(
                url: url, token: file ?? environment.setting("AWS_CONTAINER_AUTHORIZATION_TOKEN").map(Token.text))
        } else {
            throw AWSError(
                """
                the environment has no keys; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, AWS_WEB_IDENTITY_TOKEN_FILE \
                and AWS_ROLE_ARN, AWS_SHARED_CREDENTIALS_FILE, or AWS_CONTAINER_CREDENTIALS_FULL_URI
                """)
        }
    }

    private static func tokenService(in environment: [String: String], region: String) throws(AWSError) -> AWSEndpoint {
        if let text = AWSEndpoint.configured(for: "STS", in: environment) {
            guard let server = AWSEndpoint(text) else {
                throw AWSError(
                    "AWS_ENDPOINT_URL_STS or AWS_ENDPOINT_URL is not an address; write it as https://sts.example.com")
            }
            return server
        }
        let region = AWSRegion.configured(in: environment) ?? region
        guard AWSRegion.isValid(region) else {
            throw AWSError(
                "\"\(TerminalText.line(region, limit: 60))\" is not a region; set AWS_REGION, as in eu-west-1")
        }
        return AWSEndpoint(service: "sts", region: region)
    }

    /// The addresses of the agents of ECS and EKS. With them and with this machine, nothing crosses a network.
    private static let agents = ["169.254.170.2", "169.254.170.23", "fd00:ec2::23"]

    private static func agent(in environment: [String: String]) throws(AWSError) -> String? {
        if let path = environment.setting("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI") {
            // Anything else could continue the host.
            guard path.utf8.first == UInt8(ascii: "/") else {
                throw AWSError("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI is not a path; begin it with a slash")
            }
            return "http://\(agents[0])\(path)"
        }
        guard let url = environment.setting("AWS_CONTAINER_CREDENTIALS_FULL_URI") else { return nil }
        guard let server = AWSEndpoint(String(url.prefix { $0 != "?" })),
            server.scheme == "https" || HTTPHost.isLoopback(server.hostName) || agents.contains(server.hostName)
        else {
            throw AWSError(
                """
                AWS_CONTAINER_CREDENTIALS_FULL_URI is not an address that can keep keys secret; use https, this machine, \
                or the agent of EKS or ECS
                """)
        }
        return url
    }
}

extension SignIn: CustomStringConvertible, CustomReflectable {
    /// For messages.
    package var description: String {
        switch self {
        case .keys: "the keys in the environment"
        case .webIdentity(let role, _, _, _): "the web identity for role \(TerminalText.line(role, limit: 200))"
        case .file(let path, _): "the keys in \(TerminalText.line(path, limit: 200))"
        case .container: "the container's credentials"
        }
    }

    package var customMirror: Mirror { Mirror(self, children: [:]) }
}
