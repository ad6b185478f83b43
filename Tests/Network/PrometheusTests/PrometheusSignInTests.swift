import AWS
import HTTP
import HTTPServer
import Prometheus
import Synchronization
import Testing

@Suite("Prometheus: signing in", .timeLimit(.minutes(5)))
struct PrometheusSignInTests {
    /// What a server receives that refuses the query and repeats its credentials, and the error.
    private func refusal(_ signIn: PrometheusSignIn) async throws -> (request: HTTPServer.Request, error: String) {
        let seen = Mutex<HTTPServer.Request?>(nil)
        let server = HTTPServer(configuration: .init(limits: .init(shutdownTimeout: .zero))) { request in
            seen.withLock { $0 = request }
            let echo = (request.headers["X-Key"] ?? "") + " " + (request.headers["Authorization"] ?? "")
            return .text(401, #"{"error":"\#(echo)"}"#)
        }
        var configuration = PrometheusClient.Configuration(
            address: try PrometheusAddress("http://127.0.0.1:\(try await server.start().port)/workspaces/ws-1"))
        configuration.signIn = signIn
        let client = PrometheusClient(configuration)
        let error = await #expect(throws: PrometheusError.self) { try await client.query("up", at: 1) }
        await client.shutdown()
        await server.shutdown()
        return (try #require(seen.withLock { $0 }), error?.description ?? "")
    }

    @Test("a tenant, a secret header and a password are sent, and an error repeats no secret")
    func basic() async throws {
        var signIn = PrometheusSignIn(identity: .basic(user: "Aladdin", password: { "open sesame" }))
        signIn.headers = ["X-Scope-OrgID": "platform"]
        signIn.secretHeaders = ["X-Key": { "hunter2" }]
        let (request, error) = try await refusal(signIn)
        // The example of RFC 7617.
        #expect(request.headers["Authorization"] == "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==")
        #expect((request.headers["X-Scope-OrgID"], request.headers["X-Key"]) == ("platform", "hunter2"))
        #expect(
            error == "Prometheus refused the credentials (401): … Basic …; check the user and the file of the password")
    }

    @Test("a signature is for Amazon's service, and covers the path, the headers and the query")
    func signature() async throws {
        let keys = AWSCredentials(accessKey: "key", secretKey: "secret", sessionToken: "session")
        var signIn = PrometheusSignIn(
            identity: .signature(CredentialSource(.keys(keys)) { _ in "" }, region: "eu-west-1", now: { 1_798_000_000 })
        )
        signIn.headers = ["X-Scope-OrgID": "platform"]
        let (request, _) = try await refusal(signIn)
        let headers = ["Accept", "Content-Type", "User-Agent", "X-Scope-OrgID"].map { ($0, request.headers[$0] ?? "") }
        let expected = RequestSigner(credentials: keys, region: "eu-west-1", service: "aps").sign(
            "POST", host: request.headers["Host"] ?? "", path: request.target, headers: headers, body: request.body,
            at: 1_798_000_000)
        #expect(request.headers["Authorization"] == expected["Authorization"])
    }

    @Test("a refusal says what to check, or that no credentials were sent")
    func advice() async throws {
        let (_, anonymous) = try await refusal(PrometheusSignIn())
        #expect(anonymous.contains("none were sent"))
        let (_, withToken) = try await refusal(PrometheusSignIn(identity: .bearer { "hunter2" }))
        #expect(withToken.hasSuffix("Bearer …; check the file of its token"))
    }

    @Test("secrets do not go to another machine without TLS, unless that is allowed; a tenant does")
    func inTheClear() throws {
        let address = try PrometheusAddress("http://prometheus.invalid")
        var (tenant, header) = (PrometheusSignIn(), PrometheusSignIn())
        tenant.headers = ["X-Scope-OrgID": "platform"]
        header.secretHeaders = ["X-Key": { "secret" }]
        #expect(tenant.problem(at: address) == nil)
        for var signIn in [
            header, .init(identity: .bearer { "secret" }), .init(identity: .basic(user: "a") { "secret" }),
        ] {
            #expect(signIn.problem(at: address)?.contains("https") == true)
            signIn.allowsHTTP = true
            #expect(signIn.problem(at: address) == nil)
        }
    }

    @Test(
        "a header that would break or change the request is refused",
        arguments: [("Host", "a"), ("authorization", "a"), ("X Y", "a"), ("X-Y", "a\r\nb"), ("X-Y", "")])
    func badHeaders(name: String, value: String) throws {
        var signIn = PrometheusSignIn(identity: .bearer { "secret" })
        signIn.headers = [name: value]
        #expect(signIn.problem(at: try PrometheusAddress("http://127.0.0.1:1")) != nil)
    }
}
