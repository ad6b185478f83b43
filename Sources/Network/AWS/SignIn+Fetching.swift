import HTTP
import Text

extension SignIn {
    /// Returns the text of a file. Its errors are reported unchanged.
    package typealias FileReader = @Sendable (_ path: String) throws -> String

    /// Gets keys. Files are read each time, because the kubelet replaces the tokens in them.
    ///
    /// - Parameter environment: names the proxy and the authorities for the token service.
    func fetch(read: FileReader, environment: [String: String]) async throws(AWSError) -> AWSCredentials {
        switch self {
        case .keys(let keys):
            return keys
        case .file(let path, let profile):
            guard let keys = AWSCredentials(file: try text(of: path, read: read), profile: profile) else {
                throw failure(
                    """
                    the profile \(TerminalText.line(profile, limit: 60)) lacks aws_access_key_id or \
                    aws_secret_access_key; add them, or set AWS_PROFILE
                    """)
            }
            return keys
        case .webIdentity(let role, let session, let tokenFile, let server):
            let token = try text(of: tokenFile, read: read)
            let form = [
                ("Action", "AssumeRoleWithWebIdentity"), ("Version", "2011-06-15"), ("RoleArn", role),
                ("RoleSessionName", session), ("WebIdentityToken", token),
            ]
            var request = HTTPRequest(
                method: "POST", url: server.origin + server.path + "/",
                headers: ["Content-Type": "application/x-www-form-urlencoded"],
                body: Array(RequestSigner.text(of: form).utf8))
            request.tls = AWSEndpoint.tls(in: environment)
            return try await ask(request, proxy: server.proxy(in: environment), token: token)
        case .container(let url, let source):
            let token: String? =
                switch source {
                case .text(let text)?: text
                case .file(let path)?: try text(of: path, read: read)
                case nil: nil
                }
            var request = HTTPRequest(url: url, headers: ["Accept": "application/json"])
            request.headers["Authorization"] = token
            // A proxy would see the keys, and cannot reach the agent.
            return try await ask(request, proxy: nil, token: token)
        }
    }

    private func text(of path: String, read: FileReader) throws(AWSError) -> String {
        let text: String
        do {
            text = try read(path).withoutOuterSpace
        } catch {
            throw failure("\(error)")
        }
        guard !text.isEmpty else { throw failure("the file \(TerminalText.line(path, limit: 200)) is empty") }
        return text
    }

    private func ask(_ request: HTTPRequest, proxy: HTTPProxy?, token: String?) async throws(AWSError) -> AWSCredentials
    {
        // Keys last for most of an hour, so no connection is kept.
        let http = HTTPClient(
            configuration: .init(
                proxy: proxy, limits: HTTPTimeLimits(connect: .seconds(5), total: .seconds(10)),
                maximumBodyBytes: 256 << 10))
        let response: HTTPResponse
        do throws(HTTPError) {
            response = try await http.send(request)
        } catch {
            await http.shutdown()
            throw failure("\(error)")
        }
        await http.shutdown()
        let answer = ServiceAnswer(response.body)
        guard response.status == 200 else {
            let reason = answer.reason(hiding: token.map { [$0] } ?? [])
            throw failure("the server answered with status \(response.status)\(reason)")
        }
        guard let keys = answer.credentials else {
            throw failure("the answer has no valid keys; check what listens at the address")
        }
        return keys
    }

    func failure(_ reason: String) -> AWSError { AWSError("\(self) cannot be used: \(reason)") }
}
