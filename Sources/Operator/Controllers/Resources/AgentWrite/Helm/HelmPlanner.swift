import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers
import Text

/// Predicts the writes that follow a release record.
///
/// The prediction only decides whether Helm may begin. Each write is still judged when it arrives, so a wrong prediction
/// lets nothing pass that a person has not seen.
struct HelmPlanner: Sendable {
    /// Helm keeps ten revisions by default.
    private static let longestSearch: Int = 20

    let command: HelmRelease.Command
    let restoredRevision: Int?
    /// Whether a rollback takes back only one revision.
    let restoresPrevious: Bool
    /// The objects that `writes` has left out.
    private(set) var rejected: [ChangeTarget] = []
    private let client: ReadingClient
    /// For the dry runs.
    private let account: ConfinedAccount
    private let policies: PolicySet
    private let namespace: String
    private let isServerSide: Bool

    /// Whether the revision before it was applied on the server too, which then knows the fields to remove.
    private var wasServerSide: Bool = false
    private var steps: [HelmStep] = []
    /// Those that run only if the command fails.
    private var rollbackHooks: [JSONValue] = []
    /// By API version and kind. Discovery is asked once for each.
    private var kinds: [[String]: ResourceKind] = [:]

    init(_ command: HelmRelease.Command, of release: HelmRelease, in namespace: String, _ context: ControllerContext)
        async throws
    {
        (client, account) = (context.client, context.account(.planning))
        (policies, self.namespace) = (context.cluster.policySetNow, namespace)
        (self.command, isServerSide) = (command, release.isServerSide)
        restoredRevision = command == .rollback ? release.restoredRevision : nil
        restoresPrevious = restoredRevision == release.revision - 2
        let (before, failed, hooks) = try await manifests(before: release)
        let steps: [HelmStep] = try HelmStep.all(
            from: before, to: command == .uninstall ? [] : release.documents, failed: failed,
            hooks: release.hookDocuments(of: command))
        var parser = HelmParser()
        var seen: Set<ChangeTarget> = []
        rollbackHooks = try parser.objects(in: hooks).prefix(RequestedWrite.maximumInTask).filter { hook in
            !steps.contains { $0.manifest == hook }
                && (hook.generatedName != nil || seen.insert(ChangeTarget(ofManifest: hook)).inserted)
        }
        self.steps = steps
        for name in Set((steps.map(\.manifest) + rollbackHooks).map(Self.kindName)) {
            kinds[name] = try await client.resourceKind(name[1], apiVersion: name[0])
        }
    }

    /// Those that change something.
    ///
    /// An object that the API server rejects is left out, because a hook can still clear its way. The others keep their plan:
    /// such a command usually fails, and then needs the rollback that its approval covers.
    mutating func writes() async throws -> [ObjectWrite] {
        let results: [Result<ObjectWrite?, Status>] = try await steps.mapConcurrently { [self] step in
            do { return .success(try await write(for: step)) } catch let status as Status
                where status.rejectsContent && !status.isMissingRight
            {
                return .failure(status)
            }
        }
        var writes: [ObjectWrite] = []
        for (step, result) in zip(steps, results) {
            switch result {
            case .success(let write?) where !write.isEmpty && !write.isDeletionUnderWay: writes.append(write)
            case .success: break
            // The message can quote values of the stored object, which the agent may not read.
            case .failure: rejected.append(ChangeTarget(ofManifest: step.manifest))
            }
        }
        guard writes.count <= HelmStep.maximumChanged else { throw HelmGap.tooManyObjects }
        return writes
    }

    /// What the rollback does besides taking the writes back. It runs hooks of its own, and it restores the earlier manifests,
    /// from which the present objects can differ.
    ///
    /// - Parameter isCovered: whether an object belongs to the request with these writes.
    func rollback(after writes: [ObjectWrite], where isCovered: (ChangeTarget) -> Bool) async throws -> [ObjectWrite] {
        let all: [HelmStep] =
            rollbackHooks.map(HelmStep.hook)
            + ([.install, .upgrade].contains(command) ? steps : []).filter { !$0.isHook }
        let undone: [HelmStep] = all.filter { isCovered(ChangeTarget(ofManifest: $0.manifest)) }
        return try await undone.mapConcurrently(rollback(of:)).compactMap(\.self).filter { other in
            !other.isEmpty
                && !writes.contains { $0.target == other.target && ($0.marks == other.marks || other.reverses($0)) }
        }
    }

    /// Nil if the API server rejects it, because the upgrade may be what repairs the object.
    private func rollback(of step: HelmStep) async throws -> ObjectWrite? {
        do {
            switch step {
            case .hook(let manifest): return try await creation(inRollback: manifest)
            // Also if it is gone already, like a Job after its time to live.
            case .delete(let manifest): return manifest.isKeptByHelm ? nil : try await creation(inRollback: manifest)
            // Also if the command only adopts the object.
            case .apply(let manifest, nil):
                return try await deletion(of: manifest) { manifest.isKeptByHelm || $0.isKeptByHelm }
            case .apply(let manifest, let earlier?):
                // A plan has no values of a Secret, so it could not show how they differ.
                guard earlier != manifest, manifest["kind"] != "Secret" else { return nil }
                return try await write(of: earlier, after: manifest, isApplied: false)
            }
        } catch let status as Status where status.rejectsContent {
            return nil
        }
    }

