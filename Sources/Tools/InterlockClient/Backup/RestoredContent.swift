import Gate
import InterlockAPI
import JSON
import KubeCore

/// The spec and labels of an object that both the backup and the cluster have, by the owners of its fields.
///
/// The cluster's object keeps each field that it has an owner for, and the backup adds the fields that no manifest had
/// set. A sync after the restore has the same result, so their order does not matter.
struct RestoredContent {
    /// The field manager of a restore. It owns what it writes only until the restore gives the fields back.
    static let manager: String = "kubectl-interlock-restore"

    private let item: Backup.Item
    private let live: JSONValue
    /// Those of the cluster's object.
    private let entries: [JSONValue]
    /// The managers of the backup without a manifest: tasks, and people with `kubectl edit`.
    private let editors: [JSONValue]
    private let fields: OwnedFields

    init(_ item: Backup.Item, live: JSONValue) {
        (self.item, self.live) = (item, live)
        entries = Self.entries(of: live).filter { $0["manager"] != .string(Self.manager) }
        editors = Self.entries(of: item.object).filter { !Self.hasManifest($0) }
        fields = OwnedFields(editors).subtracting(OwnedFields(entries))
    }

    /// Whether a GitOps tool, Helm or `kubectl apply` has written the cluster's object.
    var isFromManifest: Bool { entries.contains { Self.hasManifest($0) && OwnedFields([$0]).tree != nil } }

    var saved: JSONValue { content(of: item.object) }

    var current: JSONValue { content(of: live) }

    /// The backup's content without a pending change, whose author a restore cannot prove.
    var admitted: JSONValue { item.admittedSpec.map { saved.replacingSpec(by: item.normalized($0)) } ?? saved }

    /// The cluster's content with the fields of the backup.
    var merged: JSONValue { content(of: fields.copying(from: admitted, to: current)) }

    /// The cluster's whole object with the fields of the backup.
    var object: JSONValue { fields.copying(from: admitted, to: live) }

    /// Whether the backup has a pending change in its own fields.
    var dropsPendingChange: Bool { content(of: fields.copying(from: saved, to: current)) != merged }

    /// Whether a spec that the cluster has admitted lacks nothing but the fields of the backup.
    func leadsToAdmitted(_ spec: JSONValue) -> Bool {
        content(of: fields.copying(from: admitted, to: current.replacingSpec(by: spec)))["spec"] == admitted["spec"]
    }

    /// The owners after the restore. Otherwise, tasks and GitOps tools would conflict with the object's creator.
    var managedFields: JSONValue? {
        guard isFromManifest else { return item.object[path: "metadata", "managedFields"] }
        var all: [JSONValue] = entries
        for var entry in editors {
            guard let own = OwnedFields([entry]).subtracting(OwnedFields(entries)).tree else { continue }
            let same: Int? = all.firstIndex { other in
                ["manager", "operation", "subresource", "apiVersion"].allSatisfy { other[$0] == entry[$0] }
            }
            entry["fieldsV1"] = (same.flatMap { all.remove(at: $0)["fieldsV1"] } ?? [:]).merging(patch: own)
            all.append(entry)
        }
        return .array(all)
    }

    /// Such as `spec.replicas, spec.floor`, for messages.
    static func differences(_ one: JSONValue, _ other: JSONValue) -> String {
        let paths: [String] = JSONDifference.between(before: one, after: other).map {
            ((try? JSONPointer(parsing: $0.path))?.tokens ?? [$0.path]).joined(separator: ".")
        }
        return paths.prefix(3).joined(separator: ", ") + (paths.count > 3 ? " and \(paths.count - 3) more fields" : "")
    }

    /// Policies select by labels, so they belong to what was admitted.
    private func content(of object: JSONValue) -> JSONValue {
        var labels: JSONObject = object[path: "metadata", "labels"]?.objectValue ?? [:]
        labels.removeAll { $0.key.hasPrefix("velero.io/") }
        var spec: JSONValue = item.normalized(object["spec"] ?? [:])
        // A restore suspends schedules.
        if item.kind == ScheduledTask.kind { spec["suspend"] = nil }
        return ["metadata": ["labels": .object(labels)], "spec": spec]
    }

    private static func entries(of object: JSONValue) -> [JSONValue] {
        object[path: "metadata", "managedFields"]?.arrayValue ?? []
    }

    private static func hasManifest(_ entry: JSONValue) -> Bool { FieldManager(entry: entry)?.hasManifest == true }
}

extension JSONValue {
    fileprivate func replacingSpec(by spec: JSONValue) -> JSONValue {
        var content = self
        content["spec"] = spec
        return content
    }
}
