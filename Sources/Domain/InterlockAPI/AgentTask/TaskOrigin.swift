/// The marks that Interlock's own clients put on the tasks that they create. Every requester can write them, so they
/// permit nothing.
package enum TaskOrigin {
    // Agents may write no labels or annotations of interlock.dev.
    /// The key that an agent gave its request over MCP.
    package static let keyAnnotation: String = "interlock-request-key"
    /// The digest of the user and the spec as it was asked for over MCP. A renewal changes the spec, and not this.
    package static let contentLabel: String = "interlock-request"
    /// On the object of a dry run: the caller wants to see the stored object, and asks for the verdict with a task.
    package static let previewAnnotation: String = "interlock-preview"

    /// How long after its creation an ended task still answers a request without a key: longer than any client waits.
    package static let repetitionTime: Duration = .seconds(120)
    /// How long after its creation retention keeps a task that has a key.
    package static let keyTime: Duration = .seconds(86_400)
    /// Begins the address of a workload of Kueue in `spec.context`.
    package static let kueueScheme: String = "kueue:"
}
