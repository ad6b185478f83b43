import Gate
import JSON

/// The devices that pods ask for. Pods that are alike in this are only counted, and the others are dropped.
struct PodRequests: Sendable {
    struct Request: Sendable, Hashable {
        /// Nil while the pod waits for one.
        var node: String?
        var namespace: String
        /// Without claims.
        var devices: PodDevices
    }

    /// Pods that have ended hold no device.
    static let selector: String = "status.phase!=Succeeded,status.phase!=Failed"

    /// The number of pods.
    private(set) var counts: [Request: Int] = [:]
    /// The nodes of pods that have ResourceClaims.
    private(set) var nodesWithClaims: Set<String> = []

    mutating func add(pod: PackedJSON) {
        guard let spec = pod["spec"] else { return }
        let node = spec.string(at: "nodeName").flatMap { $0.isEmpty ? nil : $0 }
        if let node, spec["resourceClaims"]?.elements?.isEmpty == false { nodesWithClaims.insert(node) }
        var needed: JSONObject = [:]
        needed["overhead"] = spec["overhead"]?.value
        for field in ["initContainers", "containers"] {
            needed[field] = spec[field]?.elements.map { .array($0.map(Self.resources)) }
        }
        let devices = PodDevices(pod: .object(needed), annotations: PodDevices.annotations(of: pod))
        let namespace = pod.string(at: "metadata", "namespace") ?? ""
        guard !devices.isEmpty, !PodDevices.reservationNamespaces.contains(namespace) else { return }
        counts[Request(node: node, namespace: namespace, devices: devices), default: 0] += 1
    }

    /// A container without its environment, volumes and probes, which are most of it.
    private static func resources(ofContainer container: PackedJSON) -> JSONValue {
        [
            "resources": container["resources"]?.value ?? .null,
            "restartPolicy": container["restartPolicy"]?.value ?? .null,
        ]
    }
}