    /// An object as the revision that the command replaces has it.
    func replacedManifest(of target: ChangeTarget) -> JSONValue? {
        switch steps.first(where: { ChangeTarget(ofManifest: $0.manifest).isSameObject(as: target) }) {
        case .apply(_, let earlier)?: earlier
        case .delete(let manifest)?: manifest
        case .hook?, nil: nil
        }
    }

    private static func kindName(of manifest: JSONValue) -> [String] {
        [manifest["apiVersion"]?.stringValue ?? "v1", manifest["kind"]?.stringValue ?? ""]
    }

    /// The manifest with which Helm compares the new one, that of the last attempt if it has failed, and the hooks that
    /// run if this command fails.
    private mutating func manifests(before release: HelmRelease) async throws -> (
        compared: [HelmDocument], failed: [HelmDocument]?, rollbackHooks: [HelmDocument]
    ) {
        guard command == .upgrade || command == .rollback else {
            return command == .install
                ? ([], nil, release.hookDocuments(for: ["pre-delete", "post-delete"])) : (release.documents, nil, [])
        }
        var latest: [HelmDocument]?
        for revision in (max(1, release.revision - Self.longestSearch)..<release.revision).reversed() {
            let key = ObjectKey(
                namespace: namespace, name: HelmRelease.secretName(of: release.name, revision: revision))
            guard let secret = try await client.get(ResourceReference(kind: .secret, key: key)) else { continue }
            let isDeployed: Bool = secret[path: "metadata", "labels", "status"] == "deployed"
            guard isDeployed || latest == nil else { continue }
            let found = try HelmRelease(secret: secret)
            wasServerSide = found.isServerSide && (wasServerSide || latest == nil)
            guard isDeployed else {
                latest = found.documents
                continue
            }
            if command == .rollback, let latest { return (latest, found.documents, []) }
            return (found.documents, latest, command == .upgrade ? found.hookDocuments(of: .rollback) : [])
        }
        // Nothing was ever deployed, so any object can be missing.
        return (latest ?? [], [], [])
    }

    private func write(for step: HelmStep) async throws -> ObjectWrite? {
        switch step {
        case .apply(let manifest, let earlier): try await write(of: manifest, after: earlier)
        // An uninstall reads what to keep from the manifest, and an upgrade from the object.
        case .delete(let manifest):
            try await deletion(of: manifest) { (command == .uninstall ? manifest : $0).isKeptByHelm }
        case .hook(let manifest): try await creation(of: manifest)
        }
    }

    /// For a hook, or another object whose predecessor Helm deletes first.
    private func creation(of manifest: JSONValue) async throws -> ObjectWrite? {
        guard case .found(let reference, let live) = try await place(of: manifest) else { return nil }
        if live == nil, manifest.generatedName == nil { return try await write(of: manifest, after: nil) }
        let isDeleted: Bool = steps.contains {
            if case .delete(let old) = $0 {
                ChangeTarget(ofManifest: old) == ChangeTarget(ofManifest: manifest)
            } else {
                false
            }
        }
        if manifest.isHelmHook, live?.isHelmHook == false, !isDeleted { return nil }
        if ProtectedKinds.isOpenable(ChangeTarget(ofManifest: manifest).kind) {
            return ObjectWrite(from: nil, to: Self.stored(manifest))
        }
        // Under its own name, the dry run would be an update of the earlier object.
        let key = ObjectKey(
            namespace: reference.key.namespace, name: ObjectName.derived(from: reference.key.name, suffix: "dry-run"))
        let result: JSONValue = try await dryRun(
            ResourceReference(kind: reference.kind, key: key),
            manifest.merging(patch: ["metadata": ["name": .string(key.name)], "status": .null]))
        return ObjectWrite(from: nil, to: result.merging(patch: ["metadata": ["name": .string(reference.key.name)]]))
    }

    private func creation(inRollback manifest: JSONValue) async throws -> ObjectWrite? {
        do { return try await creation(of: manifest) } catch let status as Status
            where status.rejectsContent
        {
            // The present object can hold the port, the host name or the quota that its copy would need.
            guard case .found(let reference, let live?) = try await place(of: manifest) else { return nil }
            let version: JSONValue = live[path: "metadata", "resourceVersion"] ?? .null
            let object: JSONValue = manifest.merging(patch: ["metadata": ["resourceVersion": version]])
            return ObjectWrite(
                from: nil,
                to: try await account.ifNeeded { try await client.dryRun(replacing: reference, with: object) })
        }
    }

    /// As Helm's own manager, so that the API server removes the fields that Helm 4 no longer applies.
    private func dryRun(_ reference: ResourceReference, _ manifest: JSONValue) async throws -> JSONValue {
        // Helm adds this label when it writes an object. A Job without any label would get those of its pods instead.
        let label: JSONValue = ["metadata": ["labels": ["app.kubernetes.io/managed-by": "Helm"]]]
        let object: JSONValue = manifest.isHelmHook ? manifest : manifest.merging(patch: label)
        return try await account.ifNeeded { try await client.dryRun(reference, object, as: "helm", isForced: true) }
    }

