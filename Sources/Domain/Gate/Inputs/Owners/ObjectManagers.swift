import InterlockAPI
import JSON

/// Who manages the fields of one object, other than Interlock.
package struct ObjectManagers: Sendable, Hashable {
    private var managers: [FieldManager] = []
    /// The manifest of the last client-side apply.
    private var lastApplied: String?
    private var isIgnoredByFlux: Bool = false

    /// Whether Argo CD has marked the object as its own, which it does whatever its field manager is called.
    private var isTrackedByArgo: Bool = false

    static let argoTracking: String = "argocd.argoproj.io/tracking-id"
    private static let maximumOwners: Int = 8

    package init() {}

    /// - Parameter object: as the API server returns it. Cached objects have no `managedFields`, and so no managers.
    package init(of object: JSONValue) {
        managers = (object[path: "metadata", "managedFields"]?.arrayValue ?? []).compactMap(FieldManager.init)
        guard !managers.isEmpty, let metadata = object["metadata"] else { return }
        lastApplied = metadata[path: "annotations", "kubectl.kubernetes.io/last-applied-configuration"]?.stringValue
        isTrackedByArgo = metadata[path: "annotations", Self.argoTracking] != nil
        isIgnoredByFlux = ["annotations", "labels"].contains { place in
            ["ssa", "reconcile"].contains { key in
                let setting = metadata[path: place, "kustomize.toolkit.fluxcd.io/" + key]?.stringValue?.lowercased()
                return ["disabled", "ignore", "ifnotpresent"].contains(setting)
            }
        }
    }

    /// The owners of these fields that may write them again. Those that certainly will come first.
    ///
    /// - Parameter object: has at least the parts that the paths lead into.
    package func owners(of paths: [String], in object: JSONValue) -> [FieldOwner] {
        // Any editor can write the annotation. If it is not JSON, only the managed fields count.
        let manifest = lastApplied.flatMap { try? JSONValue(parsing: $0) }
        return listed(
            active.compactMap { manager in
                var owned = paths.filter { manager.owns($0, in: object) }
                // A client-side apply also owns the API server's defaults, but restores only what its manifest has.
                if let manifest, !manager.isApplying,
                    manager.name == "kubectl-client-side-apply" || manager.restores == .onSync
                {
                    owned = paths.filter { PlanPath($0).value(in: manifest) != nil }
                }
                return owned.isEmpty ? nil : manager.owner(of: owned)
            } + trackingOwner(of: paths.filter { path in manifest.map { PlanPath(path).value(in: $0) != nil } ?? true })
        )
    }

    /// Argo CD as the owner of these fields, if only its annotation shows that it syncs the object.
    private func trackingOwner(of paths: [String]) -> [FieldOwner] {
        guard isTrackedByArgo, !paths.isEmpty, !isSynced else { return [] }
        var owner = FieldOwner()
        owner.manager = "argocd-controller"
        owner.tool = "Argo CD"
        // Without a manifest, it is unknown whether Git has these fields.
        owner.restores = lastApplied == nil ? .unknown : .onSync
        owner.paths = FieldSummary.named(paths)
        return [owner]
    }

    /// The managers that would create the object again after its deletion.
    func creators(ofContent field: String) -> [FieldOwner] {
        listed(active.filter { $0.hasManifest && $0.fields["f:" + field] != nil }.map { $0.owner(of: []) })
    }

    /// Every manager of a field, including manual edits.
    package func managers(of path: String, in object: JSONValue) -> [FieldManager] {
        managers.filter { $0.owns(path, in: object) }
    }

    /// For fields that are already written, the ones that someone edited directly, bypassing the object's sync tool,
    /// together with that tool.
    ///
    /// The edit took over ownership of the fields, so only a last-applied manifest still shows whether the tool sets
    /// them.
    package func bypassedOwners(of paths: [String], in object: JSONValue) -> [FieldOwner] {
        guard let tool = active.first(where: { $0.restores == .onSync }) else { return [] }
        let edited = paths.filter { path in
            let writers = managers(of: path, in: object)
            return !writers.isEmpty && !writers.contains { $0.name == tool.name }
        }
        guard !edited.isEmpty else { return [] }
        var possible = tool.owner(of: edited)
        possible.restores = .unknown
        return [owners(of: edited, in: object).first { $0.manager == tool.name } ?? possible]
    }

    /// Whether a tool reconciles the object.
    package var isSynced: Bool { managers.contains { $0.restores == .onSync } }

    private var active: [FieldManager] {
        managers.filter { !$0.isManual && !(isIgnoredByFlux && $0.name == FieldManager.flux) }
    }

    private func listed(_ owners: [FieldOwner]) -> [FieldOwner] {
        let ordered = FieldOwner.Restoration.allCases.flatMap { restores in
            owners.filter { $0.restores == restores }.sorted { $0.manager < $1.manager }
        }
        return Array(ordered.withoutRepetition.prefix(Self.maximumOwners))
    }
}

extension TargetChange {
    /// Who else manages what the change writes. Not part of the digest, except through the rules that read it.
    var owners: [FieldOwner] {
        guard through == nil, state.managers != ObjectManagers() else { return knownOwners }
        let field = kind.contentField
        if operation == .delete { return state.managers.creators(ofContent: field) + knownOwners }
        return state.managers.owners(of: changedPaths, in: [field: before ?? [:]]) + knownOwners
    }

    /// As a plan lists them.
    package var changedPaths: [String] {
        JSONDifference.between(before: before, after: after).map { "/\(kind.contentField)\($0.path)" }
            + (direct?.otherFields.map(\.path) ?? [])
    }
}
