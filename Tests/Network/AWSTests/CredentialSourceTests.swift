import HTTPServer
import Synchronization
import Testing

@testable import AWS

@Suite("Renewing keys for AWS", .timeLimit(.minutes(5)))
struct CredentialSourceTests {
    /// 2013-05-24T00:00:00Z.
    private static let start: Int64 = 1_369_353_600

    /// A token service and a container's agent on this machine. Its keys end at the hour of their number.
    private final class Issuer: Sendable {
        let requests = Mutex<[HTTPServer.Request]>([])
        let token = Mutex("token-one\n")
        let isDown = Atomic(false)
        let issued = Atomic(0)

        func answer(_ request: HTTPServer.Request) -> HTTPServer.Response {
            requests.withLock { $0.append(request) }
            if isDown.load(ordering: .relaxed) {
                return .text(400, "<Error><Code>InvalidIdentityToken</Code><Message>token-one is old</Message></Error>")
            }
            let number = issued.add(1, ordering: .relaxed).newValue
            let fields = [
                ("AccessKeyId", "key-\(number)"), ("SecretAccessKey", "secret"),
                (request.method == "GET" ? "Token" : "SessionToken", "session"),
                ("Expiration", "2013-05-24T0\(number):00:00Z"),
            ]
            guard request.method == "GET" else { return .text(200, fields.map { "<\($0)>\($1)</\($0)>" }.joined()) }
            return .text(200, "{" + fields.map { "\"\($0)\":\"\($1)\"" }.joined(separator: ",") + "}")
        }
    }

    private func withSource(isContainer: Bool, _ body: (CredentialSource, Issuer) async throws -> Void) async throws {
        let issuer = Issuer()
        let server = HTTPServer(configuration: .init(limits: .init(shutdownTimeout: .zero))) { issuer.answer($0) }
        let url = "http://127.0.0.1:\(try await server.start().port)"
        let environment =
            isContainer
            ? ["AWS_CONTAINER_CREDENTIALS_FULL_URI": url + "/keys", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": "token"]
            : [
                "AWS_ENDPOINT_URL_STS": url, "AWS_WEB_IDENTITY_TOKEN_FILE": "token",
                "AWS_ROLE_ARN": "arn:aws:iam::1:role/a",
            ]
        let source = CredentialSource(try SignIn(environment: environment, region: "eu-west-1")) { _ in
            issuer.token.withLock { $0 }
        }
        try await body(source, issuer)
        await server.shutdown()
    }

    @Test("keys are fetched once, and renewed before their end with the newest token", arguments: [false, true])
    func renews(isContainer: Bool) async throws {
        try await withSource(isContainer: isContainer) { source, issuer in
            try await withThrowingTaskGroup(of: AWSCredentials.self) { group in
                for _ in 0..<20 { group.addTask { try await source.credentials(at: Self.start) } }
                for try await keys in group { #expect((keys.accessKey, keys.sessionToken) == ("key-1", "session")) }
            }
            issuer.token.withLock { $0 = "token-two" }
            let early = try await source.credentials(at: Self.start + 2_900)
            let late = try await source.credentials(at: Self.start + 3_100)
            #expect((early.accessKey, late.accessKey) == ("key-1", "key-2"))
            let tokens = issuer.requests.withLock { $0 }.map {
                $0.headers["Authorization"] ?? String(String(decoding: $0.body, as: UTF8.self).suffix(9))
            }
            #expect(tokens == ["token-one", "token-two"])
        }
    }

    @Test("in an outage the old keys serve until they end; the error then has no token", arguments: [false, true])
    func outage(isContainer: Bool) async throws {
        try await withSource(isContainer: isContainer) { source, issuer in
            _ = try await source.credentials(at: Self.start)
            issuer.isDown.store(true, ordering: .relaxed)
            for second in 3_590..<3_600 as Range<Int64> {
                let keys = try await source.credentials(at: Self.start + second)
                #expect(keys.accessKey == "key-1")
            }
            #expect(issuer.requests.withLock { $0.count } == 3)
            let error = await #expect(throws: AWSError.self) { try await source.credentials(at: Self.start + 3_600) }
            #expect(error?.description.hasSuffix("status 400: InvalidIdentityToken, … is old") == true)
            issuer.isDown.store(false, ordering: .relaxed)
            let keys = try await source.credentials(at: Self.start + 3_605)
            #expect(keys.accessKey == "key-2")
        }
    }

    @Test("keys that a server refuses are replaced, but not for each request")
    func refused() async throws {
        try await withSource(isContainer: true) { source, _ in
            var seen: [String] = []
            for second: Int64 in [0, 1, 5] {
                seen.append(try await source.credentials(at: Self.start + second).accessKey)
                await source.doubt()
            }
            #expect(seen == ["key-1", "key-1", "key-2"])
        }
    }
}
