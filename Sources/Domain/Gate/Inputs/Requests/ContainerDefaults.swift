import InterlockAPI
import JSON
import KubeCore

/// The resources that the LimitRanges of a namespace give to each container that does not name them. Kubernetes adds
/// them to pods, so no template shows them.
package struct ContainerDefaults: Sendable, Hashable {
    package static let source: TargetKind = TargetKind(group: "", name: "LimitRange")

    /// Of extended resources.
    private var limits: [String: JSONValue] = [:]
    /// Of CPUs and memory.
    private var requests: [String: JSONValue] = [:]
    /// Whether pods of the change's target are older than these defaults, so that their replacements get more devices.
    package var isNew: Bool = false

    /// The least that those pods have got.
    private var earlierLimits: [String: JSONValue] = [:]

    package var hasDevices: Bool { !limits.isEmpty }

    /// What the running pods have certainly got.
    var ofRunningPods: ContainerDefaults {
        var earlier: ContainerDefaults = self
        if isNew { earlier.limits = earlierLimits }
        return earlier
    }

    /// One LimitRange with the same defaults, for a record; nil without any.
    var range: JSONValue? {
        guard hasDevices || !requests.isEmpty else { return nil }
        return ["spec": ["limits": [["type": "Container", "default": limits.json, "defaultRequest": requests.json]]]]
    }

    /// Kubernetes takes any of several defaults, so the largest counts.
    package init(of ranges: [JSONValue]) {
        for item in ranges.flatMap({ $0[path: "spec", "limits"]?.arrayValue ?? [] }) where item["type"] == "Container" {
            // A maximum without a default is also the default.
            let defaults: JSONValue = (item["max"] ?? [:]).merging(patch: item["default"] ?? [:])
            for (name, value) in defaults.objectValue ?? [:]
            where name.contains("/") && PodDevices.amount(value) > PodDevices.amount(limits[name] ?? 0) {
                limits[name] = value
            }
            for (name, unit) in PodRequests.units {
                guard let value = item["defaultRequest"]?[name] ?? defaults[name] ?? item["min"]?[name] else {
                    continue
                }
                requests[name] = [value, requests[name] ?? 0].max {
                    PodDevices.amount($0, unit: unit) < PodDevices.amount($1, unit: unit)
                }
            }
        }
    }

    /// Notes whether a replacement of one of these pods would get more than it has.
    package mutating func compare(with pods: [PodView]) {
        let containers: [(JSONValue, JSONValue)] = pods.flatMap {
            zip($0.containerSpecs, PodView(["spec": Self.withoutDefaults($0)]).containerSpecs)
        }
        for (name, value) in limits {
            let least: Int = containers.filter { $1[path: "resources", "limits", name] == nil }
                .map { PodDevices.amount($0.0[path: "resources", "limits", name] ?? 0) }.reduce(
                    PodDevices.amount(value), min)
            earlierLimits[name] = least.json
            if least < PodDevices.amount(value) { isNew = true }
        }
    }

    /// The PodSpec without the extended resources of earlier defaults. Kubernetes lists those in an annotation:
    /// `LimitRanger plugin set: cpu, nvidia.com/gpu limit for container main; …`.
    static func withoutDefaults(_ pod: PodView) -> JSONValue {
        let note: String = pod.object[path: "metadata", "annotations", "kubernetes.io/limit-ranger"]?.stringValue ?? ""
        let entries: [[Substring]] = note.split(separator: ";").map { $0.split(whereSeparator: ", ".contains) }
        return patchingLimits(of: pod.spec) { container in
            entries.filter { $0.last.map(String.init) == container["name"]?.stringValue }.joined()
                .filter { $0.contains("/") }.withoutRepetition.map { (String($0), .null) }
        }
    }

    /// - Parameter pod: a PodSpec.
    func added(to pod: JSONValue) -> JSONValue {
        guard hasDevices || !requests.isEmpty else { return pod }
        // Kubernetes requests the limit where a request is missing, so a limit can stand for a default request.
        let all: [String: JSONValue] = limits.merging(requests) { first, _ in first }
        return Self.patchingLimits(of: pod) { container in
            all.filter { container[path: "resources", "limits", $0.key] == nil }.map { ($0, $1) }
        }
    }

    private static func patchingLimits(of pod: JSONValue, with patch: (JSONValue) -> [(String, JSONValue)]) -> JSONValue
    {
        var result: JSONValue = pod
        for field in ["initContainers", "containers"] {
            guard let containers = pod[field]?.arrayValue else { continue }
            result[field] = .array(
                containers.map { $0.merging(patch: ["resources": ["limits": .object(JSONObject(patch($0)))]]) })
        }
        return result
    }
}

extension TargetChange {
    /// The pod that it deletes, if an owner will replace it.
    package var replacedPod: PodView? {
        guard kind == .pod, operation == .delete, state.owner != nil else { return nil }
        let pod = PodView(object(with: before ?? [:]))
        return pod.isFinished ? nil : pod
    }

    /// The pods that an update can replace; nil if it only scales or stops its target. Without a selector, as for the kinds of
    /// many operators, they are all pods of the namespace.
    package var replaceablePods: Neighbors.Query? {
        guard before != nil, operation != .delete, ![.pod, .job, .cronJob].contains(kind),
            JSONDifference.between(before: before, after: after).contains(where: {
                !$0.stopsOrShrinks && !["/replicas", "/revisionHistoryLimit"].contains($0.path)
                    && ($0.path != "/paused" || $0.to != true)
            })
        else { return nil }
        return .pods(before?[path: "selector", "matchLabels"].texts ?? [:])
    }
}
