import InterlockAPI
import JSON

/// The extended resources that the LimitRanges of a namespace give to each container that does not name them. Kubernetes adds
/// them to pods, so no template shows them.
package struct DefaultDevices: Sendable, Hashable {
    package static let source: TargetKind = TargetKind(group: "", name: "LimitRange")

    private var limits: [String: JSONValue] = [:]

    /// Kubernetes takes any of several defaults, so the largest counts.
    package init(of ranges: [JSONValue]) {
        for item in ranges.flatMap({ $0[path: "spec", "limits"]?.arrayValue ?? [] }) where item["type"] == "Container" {
            // A maximum without a default is also the default.
            let defaults: JSONValue = (item["max"] ?? [:]).merging(patch: item["default"] ?? [:])
            for (name, value) in defaults.objectValue ?? [:]
            where name.contains("/") && Self.number(value) > limits[name].map(Self.number) ?? 0 {
                limits[name] = value
            }
        }
    }

    private static func number(_ value: JSONValue) -> Double { Double(value.stringValue ?? value.text()) ?? .infinity }

    /// - Parameter pod: a PodSpec.
    func added(to pod: JSONValue) -> JSONValue {
        guard !limits.isEmpty else { return pod }
        var result: JSONValue = pod
        for field in ["initContainers", "containers"] {
            guard let containers = pod[field]?.arrayValue else { continue }
            result[field] = .array(
                containers.map { container in
                    let missing: [(String, JSONValue)] = limits.filter {
                        container[path: "resources", "limits", $0.key] == nil
                    }.map { ($0, $1) }
                    return container.merging(patch: ["resources": ["limits": .object(JSONObject(missing))]])
                })
        }
        return result
    }
}