    private enum Place {
        case found(ResourceReference, live: JSONValue?)
        /// The controller may not read the kind, which is usual if no policy opens it.
        case closed
        /// In another namespace, or of a kind that the release itself defines. Its write is judged alone.
        case outside
    }

    private func place(of manifest: JSONValue) async throws -> Place {
        let target = ChangeTarget(ofManifest: manifest)
        guard ObjectName.isPossible(target.name.replacingScalars { $0 == " " ? "-" : nil }),
            let kind = kinds[Self.kindName(of: manifest)],
            !kind.isNamespaced || ["", namespace].contains(manifest[path: "metadata", "namespace"]?.stringValue ?? "")
        else { return .outside }
        guard ProtectedKinds.reason(target.kind) == nil || policies.opens(protected: target.kind) else {
            return .closed
        }
        let reference = ResourceReference(
            kind: kind, key: ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: target.name))
        do { return .found(reference, live: try await client.get(reference)) } catch let status as Status
            where status.hasCode(.forbidden)
        {
            return .closed
        }
    }

    /// - Parameter isApplied: whether Helm has applied `earlier` already.
    private func write(of manifest: JSONValue, after earlier: JSONValue?, isApplied: Bool = true) async throws
        -> ObjectWrite?
    {
        let manifest: JSONValue = manifest.merging(patch: ["status": .null])
        let kind: TargetKind = ChangeTarget(ofManifest: manifest).kind
        switch try await place(of: manifest) {
        case .outside: return nil
        // The gate denies it if it changes.
        case .closed: return ObjectWrite(from: earlier.map(Self.stored), to: Self.stored(manifest))
        case .found(_, let live) where ProtectedKinds.isOpenable(kind):
            // The controller may never write these kinds, not even in a dry run. In a client-side patch, null removes a key.
            let wanted: JSONValue = Self.stored(
                isServerSide || live == nil ? manifest : JSONValue.object([:]).merging(patch: manifest))
            // Kubernetes moves `stringData` to `data`, so a key that leaves it stays in the Secret.
            let result: JSONValue = try await ManifestPrediction.result(
                of: wanted,
                after: earlier.map { Self.stored($0.merging(patch: ["stringData": .null])) }, on: live,
                apply: { (live ?? [:]).merging(patch: $0) }, replace: { $0 })
            return ObjectWrite(from: live, to: result)
        case .found(let reference, let found):
            let (live, result) = try await ManifestPrediction.consistent(
                startingFrom: found, read: { try await client.get(reference) },
                predict: {
                    try await self.result(of: manifest, after: earlier, isApplied: isApplied, on: $0, reference)
                })
            let write = ObjectWrite(from: live, to: result)
            // A rollback does not render the chart again, so its random values are known.
            return command == .rollback || !isApplied ? write.inEarlierOrder : write.asPredicted
        }
    }

    private func result(
        of manifest: JSONValue, after earlier: JSONValue?, isApplied: Bool, on live: JSONValue?,
        _ reference: ResourceReference
    ) async throws -> JSONValue {
        func replace(_ object: JSONValue) async throws -> JSONValue {
            try await account.ifNeeded { try await client.dryRun(replacing: reference, with: object) }
        }
        if !isServerSide, let live,
            let merged = try ClientSideMerge.result(of: manifest, after: earlier ?? [:], on: live)
        {
            return try await replace(merged).merging(patch: ["status": .null])
        }
        // A server-side apply keeps the fields that another manager has set, also where Helm then sets the same value.
        let removed: JSONValue? =
            !isServerSide || (isApplied && !wasServerSide)
            ? earlier : isApplied ? nil : earlier?.fields(takenFrom: live?.withoutUnownedReplicas, before: manifest)
        return try await ManifestPrediction.result(
            of: manifest, after: removed, on: live, apply: { try await dryRun(reference, $0) }, replace: replace)
    }

    private func deletion(of manifest: JSONValue, unless isKept: (JSONValue) -> Bool) async throws -> ObjectWrite? {
        let live: JSONValue?
        switch try await place(of: manifest) {
        case .outside: return nil
        case .closed: live = Self.stored(manifest)
        case .found(_, let found): live = found
        }
        return live.flatMap { isKept($0) ? nil : ObjectWrite(deleting: $0) }
    }
}

extension JSONValue {
    var isKeptByHelm: Bool { self[path: "metadata", "annotations", "helm.sh/resource-policy"] == "keep" }

    /// If no manager had set the replicas, an autoscaler changes them without becoming one. An apply then owns them alone.
    fileprivate var withoutUnownedReplicas: JSONValue {
        let managers: [JSONValue] = self[path: "metadata", "managedFields"]?.arrayValue ?? []
        return managers.contains { $0[path: "fieldsV1", "f:spec", "f:replicas"] != nil }
            ? self : merging(patch: ["spec": ["replicas": .null]])
    }
}
