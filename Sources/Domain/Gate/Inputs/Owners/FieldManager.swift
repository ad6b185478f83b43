import InterlockAPI
import JSON

/// One entry of `metadata.managedFields`, and what its name says about the tool behind it.
///
/// Every client chooses its own name, so this predicts what tools will do. It proves nothing about who wrote a field.
package struct FieldManager: Sendable, Hashable {
    package static let controller: String = "interlock"
    package static let flux: String = "kustomize-controller"
    package static let clusterTopology: String = "capi-topology"

    package let name: String
    package let isApplying: Bool
    /// In the format `FieldsV1`.
    let fields: JSONValue

    private static let tools: [String: (name: String, restores: FieldOwner.Restoration)] = [
        flux: ("Flux", .onSync), "argocd-controller": ("Argo CD", .onSync),
        "argocd-application-controller": ("Argo CD", .onSync), "configsync.gke.io": ("Config Sync", .onSync),
        clusterTopology: ("Cluster API", .onSync),
        // Flux corrects the drift of a HelmRelease only if that is turned on.
        "helm-controller": ("Helm", .onApply), "helm": ("Helm", .onApply), "Terraform": ("Terraform", .onApply),
        "kubectl": ("kubectl apply", .onApply), "kubectl-client-side-apply": ("kubectl apply", .onApply),
    ]

    /// Nil for Interlock's own managers, and for writes of the status.
    package init?(entry: JSONValue) {
        guard let name = entry["manager"]?.stringValue, entry["subresource"] != "status", name != Self.controller,
            name != "interlock-provider", !name.hasPrefix("interlock/")
        else { return nil }
        self.init(name, entry)
    }

    private init(_ name: String, _ entry: JSONValue) {
        self.name = name
        isApplying = entry["operation"] == "Apply"
        fields = entry["fieldsV1"] ?? [:]
    }

    /// Nil unless the entry has what the controller has patched outside of a task.
    static func ofController(_ entry: JSONValue) -> FieldManager? {
        entry["manager"] == .string(controller) ? FieldManager(controller, entry) : nil
    }

    /// Whether an update by this manager is a manual edit, which nothing repeats.
    package static func isManual(_ name: String) -> Bool {
        guard name != "kubectl-client-side-apply" else { return false }
        return ["kubectl", "oc", "k9s"].contains(name) || name.hasPrefix("kubectl-")
    }

    package var isManual: Bool { !isApplying && Self.isManual(name) }

    /// Whether it writes from a manifest, and so will write the same fields again.
    package var hasManifest: Bool { !isManual && restores != .unknown }

    var restores: FieldOwner.Restoration { Self.tools[name]?.restores ?? (isApplying ? .onApply : .unknown) }

    /// The name of the sync tool; nil for any other manager.
    package var syncTool: String? {
        name == "helm-controller" ? "Flux" : restores == .onSync ? Self.tools[name]?.name : nil
    }

    /// Whether it is a tool that writes only when somebody runs it.
    var isRunByPerson: Bool {
        Self.isManual(name) || ["kubectl-client-side-apply", "kueuectl", "helm", "Terraform"].contains(name)
    }

    func owner(of paths: [String]) -> FieldOwner {
        var owner = FieldOwner()
        owner.manager = name
        owner.tool = Self.tools[name]?.name
        owner.restores = restores
        owner.paths = FieldSummary.named(paths)
        return owner
    }

    /// - Parameters:
    ///   - path: as a plan lists it, such as `/spec/containers/[name=web]/image`.
    ///   - object: has the items of lists, which `FieldsV1` identifies by their keys.
    func owns(_ path: String, in object: JSONValue) -> Bool {
        var fields = fields
        var value: JSONValue? = object
        for step in PlanPath(path).steps {
            let inner = value.flatMap { PlanPath.member(step, of: $0) }
            guard let members = fields.objectValue, !members.isEmpty else {
                // The manager owns this value as a whole, unless it only wrote an empty object such as `resources: {}`.
                return value != object && (inner != nil || value?.objectValue == nil)
            }
            let next = value?.arrayValue == nil ? members["f:" + step] : inner.flatMap { Self.item($0, in: members) }
            guard let next else { return false }
            (fields, value) = (next, inner)
        }
        return true
    }

    private static func item(_ item: JSONValue, in members: JSONObject) -> JSONValue? {
        members.first { name, _ in
            // The member `.` has no JSON, and stands for the list itself.
            guard let key = try? JSONValue(parsing: String(name.dropFirst(2))) else { return false }
            return name.hasPrefix("v:") ? key == item : key.objectValue?.allSatisfy { item[$0] == $1 } == true
        }?.value
    }
}
