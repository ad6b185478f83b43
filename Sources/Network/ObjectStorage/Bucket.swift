import AWS
import Cryptography
import HTTP
import Synchronization
import Text

/// Writes objects into an S3-compatible bucket.
public final class Bucket: Sendable {
    private enum Keys: Sendable {
        /// Called for each request, so that replaced keys take effect at once.
        case given(@Sendable () throws(BucketError) -> BucketCredentials)
        case renewed(CredentialSource)
    }

    public let address: BucketAddress
    private let keys: Keys
    private let now: @Sendable () -> Int64
    private let http: HTTPClient
    private let allowsChecksums: Bool
    /// Whether the last object that arrived had checksum headers. Locked buckets need them, and some servers refuse them.
    private let sendsChecksums: Atomic<Bool>

    /// - Parameter now: the time in seconds since 1970. The server refuses requests whose time is wrong.
    public convenience init(
        _ address: BucketAddress, tls: HTTPClientTLS = HTTPClientTLS(), proxy: HTTPProxy? = nil,
        now: @escaping @Sendable () -> Int64,
        credentials: @escaping @Sendable () throws(BucketError) -> BucketCredentials
    ) {
        self.init(address, tls: tls, proxy: proxy, allowsChecksums: true, now: now, keys: .given(credentials))
    }

    /// - Parameter allowsChecksums: false never sends checksum headers. The signature still covers the content.
    package convenience init(
        _ address: BucketAddress, source: CredentialSource, tls: HTTPClientTLS = HTTPClientTLS(),
        proxy: HTTPProxy? = nil, allowsChecksums: Bool = true, now: @escaping @Sendable () -> Int64
    ) {
        self.init(address, tls: tls, proxy: proxy, allowsChecksums: allowsChecksums, now: now, keys: .renewed(source))
    }

    private init(
        _ address: BucketAddress, tls: HTTPClientTLS, proxy: HTTPProxy?, allowsChecksums: Bool,
        now: @escaping @Sendable () -> Int64, keys: Keys
    ) {
        self.address = address
        self.keys = keys
        self.now = now
        self.allowsChecksums = allowsChecksums
        sendsChecksums = Atomic(allowsChecksums)
        http = HTTPClient(
            configuration: .init(
                tls: tls, proxy: proxy, limits: HTTPTimeLimits(connect: .seconds(10), total: .seconds(60)),
                maximumBodyBytes: 1 << 20))
    }

    /// Writes an object, or replaces it.
    public func put(_ name: String, _ content: [UInt8]) async throws(BucketError) {
        let credentials = try await credentials()
        let hasChecksum = sendsChecksums.load(ordering: .relaxed)
        let response = try await send(name, content, as: credentials, withChecksum: hasChecksum)
        if (200..<300).contains(response.status) { return }
        // Servers name a header that they miss or do not know in many ways, but with these statuses.
        if allowsChecksums, [400, 501].contains(response.status) {
            let second = try await send(name, content, as: credentials, withChecksum: !hasChecksum)
            if (200..<300).contains(second.status) { return sendsChecksums.store(!hasChecksum, ordering: .relaxed) }
        }
        if case .renewed(let source) = keys, [400, 401, 403].contains(response.status) { await source.doubt() }
        let reason = ServiceAnswer(response.body).reason(hiding: credentials.secrets)
        throw BucketError("bucket \(address.bucket) refused \(name) with status \(response.status)\(reason)")
    }

    private func credentials() async throws(BucketError) -> AWSCredentials {
        switch keys {
        case .given(let read):
            let keys = try read()
            return AWSCredentials(accessKey: keys.accessKey, secretKey: keys.secretKey, sessionToken: keys.sessionToken)
        case .renewed(let source):
            do throws(AWSError) {
                return try await source.credentials(at: now())
            } catch {
                throw BucketError("there are no keys for bucket \(address.bucket), because \(error)")
            }
        }
    }

    private func send(
        _ name: String, _ content: [UInt8], as credentials: AWSCredentials, withChecksum: Bool
    ) async throws(BucketError) -> HTTPResponse {
        let server = try address.server()
        let path = server.path + address.path(of: name)
        let headers = RequestSigner(credentials: credentials, region: address.region, service: "s3").sign(
            "PUT", host: server.host, path: path, headers: withChecksum ? Self.checksum(of: content) : [],
            body: content, at: now())
        do throws(HTTPError) {
            return try await http.send(
                HTTPRequest(method: "PUT", url: server.origin + path, headers: headers, body: content))
        } catch {
            throw BucketError("bucket \(address.bucket) cannot be reached: \(error)")
        }
    }

    private static func checksum(of content: [UInt8]) -> [(String, String)] {
        [
            ("x-amz-checksum-sha256", Base64.encode(Digest.sha256(content))),
            ("x-amz-sdk-checksum-algorithm", "SHA256"),
        ]
    }

    public func shutdown() async { await http.shutdown() }
}
