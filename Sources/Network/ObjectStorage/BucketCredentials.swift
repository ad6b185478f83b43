import AWS

/// The keys of an S3 account.
public struct BucketCredentials: Sendable, Hashable {
    public var accessKey: String
    public var secretKey: String
    /// Only for temporary keys.
    public var sessionToken: String?

    public init(accessKey: String, secretKey: String, sessionToken: String? = nil) {
        self.accessKey = accessKey
        self.secretKey = secretKey
        self.sessionToken = sessionToken
    }

    /// From the variables that all tools for S3 read; nil if one is missing.
    public init?(environment: [String: String]) {
        guard let keys = AWSCredentials(environment: environment) else { return nil }
        self.init(accessKey: keys.accessKey, secretKey: keys.secretKey, sessionToken: keys.sessionToken)
    }
}
