import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// The output of `list`.
package enum ObjectTable {
    package static func lines(_ objects: [GuardedObject], showsNamespaces: Bool, now: Timestamp) -> [String] {
        var table = Table((showsNamespaces ? ["NAMESPACE"] : []) + ["OBJECT", "STATE", "AGE", "WHAT"])
        for object in objects {
            let age = Timestamp(parsing: object.metadata.creationTimestamp ?? "").map { Age.text(max(.zero, now - $0)) }
            table.add(
                (showsNamespaces ? [object.metadata.namespace] : [])
                    + [object.shortName, object.state, age ?? "", text(of: object)])
        }
        return table.lines()
    }

    package static func lines(_ policies: [HaltState]) -> [String] {
        var table = Table("POLICY", "MODE", "HALTED", "MATCHES")
        for policy in policies {
            table.add(policy.policy, policy.enforcement.rawValue, policy.isHalted ? "yes" : "no", policy.scope)
        }
        return table.lines()
    }

    /// What a task does, or what a pool or an agent has now.
    static func text(of object: GuardedObject) -> String {
        if object.kind == AgentTask.kind { return object.summary?.briefText ?? object.objective ?? "" }
        if let serving = object.rollout?.serving, !serving.isEmpty { return "serves \(serving)" }
        guard let capacity = object.capacity, let size = capacity.size else { return "" }
        return size + ", " + (capacity.hourlyCost.map { "\($0.text) \(capacity.currency ?? "") an hour" } ?? "no price")
    }
}
