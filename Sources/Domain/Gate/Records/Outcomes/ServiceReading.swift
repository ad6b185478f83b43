import InterlockAPI
import JSON
import KubeCore

/// A Service at one moment.
package struct ServiceReading: Sendable {
    private static let labels: String = "/spec/template/metadata/labels/"

    private let object: JSONValue
    /// The ready pods that it selects.
    package var endpoints: [PodView] = []

    package init(_ object: JSONValue) { self.object = object }

    private var name: String { object[path: "metadata", "name"]?.stringValue ?? "" }
    private var selector: [String: String] { object[path: "spec", "selector"].texts }

    private var targetPorts: [JSONValue] {
        object[path: "spec", "ports"]?.arrayValue?.compactMap { $0["targetPort"] } ?? []
    }

    /// Nil if it has no selector.
    package var labelQuery: String? { WorkloadReading.query(for: object[path: "spec", "selector"]) }

    /// Whether a write can take the endpoints of any Service away.
    static func canBeAffected(by write: RecordedWrite) -> Bool {
        if write.kind == .service ? write.verb == .delete : !removedPorts(of: write).isEmpty { return true }
        let parts: [String] = write.kind == .service ? ["/spec/selector", "/spec/ports"] : [labels]
        return write.changes.contains { field in parts.contains(where: field.path.hasPrefix) }
    }

    func isAffected(by write: RecordedWrite) -> Bool {
        guard write.kind != .service else { return write.name == name && Self.canBeAffected(by: write) }
        return targetPorts.contains(where: Self.removedPorts(of: write).contains)
            || Self.previousLabels(of: write).contains { $0.value != nil && selector[$0.key] == $0.value }
    }

    /// What the write has taken from it, as a sentence; nil if nothing is known to be wrong.
    func problem(after write: RecordedWrite, of workload: WorkloadReading) -> String? {
        guard isAffected(by: write), !selector.isEmpty else { return nil }
        var labels: [String: String] = PodView.template(in: workload.object["spec"]).labels
        for (key, value) in Self.previousLabels(of: write) { labels[key] = value }
        guard write.kind == .service || LabelSelector(matchLabels: selector).matches(labels) else { return nil }
        guard endpoints.isEmpty else { return missingPort(after: write) }
        let hadEndpoints: Bool =
            write.kind != .service || write.verb == .delete
            || write.changes.contains { $0.path.hasPrefix("/spec/selector") }
        return hadEndpoints ? "Service \(name) selects no ready pod" : nil
    }

    private static func previousLabels(of write: RecordedWrite) -> [(key: String, value: String?)] {
        write.changes.filter { $0.path.hasPrefix(labels) }.map {
            (ChangedField.steps(of: $0.path).last ?? "", $0.from?.stringValue)
        }
    }

    /// The names of the container ports that a write to a workload has renamed or removed.
    private static func removedPorts(of write: RecordedWrite) -> [JSONValue] {
        write.changes.filter { $0.path.contains("/ports/") }.compactMap {
            $0.path.hasSuffix("/name") ? $0.from : $0.from?["name"]
        }
    }

    /// A port number proves nothing, because pods need not declare their ports.
    private func missingPort(after write: RecordedWrite) -> String? {
        let declared: [JSONValue] = endpoints.flatMap(\.portNames)
        let written: [JSONValue] = write.changes.compactMap {
            $0.path.hasSuffix("/targetPort") ? $0.to : $0.to?["targetPort"]
        }
        let targets: [JSONValue] =
            write.verb == .delete
            ? targetPorts
            : targetPorts.filter((write.kind == .service ? written : Self.removedPorts(of: write)).contains)
        return targets.first { $0.stringValue != nil && !declared.contains($0) }.map {
            "Service \(name) targets the port \($0.text()), which none of its pods has"
        }
    }
}
