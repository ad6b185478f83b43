import JSON

/// The taint that keeps new pods off a node that leaves its pool.
///
/// It is not a cordon, because cancelling a drain must not undo a cordon that somebody else has set.
package enum LeavingTaint {
    package static let key: String = "interlock.dev/leaving"

    /// The merge patch that adds or removes the taint; nil if the Node is as it should be.
    package static func patch(for node: JSONValue, isLeaving: Bool) -> JSONValue? {
        let taints = node[path: "spec", "taints"]?.arrayValue ?? []
        let others = taints.filter { $0["key"]?.stringValue != key }
        guard isLeaving != (others.count < taints.count) else { return nil }
        let own: JSONValue = ["key": .string(key), "effect": "NoSchedule"]
        // The patch replaces the whole list, so it must fail if the list has changed.
        return [
            "metadata": ["resourceVersion": node[path: "metadata", "resourceVersion"] ?? ""],
            "spec": ["taints": .array(others + (isLeaving ? [own] : []))],
        ]
    }
}
