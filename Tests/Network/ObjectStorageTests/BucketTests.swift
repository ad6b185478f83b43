import AWS
import HTTP
import HTTPServer
import Synchronization
import Testing

@testable import ObjectStorage

@Suite("Writing to a bucket", .timeLimit(.minutes(5)))
struct BucketTests {
    private static let keys = AWSCredentials(accessKey: "key", secretKey: "secret", sessionToken: "the-session")

    /// The requests and the errors of writing two objects.
    private func write(
        path: String = "", allowsChecksums: Bool = true,
        answer: @escaping @Sendable (_ hasChecksum: Bool) -> HTTPServer.Response
    ) async throws -> (requests: [HTTPServer.Request], errors: [String]) {
        let seen = Mutex<[HTTPServer.Request]>([])
        let server = HTTPServer(configuration: .init(limits: .init(shutdownTimeout: .zero))) { request in
            seen.withLock { $0.append(request) }
            return answer(request.headers["x-amz-sdk-checksum-algorithm"] != nil)
        }
        let endpoint = "http://127.0.0.1:\(try await server.start().port)\(path)"
        let bucket = Bucket(
            try BucketAddress("s3://audit/j", endpoint: endpoint),
            source: CredentialSource(.keys(Self.keys)) { _ in "" },
            allowsChecksums: allowsChecksums, now: { 1_798_000_000 })
        var errors: [String] = []
        for name in ["a", "b"] {
            do { try await bucket.put(name, [1]) } catch { errors.append(error.description) }
        }
        await bucket.shutdown()
        await server.shutdown()
        return (seen.withLock { $0 }, errors)
    }

    @Test("the path of an endpoint is signed as the server receives it")
    func path() async throws {
        let (requests, _) = try await write(path: "/storage/s3/", allowsChecksums: false) { _ in .text(200, "") }
        let request = try #require(requests.first)
        #expect(request.target == "/storage/s3/audit/j/a")
        let expected = RequestSigner(credentials: Self.keys, region: "us-east-1", service: "s3").sign(
            "PUT", host: request.headers["Host"] ?? "", path: request.target, body: request.body, at: 1_798_000_000)
        #expect(request.headers["Authorization"] == expected["Authorization"])
    }

    @Test("a server that refuses checksum headers gets them only once", arguments: [400, 501])
    func withoutChecksums(status: Int) async throws {
        let (requests, errors) = try await write { .text($0 ? status : 200, "") }
        #expect(errors.isEmpty)
        #expect(requests.map { $0.headers["x-amz-checksum-sha256"] != nil } == [true, false, false])
    }

    @Test("a refusal for another reason keeps the checksums, and its error has no token")
    func refusal() async throws {
        let (requests, errors) = try await write { _ in
            .text(400, "<Error><Code>ExpiredToken</Code><Message>the-session has ended</Message></Error>")
        }
        #expect(errors.first == "bucket audit refused a with status 400: ExpiredToken, … has ended")
        #expect(requests.map { $0.headers["x-amz-checksum-sha256"] != nil } == [true, false, true, false])
    }

    @Test("a bucket's address is read, and a wrong one is explained")
    func addresses() throws {
        let address = try BucketAddress("s3://audit/interlock/", region: "eu-west-1")
        #expect(address.path(of: "a b/1") == "/audit/interlock/a%20b/1")
        #expect(try address.server().host == "s3.eu-west-1.amazonaws.com")
        #expect(try BucketAddress("s3://audit", endpoint: "http://127.0.0.1:5000/").server().host == "127.0.0.1:5000")
        for text in ["audit", "s3://", "s3://A", "s3://a b c"] {
            #expect(throws: BucketError.self) { try BucketAddress(text) }
        }
        #expect(throws: BucketError.self) { try BucketAddress("s3://audit", region: "eu west") }
        let error = #expect(throws: BucketError.self) {
            try BucketAddress("s3://audit", endpoint: "https://a:hunter2@b")
        }
        #expect(error?.description.contains("hunter2") == false)
    }
}
