import KubeCore

extension Status {
    /// Whether the authorizer refused the request. Admission policies, webhooks and quotas also answer 403.
    var isMissingRight: Bool { hasCode(.forbidden) && message.contains(#/User ".*" cannot \w+ resource/#) }
}
