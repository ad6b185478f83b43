import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Text

/// What agents still run during a halt, and what that costs.
package struct AgentWorkReport {
    private let work: [AgentWork]

    package init(_ work: [AgentWork]) { self.work = work }

    /// All of them, because a person decides on this list.
    package var lines: [String] {
        guard !work.isEmpty else { return ["Interlock has no record of running workloads of these agents."] }
        var total = WorkloadLease()
        total.hourly = work.compactMap(\.lease.hourly).reduce(.zero, +)
        total.currency = work.lazy.compactMap(\.lease.currency).first
        let bound: String =
            work.contains { $0.lease.hourly == nil } ? "more than " : work.allSatisfy(\.isLeased) ? "" : "about "
        let cost: String = total.hourly == .zero ? "" : ", for \(bound)\(total.costText)"
        return ["Agents still run \(NumberText.count(work.count, "workload"))\(cost):"]
            + work.map { item in
                let lease: WorkloadLease = item.lease
                let estimate: String = item.isLeased || lease.hourly == nil ? "" : "about "
                return "  "
                    + printable(
                        "\(lease.namespace)/\(lease.title) of \(lease.agent ?? "an agent") (\(estimate)\(lease.costText)): \(Self.state(of: item))"
                    )
            }
    }

    package var json: JSONValue {
        .array(
            work.map { item in
                let stored: JSONValue = item.lease.json
                var members = JSONObject()
                for field in ["namespace", "kind", "name", "agent", "hourly", "currency", "until"] {
                    members[field] = stored[field]
                }
                (members["leased"], members["canEnd"]) = (.bool(item.isLeased), .bool(item.canEnd))
                members["message"] = .string(Self.state(of: item))
                return .object(members)
            })
    }

    private static func state(of item: AgentWork) -> String {
        var text: String = end(of: item)
        guard item.canEnd else { return text }
        let others: Set<String> = Set(item.shares.compactMap(\.agent)).subtracting([item.lease.agent ?? ""])
        if !others.isEmpty { text += "; that includes the additions of \(others.sorted().joined(separator: ", "))" }
        return text + (item.hasLargerPods ? "; an agent has also enlarged its pods, so undo that yourself" : "")
    }

    private static func end(of item: AgentWork) -> String {
        if item.isDoubtful {
            return
                "it is unknown whether this policy matches it; to end it, halt all agents, or a policy that names this one"
        }
        guard item.canEnd else { return "Interlock cannot take back what the agent added, so undo that yourself" }
        if item.isPart {
            return "other agents keep what they added; ending the rest \(item.lease.ending.words())"
        }
        guard item.isLeased else { return "it has no lease; ending it \(item.lease.ending.words())" }
        return item.lease.message ?? item.lease.summary
            + (item.lease.ending.isCreated == true ? "" : ", or when the halt ends if that is later")
    }
}
