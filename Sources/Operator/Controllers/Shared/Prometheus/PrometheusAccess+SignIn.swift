import AWS
import KubeClient
import KubeCore
import KubeRuntime
import Prometheus

extension PrometheusAccess {
    /// Reads no file and sends nothing.
    func signIn(at address: PrometheusAddress) throws(PrometheusError) -> PrometheusSignIn {
        var signIn = PrometheusSignIn(identity: try identity(at: address))
        signIn.headers = headers
        signIn.secretHeaders = headerFiles.mapValues { Self.secret(in: $0) }
        signIn.allowsHTTP = allowsHTTP
        if let problem = signIn.problem(at: address) { throw PrometheusError(.configuration, problem) }
        return signIn
    }

    private func identity(at address: PrometheusAddress) throws(PrometheusError) -> PrometheusSignIn.Identity? {
        guard (user == nil) == (passwordFile == nil) else {
            throw PrometheusError(.configuration, "the Prometheus user and password must be set together")
        }
        guard [tokenFile != nil, user != nil, signsForAWS].count(where: \.self) <= 1 else {
            throw PrometheusError(
                .configuration,
                "Prometheus authentication accepts only one of a token, a password and request signing; choose one")
        }
        if let tokenFile { return .bearer(Self.secret(in: tokenFile)) }
        if let user, let passwordFile { return .basic(user: user, password: Self.secret(in: passwordFile)) }
        guard signsForAWS else { return nil }
        // The workspace may be in another region than the cluster.
        let named = AWSEndpoint(address.base).flatMap { AWSRegion.named(by: $0, service: "aps-workspaces") }
        guard let region = region ?? named ?? AWSRegion.configured(in: environment), AWSRegion.isValid(region) else {
            throw PrometheusError(
                .configuration, "signing Prometheus requests requires a region such as eu-west-1; set AWS_REGION")
        }
        do throws(AWSError) {
            let source = try CredentialSource.configured(by: environment, region: region)
            return .signature(source, region: region, now: { Timestamp.systemNow().microseconds / 1_000_000 })
        } catch {
            throw PrometheusError(.configuration, "signing Prometheus requests requires credentials, but \(error)")
        }
    }

    /// The client rejects an empty secret, so a file with several lines is an error.
    private static func secret(in file: String) -> PrometheusSignIn.Secret {
        {
            let text = String(decoding: try LocalFile.read(file, limit: maximumTokenBytes), as: UTF8.self)
            let lines = text.split(whereSeparator: \.isNewline)
            return lines.count == 1 ? String(lines[0]) : ""
        }
    }
}
