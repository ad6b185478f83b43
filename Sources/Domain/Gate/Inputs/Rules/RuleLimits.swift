/// What expressions may cost. The same limits as for an admission policy of Kubernetes.
enum RuleLimits {
    static let perExpression: UInt64 = 1_000_000
    static let perPolicy: UInt64 = 10_000_000
}
