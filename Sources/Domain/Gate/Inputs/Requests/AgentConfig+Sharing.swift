import InterlockAPI
import KubeCore

/// An AgentConfig in the controller's namespace can register its agent for other namespaces. Only administrators can write
/// there, so no team can send its own agent into the namespace of another.
extension AgentConfig {
    /// Whether the agent may act in a namespace other than its own. Removing a namespace takes effect at once, and adding one
    /// when the edit is admitted.
    ///
    /// - Parameter labels: of the namespace; nil if they are unknown, so that no selector matches.
    package func isShared(with namespace: String, labels: [String: String]?) -> Bool {
        [spec, status.admitted ?? spec].allSatisfy { spec in
            spec.namespaces.contains(namespace)
                || spec.namespaceSelector.map { $0.isUsable && labels.map($0.matches) == true } == true
        }
    }
}

extension AgentConfigSpec {
    package var isShared: Bool { !namespaces.isEmpty || namespaceSelector != nil }
}
