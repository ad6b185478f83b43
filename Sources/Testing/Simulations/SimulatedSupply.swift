import JSON

/// The available capacity of a simulated cloud. A test can change it at any time, for example to delay machines.
public struct SimulatedSupply: Sendable, Hashable {
    /// The maximum number of machines per object; nil means no limit.
    public var machines: Int?
    /// The number of machines that have become ready nodes; nil means all.
    public var nodes: Int?
    /// The provider's reason for missing machines.
    public var reason = ""
    public var message = ""
    /// Whether a drain ends. Otherwise surplus machines stay.
    public var drains = true
    /// The number of nodes that pods need. Some providers create no more than that, and remove none of them by themselves.
    public var demand = 1_000
    /// The resources of each machine. Nil means that machines report none, and that only limits for nodes count.
    public var resources: SimulatedResources?
    /// The resources of single instance types. They count before `resources`.
    public var types: [String: SimulatedResources] = [:]
    /// Whether the provider takes one more step with the limits that it saw before, unless the template has changed.
    public var limitsLag: Bool = false

    public init() {}

    /// Unlimited capacity without a delay.
    public static let plenty = SimulatedSupply()

    /// A limited number of machines, with the provider's reason.
    public static func only(
        _ machines: Int, reason: String = "InsufficientCapacity", message: String = "no capacity of this type"
    ) -> SimulatedSupply {
        var supply = SimulatedSupply()
        supply.machines = machines
        supply.reason = reason
        supply.message = message
        return supply
    }

    /// Pods for this number of nodes, on machines that Karpenter counts against each limit.
    public static func busy(_ nodes: Int, on types: [String: SimulatedResources]) -> SimulatedSupply {
        var supply = SimulatedSupply()
        supply.demand = nodes
        supply.types = types
        return supply
    }

    /// Machines that start, but never become nodes.
    public static var unjoined: SimulatedSupply {
        var supply = SimulatedSupply()
        supply.nodes = 0
        return supply
    }

    /// Surplus machines are never removed.
    public static var stuck: SimulatedSupply {
        var supply = SimulatedSupply()
        supply.drains = false
        return supply
    }
}

/// The resources of each machine, which Karpenter counts against the limits of a NodePool.
public struct SimulatedResources: Sendable, Hashable {
    public var cpus: Int
    /// The number that the cloud reports before the machine is a node.
    public var gpus: Int
    /// The number that the node reports. It differs if GPUs are shared or divided.
    public var advertisedGPUs: Int
    /// The resource under which the GPUs are offered.
    public var resource: String

    public init(cpus: Int, gpus: Int, advertisedGPUs: Int, resource: String = "nvidia.com/gpu") {
        self.resource = resource
        self.cpus = cpus
        self.gpus = gpus
        self.advertisedGPUs = advertisedGPUs
    }

    func capacity(isNode: Bool) -> [String: Int] {
        ["cpu": cpus, resource: isNode ? advertisedGPUs : gpus]
    }

    func json(isNode: Bool) -> JSONValue {
        .object(
            JSONObject(capacity(isNode: isNode).sorted { $0.key < $1.key }.map { ($0.key, .string("\($0.value)")) }))
    }
}
