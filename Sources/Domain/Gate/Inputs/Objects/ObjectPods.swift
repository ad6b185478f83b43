import InterlockAPI
import JSON

/// The images and service accounts of all pods that an object runs.
///
/// They are found by the names of their fields, at any depth: each operator has its own place for pod templates.
struct ObjectPods: Sendable, Hashable {
    private(set) var images: [String] = []
    /// Without the namespace's default.
    private(set) var serviceAccounts: [String] = []

    /// The keys of these maps are user-defined, so they are not searched for field names.
    private static let maps: Set<String> = ["metadata", "matchLabels", "nodeSelector", "selector", "volumeAttributes"]

    /// Nil for no object, and for one whose content is only data.
    init?(in spec: JSONValue?, of kind: TargetKind) {
        guard let spec, kind != .configMap else { return nil }
        collect(spec)
        if kind == .grant { serviceAccounts += spec["serviceAccounts"]?.arrayValue?.compactMap(\.stringValue) ?? [] }
        images = images.withoutRepetition
        serviceAccounts = serviceAccounts.withoutRepetition
    }

    private mutating func collect(_ value: JSONValue) {
        for element in value.arrayValue ?? [] { collect(element) }
        guard let members = value.objectValue else { return }
        // A volume has its image in `reference`.
        if let image = members["image"]?.stringValue ?? members["image"]?["reference"]?.stringValue {
            images.append(image)
        }
        // Kubernetes uses the older field where the newer one is empty.
        let names = ["serviceAccountName", "serviceAccount"].compactMap { members[$0]?.stringValue }
        if let account = names.first(where: { !$0.isEmpty }), account != "default" { serviceAccounts.append(account) }
        for (key, member) in members where !Self.maps.contains(key) { collect(member) }
    }
}
