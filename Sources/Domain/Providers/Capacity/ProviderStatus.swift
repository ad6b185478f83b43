/// The progress of a provider with one pool.
public struct ProviderStatus: Sendable, Hashable {
    public var isReady: Bool
    /// For programs: `Ready`, a reason of `ProvisioningError`, or the current state.
    public var reason: String
    /// The requested size. Like `readyReplicas`, it counts GPUs if the pool does.
    public var replicas: Int
    public var readyReplicas: Int
    /// Every machine that costs money, also if it is not ready or drains. Sorted by creation and name.
    public var nodes: [PoolMachine]
    /// Whether the provider cannot tell which machines exist. `nodes` is empty then.
    public var areNodesUnknown: Bool = false
    /// Requested nodes that the provider should have made, and that do not exist.
    public var missing: Int
    /// For people.
    public var message: String
    /// The provider's own error message; nil if there is none.
    public var providerMessage: String?
    /// Whether Interlock sets the limits of an autoscaler instead of a size.
    public var isAutoscaled: Bool = false
    /// What the target's author allows beyond the admitted spec, in fields that Interlock does not own.
    public var drift: String?

    public init(
        isReady: Bool, reason: String, replicas: Int, readyReplicas: Int, nodes: [PoolMachine] = [], missing: Int = 0,
        message: String, providerMessage: String? = nil
    ) {
        self.isReady = isReady
        self.reason = reason
        self.replicas = replicas
        self.readyReplicas = readyReplicas
        self.nodes = nodes
        self.missing = missing
        self.message = message
        self.providerMessage = providerMessage
    }
}

/// The state of a pool, and its explanation.
struct ProviderProgress {
    var reason: String
    var message: String
    var isReady = false
    var providerMessage: String?

    init(_ reason: String, _ message: String, isReady: Bool = false, providerMessage: String? = nil) {
        self.reason = reason
        self.message = message
        self.isReady = isReady
        self.providerMessage = providerMessage
    }
}
