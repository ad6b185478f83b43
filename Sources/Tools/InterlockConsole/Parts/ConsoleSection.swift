import InterlockAPI
import KubeCore
import Text

/// A group of pages. The raw value is the path of its first page.
enum ConsoleSection: String, Sendable, CaseIterable {
    case approvals = "/"
    case tasks = "/tasks"
    case pools = "/pools"
    case money = "/money"
    case agents = "/agents"
    case writes = "/writes"
    case policies = "/policies"
    case schedules = "/schedules"
    case activity = "/activity"
    case halt = "/halt"
    case search = "/search"

    var path: String { rawValue }

    /// The path of an object's page, as in `/agenttask/shop/fix-latency`.
    static func path(of kind: ResourceKind, _ key: ObjectKey) -> String {
        "/\(kind.kind.lowercased())/\(PercentEncoding.encode(key.namespace))/\(PercentEncoding.encode(key.name))"
    }

    /// The page of a change's target; nil if the console has none for its kind.
    static func path(of kind: TargetKind, _ key: ObjectKey) -> String? {
        if kind == .gpuNodePool { return path(of: GPUNodePool.kind, key) }
        return kind == .agentConfig ? path(of: AgentConfig.kind, key) : nil
    }
}
