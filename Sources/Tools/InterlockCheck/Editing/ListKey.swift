import JSON

/// The member that identifies an element of a list. Positions cannot, because overlays and admission reorder lists.
enum ListKey {
    /// The lists of Kubernetes' own kinds that a strategic merge patch merges, with their keys. It replaces all others.
    private static let mergeKeys: [String: [String]] = [
        "containers": ["name"], "initContainers": ["name"], "ephemeralContainers": ["name"], "env": ["name"],
        "volumes": ["name"], "imagePullSecrets": ["name"], "resourceClaims": ["name"], "schedulingGates": ["name"],
        "volumeMounts": ["mountPath"], "volumeDevices": ["devicePath"], "ports": ["containerPort", "port"],
        "hostAliases": ["ip"], "topologySpreadConstraints": ["topologyKey"], "ownerReferences": ["uid"],
    ]

    /// The key with which all elements of these versions of a list are distinct; nil if there is none.
    static func key(of field: String, in versions: [[JSONValue]]) -> String? {
        // The indexes that an AgentConfig may search have no name.
        first(of: (mergeKeys[field] ?? []) + ["name"] + (field == "retrieval" ? ["index"] : []), in: versions)
    }

    static func isMerged(_ field: String) -> Bool { mergeKeys[field] != nil }

    /// The same among the keys that a strategic merge patch uses.
    static func mergeKey(of field: String, in versions: [[JSONValue]]) -> String? {
        first(of: mergeKeys[field] ?? [], in: versions)
    }

    private static func first(of keys: [String], in versions: [[JSONValue]]) -> String? {
        keys.first { key in
            versions.allSatisfy { list in
                Set(list.compactMap { $0[key] }).subtracting([ContentChange.unknown]).count == list.count
            }
        }
    }
}
