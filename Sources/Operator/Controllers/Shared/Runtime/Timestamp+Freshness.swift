import KubeCore

extension Duration {
    /// How long a response of the API server can be reused by the following steps. A slower step sends a new request.
    /// See `docs/contributing/decisions/0043`.
    static let answerTTL = Duration.seconds(1)
}

extension Timestamp {
    /// Whether a response from this time can still be reused. Also false if the clock was set back.
    func isFresh(at now: Timestamp) -> Bool { self <= now && now < self + .answerTTL }
}
