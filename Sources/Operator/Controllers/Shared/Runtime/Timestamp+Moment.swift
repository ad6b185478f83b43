import KubeCore

extension Duration {
    /// How long an answer of the API server serves the steps that follow it. A slower step asks again.
    static let moment = Duration.seconds(1)
}

extension Timestamp {
    /// False also if the clock was set back.
    func isMomentAgo(at now: Timestamp) -> Bool { self <= now && now < self + .moment }
}
