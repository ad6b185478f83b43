import InterlockAPI
import KubeCore

extension CompiledPolicy {
    /// Whether the policy matches a namespace. Unknown labels match, and a policy that cannot be read matches all.
    ///
    /// - Parameter labels: nil if they are not known.
    public func covers(namespace: String, labels: [String: String]?) -> Bool {
        content.match.namespaceAnswer(namespace, labels: labels) != .no
    }

    /// Whether the policy matches an object, for any requester.
    public func covers(
        _ kind: TargetKind, labels: [String: String], namespace: String, namespaceLabels: [String: String]?
    ) -> Bool {
        content.match.covers(kind, labels: labels, namespace: namespace, namespaceLabels: namespaceLabels)
    }

    /// Whether the policy matches what an agent does in a namespace, whatever the target. Unknown labels match.
    public func covers(_ agent: RequestingAgent?, in namespace: String, labels: [String: String]?) -> Bool {
        min(content.match.namespaceAnswer(namespace, labels: labels), content.match.agentAnswer(agent)) != .no
    }

    /// Whether the policy's `match` may match a request; its match conditions are not evaluated.
    public func mayBeAbout(_ request: ChangeRequest) -> Bool {
        request.changes.contains { answer(for: $0, of: request) != .no }
    }

    /// Whether the policy may match the requester, agent and namespace of a request, whatever it changes.
    public func mayBeAbout(requesterOf request: ChangeRequest) -> Bool {
        content.match.answer(for: request) != .no
    }
}
