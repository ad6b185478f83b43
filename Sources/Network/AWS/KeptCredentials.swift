/// Decides how long keys are used, and when new ones are fetched. Times are seconds since 1970.
struct KeptCredentials: Sendable {
    /// Between two fetches, so that an outage does not become a flood.
    static let pause: Int64 = 5
    /// Keys without a known end can still be replaced in their file.
    static let endlessUse: Int64 = 60
    /// Keys are renewed this long before their end, which leaves time for an outage and for clocks that differ.
    static let margin: Int64 = 600

    private var keys: AWSCredentials?
    private var failure: AWSError?
    private var fetchedAt: Int64 = 0
    private var renewsAt: Int64 = 0

    /// What a request gets now; nil if keys must be fetched first.
    func answer(at now: Int64) -> Result<AWSCredentials, AWSError>? {
        guard (fetchedAt..<renewsAt).contains(now) else { return nil }
        if let keys, keys.expiry.map({ now < $0 }) ?? true { return .success(keys) }
        return failure.map { .failure($0) }
    }

    /// Takes the result of a fetch, and returns what a request gets. After a failure, the old keys serve until they end.
    mutating func record(_ result: Result<AWSCredentials, AWSError>, at now: Int64) -> Result<AWSCredentials, AWSError>
    {
        fetchedAt = now
        renewsAt = now + Self.pause
        switch result {
        case .success(let new):
            (keys, failure) = (new, nil)
            let use = new.expiry.map { max($0 - now - Self.margin, ($0 - now) / 2) } ?? Self.endlessUse
            renewsAt = now + max(use, 1)
        case .failure(let error):
            failure = error
        }
        return answer(at: now) ?? result
    }

    /// A server refused the keys: their session may have been revoked before its end.
    mutating func doubt() { renewsAt = min(renewsAt, fetchedAt + Self.pause) }
}
