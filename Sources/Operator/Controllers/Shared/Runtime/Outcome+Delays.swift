import KubeRuntime

extension Outcome {
    /// Soon, when the cache shows the newer version of the object.
    static let requeue = Outcome.after(.requeueDelay)
    /// A fallback for an interrupted watch. Normally the cache's next change reconciles the object sooner.
    static let outdatedCache = Outcome.after(.seconds(5))

    /// The policy's arrival in the cache reconciles most objects earlier.
    static let outdatedPolicies = Outcome.after(.milliseconds(250))

    /// This outcome, but no later than `delay`.
    func atLatest(after delay: Duration) -> Outcome {
        switch self {
        case .done, .waitForChange: .after(delay)
        case .after(let other): .after(min(other, delay))
        }
    }

    /// Of two outcomes, the one that reconciles earlier.
    func sooner(_ other: Outcome) -> Outcome {
        switch (self, other) {
        case (.after(let one), .after(let two)): .after(min(one, two))
        case (.after, _): self
        case (_, .after): other
        case (.done, .done): .done
        default: .waitForChange
        }
    }
}

extension Duration {
    /// The object changed since it was read. The cache has the new version soon.
    static let requeueDelay = Duration.milliseconds(20)
}
