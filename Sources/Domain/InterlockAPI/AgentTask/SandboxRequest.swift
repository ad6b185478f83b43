import KubeCore

/// A place to work for the agent, from kubernetes-sigs/agent-sandbox.
public struct SandboxRequest: SchemaObject {
    public var warmPool = ""
    public var timeout: DurationString?

    public init() {}

    public init(warmPool: String, timeout: DurationString? = nil) {
        (self.warmPool, self.timeout) = (warmPool, timeout)
    }

    public static let fields: [Field<Self>] = [
        .required(
            "warmPool", \.warmPool, "SandboxWarmPool in the task's namespace that provides the sandbox.",
            .minimumLength(1), .maximumLength(253)),
        .optional("timeout", \.timeout, "The task fails if the sandbox is not ready after this time. Default: 10m."),
    ]
}

/// The sandbox of a task.
public struct SandboxStatus: SchemaObject {
    public var claim = ""
    public var name: String?
    public var addresses: [String] = []
    public var from: Timestamp?
    public var endedAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("claim", \.claim, "SandboxClaim of the task."),
        .optional("name", \.name, "Sandbox that is bound to the claim."),
        .collection("addresses", \.addresses, "IP addresses of the sandbox.", .atomicItems),
        .optional("from", \.from, "When Interlock created the claim."),
        .optional("endedAt", \.endedAt, "When Interlock deleted the claim."),
    ]
}
