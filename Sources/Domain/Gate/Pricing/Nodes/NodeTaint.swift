import JSON

/// A taint that keeps pods off a node.
struct NodeTaint: Sendable, Hashable {
    let key: String
    let value: String
    let effect: String

    /// Kubernetes, autoscalers and Interlock set these while a node starts, is unwell or leaves. The node, or the one
    /// that replaces it, takes pods again later.
    private static let passing: [String] = [
        "node.kubernetes.io/", "node.cloudprovider.kubernetes.io/", "node.cluster.x-k8s.io/", "karpenter.sh/",
        "ToBeDeletedByClusterAutoscaler", "startup-taint.", "status-taint.", "ignore-taint.", "interlock.dev/leaving",
    ]

    /// - Parameter list: the taints of a Node, or of a NodePool's template.
    static func lasting(in list: JSONValue?) -> [NodeTaint] { all(in: list).filter(\.isLasting) }

    /// Those that keep pods off a Node only for now. A cordon counts before Kubernetes has added its taint.
    static func temporary(in list: JSONValue?, isCordoned: Bool) -> [NodeTaint] {
        let cordon = NodeTaint(key: "node.kubernetes.io/unschedulable", value: "", effect: "NoSchedule")
        return all(in: list).filter { !$0.isLasting && $0 != cordon } + (isCordoned ? [cordon] : [])
    }

    private static func all(in list: JSONValue?) -> [NodeTaint] {
        let taints: [NodeTaint] = (list?.arrayValue ?? []).map { taint in
            NodeTaint(
                key: taint["key"]?.stringValue ?? "", value: taint["value"]?.stringValue ?? "",
                effect: taint["effect"]?.stringValue ?? "")
        }
        return taints.filter { $0.effect == "NoSchedule" || $0.effect == "NoExecute" }
            .sorted { ($0.key, $0.effect) < ($1.key, $1.effect) }
    }

    private var isLasting: Bool { !key.hasSuffix("/agent-not-ready") && !Self.passing.contains { key.hasPrefix($0) } }

    /// - Parameter toleration: an entry of a pod's `tolerations`.
    func isTolerated(by toleration: JSONValue) -> Bool {
        guard toleration.label("effect") ?? effect == effect, toleration.label("key") ?? key == key else {
            return false
        }
        // Every other operator counts as `Exists`, so that no node is left out by mistake.
        return toleration.label("operator") ?? "Equal" != "Equal" || toleration.label("value") ?? "" == value
    }
}
