import AWS
import Text

/// A bucket, and where its objects are: `s3://audit/interlock`.
public struct BucketAddress: Sendable, Hashable {
    public var bucket: String
    /// In front of all names; empty, or without a slash at the end.
    public var prefix: String
    public var region: String
    /// The server: `https://s3.example.com`, or with a path. Nil for AWS.
    public var endpoint: String?

    /// - Parameter text: `s3://BUCKET` or `s3://BUCKET/PREFIX`.
    public init(_ text: String, region: String = "us-east-1", endpoint: String? = nil) throws(BucketError) {
        guard text.hasPrefix("s3://") else {
            throw BucketError("\(TerminalText.line(text)) is not a bucket; write it as s3://BUCKET/PREFIX")
        }
        let parts = text.dropFirst(5).split(separator: "/", omittingEmptySubsequences: true)
        guard let bucket = parts.first, bucket.count >= 3, bucket.count <= 63,
            bucket.utf8.allSatisfy({
                (0x61...0x7A).contains($0) || (0x30...0x39).contains($0) || $0 == 0x2D || $0 == 0x2E
            })
        else {
            throw BucketError("\(TerminalText.line(text)) has no valid bucket; write it as s3://BUCKET/PREFIX")
        }
        self.bucket = String(bucket)
        prefix = parts.dropFirst().joined(separator: "/")
        self.region = region
        self.endpoint = endpoint
        _ = try server()
    }

    package func server() throws(BucketError) -> AWSEndpoint {
        guard AWSRegion.isValid(region) || region.isEmpty && endpoint != nil else {
            throw BucketError("\"\(TerminalText.line(region, limit: 60))\" is not a region; write it as eu-west-1")
        }
        guard let endpoint else { return AWSEndpoint(service: "s3", region: region) }
        // The text is not repeated, because it may contain a password.
        guard let server = AWSEndpoint(endpoint) else {
            throw BucketError(
                "the bucket's endpoint is not valid; write it as https://s3.example.com, without user, password and query"
            )
        }
        return server
    }

    /// Below the server's own path. With the bucket in it, which every server understands.
    func path(of name: String) -> String {
        let key = prefix.isEmpty ? name : "\(prefix)/\(name)"
        return "/\(bucket)/" + PercentEncoding.encode(key, except: "-._~/")
    }
}
