import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// Reads what `uninstall` would delete and keep.
    package func removal(keepingObjects: Bool) async throws -> Removal {
        var removal = Removal()
        removal.namespace = try await controllerNamespace() ?? Manifests.defaultNamespace
        removal.keepsObjects = keepingObjects
        for definition in CustomResourceDefinition.all {
            guard let kind = Self.served(by: definition) else { continue }
            let objects = try await all(kind)
            if !objects.isEmpty { removal.objects.append((kind.kind, objects.count)) }
            if kind == GPUNodePool.kind {
                removal.pools = objects.compactMap { Removal.Pool($0) }
                removal.leavingNodes = objects.map(Removal.chosenNodes).reduce(0, +)
            }
            if kind == SpendLedger.kind {
                let leases: [JSONValue] = objects.flatMap { $0[path: "status", "leases"]?.arrayValue ?? [] }
                removal.leases = try leases.filter { $0["endedAt"] == nil }.map(WorkloadLease.init(json:))
            }
            if kind == AgentTask.kind { removal.runningJobs = objects.flatMap(Removal.runningJobs) }
        }
        if removal.deletesNamespace {
            removal.volumes = try await client.listAll(ResourceKind.volumeClaim, namespace: removal.namespace).objects
                .map { ObjectKey(of: $0).name }
        }
        let deployment = try await controllerDeployment(in: removal.namespace)
        removal.release = deployment?.object[path: "metadata", "annotations", "meta.helm.sh/release-name"]?.stringValue
        removal.delivered = try await delivered()
        return removal
    }

    private func delivered() async throws -> [ObjectKey] {
        try await client.listAll(.configMap, options: ListOptions(labelSelector: InterlockKey.agent)).objects
            .map { ObjectKey(of: $0) }
    }

    /// Deletes in an order in which no deletion waits for an object that is already gone.
    ///
    /// - Parameter report: is called after each step.
    package func uninstall(_ removal: Removal, report: (String) -> Void) async throws {
        let namespace = removal.namespace
        let shipped = try Manifests.all(namespace: namespace)
        func isDeployment(_ object: JSONValue) -> Bool { object["kind"] == "Deployment" }
        func isKept(_ object: JSONValue) -> Bool {
            object["kind"] == "CustomResourceDefinition" && removal.keepsObjects
                || object["kind"] == "Namespace" && !removal.deletesNamespace
        }
        // First, so that no write waits for a webhook that is gone.
        let webhooks = try WebhookManifests(namespace: namespace)
        try await remove([webhooks.writes(of: [])] + webhooks.all.reversed() + webhooks.secrets, report)
        try await remove(shipped.filter(isDeployment), report)
        try await waitUntilStopped(in: namespace, report)
        // Bindings are installed after their policies, so the reverse order deletes them first.
        try await remove(shipped.filter(AdmissionManifests.isPart).reversed(), report)
        for pool in try await all(GPUNodePool.kind) {
            // A kept pool governs its object again after the next installation.
            if !removal.keepsObjects { await letGo(of: pool, report) }
            try await release(pool)
        }
        await removeTaints(report)
        // Listed again, because the controller may have delivered more. A kept AgentConfig keeps its ConfigMaps.
        if !removal.keepsObjects { for key in try await delivered() { try await removeOwner(of: key) } }
        let others = shipped.filter { !isDeployment($0) && !AdmissionManifests.isPart($0) && !isKept($0) }
        try await remove((removal.deletesNamespace ? Self.kueueRoles : []) + others.reversed(), report)
    }

    /// What `interlock kueue` has outside of the namespace.
    private static let kueueRoles: [JSONValue] = [ManifestKind.clusterRoleBinding, ManifestKind.clusterRole].map {
        ["apiVersion": .string($0.apiVersion), "kind": .string($0.kind), "metadata": ["name": "interlock-kueue"]]
    }

    private func all(_ kind: ResourceKind) async throws -> [JSONValue] {
        do throws(APIError) {
            return try await client.listAll(kind).objects
        } catch {
            guard error.isNotFound else { throw error }
            return []
        }
    }

    private static func served(by definition: JSONValue) -> ResourceKind? {
        let spec = definition["spec"]
        guard let group = spec?["group"]?.stringValue, let kind = spec?[path: "names", "kind"]?.stringValue,
            let plural = spec?[path: "names", "plural"]?.stringValue,
            let version = spec?["versions"]?.arrayValue?.first?["name"]?.stringValue
        else { return nil }
        return ResourceKind(
            group: group, version: version, kind: kind, plural: plural, isNamespaced: spec?["scope"] == "Namespaced")
    }

    /// A running controller would add its finalizers again. It releases its leader-election lease when it stops; the lease of
    /// a killed controller is no longer renewed.
    private func waitUntilStopped(in namespace: String, _ report: (String) -> Void) async throws {
        let end = ContinuousClock.now + .seconds(90)
        for shard in 0..<ShardMap.limit {
            let key = ObjectKey(namespace: namespace, name: "interlock-controller")
            try await waitUntilFree(ShardMap.lease(key, shard: shard), before: end, report)
        }
    }

    private func waitUntilFree(
        _ key: ObjectKey, before end: ContinuousClock.Instant, _ report: (String) -> Void
    ) async throws {
        var (last, since) = ("", ContinuousClock.now)
        while let lease = try await find(.lease, namespace: key.namespace, name: key.name),
            let holder = lease[path: "spec", "holderIdentity"]?.stringValue, !holder.isEmpty
        {
            let renewed = lease[path: "spec", "renewTime"]?.stringValue ?? ""
            if last.isEmpty { report("waiting for controller \(printable(holder)) to stop") }
            if renewed != last { (last, since) = (renewed, .now) }
            let length = lease[path: "spec", "leaseDurationSeconds"]?.integerValue ?? 15
            if ContinuousClock.now - since > .seconds(length) { return }
            guard ContinuousClock.now < end else {
                throw ClientError(
                    .conflict,
                    "controller \(printable(holder)) is still running, so only its Deployment was deleted; stop it and run uninstall again"
                )
            }
            try await Task.sleep(for: .milliseconds(500))
        }
    }

    /// Removes Interlock's finalizer.
    private func release(_ pool: JSONValue) async throws {
        let finalizers = pool[path: "metadata", "finalizers"]?.arrayValue ?? []
        let others = finalizers.filter { $0.stringValue != InterlockKey.capacityFinalizer }
        guard others.count < finalizers.count else { return }
        let key = ObjectKey(of: pool)
        let patch: JSONValue = ["metadata": ["finalizers": .array(others)]]
        try await whileForbidden { () async throws(APIError) in
            _ = try await client.mergePatch(GPUNodePool.kind, namespace: key.namespace, name: key.name, patch: patch)
        }
    }

    /// Repeats a write, because the API server may enforce the deleted admission policies for some more seconds. An object that
    /// is gone needs none.
    func whileForbidden(_ write: () async throws(APIError) -> Void) async throws {
        let end = ContinuousClock.now + .seconds(30)
        while true {
            do throws(APIError) {
                return try await write()
            } catch {
                if error.isNotFound { return }
                guard error.isForbidden, ContinuousClock.now < end else { throw error }
            }
            try await Task.sleep(for: .milliseconds(250))
        }
    }

    /// Without an owner, the ConfigMap outlives its AgentConfig, and the agent can still read it.
    private func removeOwner(of key: ObjectKey) async throws {
        guard let map = try await find(.configMap, namespace: key.namespace, name: key.name) else { return }
        let owners = map[path: "metadata", "ownerReferences"]?.arrayValue ?? []
        let others = owners.filter { $0["apiVersion"]?.stringValue?.hasPrefix("\(AgentConfig.kind.group)/") != true }
        guard others.count < owners.count else { return }
        _ = try await client.mergePatch(
            .configMap, namespace: key.namespace, name: key.name,
            patch: ["metadata": ["ownerReferences": .array(others)]])
    }
}
