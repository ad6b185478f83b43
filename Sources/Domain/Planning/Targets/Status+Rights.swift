import KubeCore

extension Status {
    /// Whether the authorizer refused the request. Admission policies, webhooks and quotas also answer 403.
    ///
    /// Only the authorizer answers before a large request has been sent, and libcurl then often drops the text of the answer.
    package var isMissingRight: Bool {
        hasCode(.forbidden) && message.contains(#/User ".*" cannot \w+ resource|^the server, or something/#)
    }
}
