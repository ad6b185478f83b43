import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

extension ClusterSession {
    /// Reads Interlock's objects. A kind that the user may not list is an error, because the backup would be incomplete.
    ///
    /// - Parameter namespace: nil for the whole cluster.
    package func backup(of namespace: String? = nil) async throws -> Backup {
        try Backup(try await stateOfCluster().map(\.object), namespace: namespace)
    }

    package func plan(restoring backup: Backup) async throws -> RestorePlan {
        try RestorePlan(of: backup, over: try await stateOfCluster(), at: .systemNow())
    }

    /// Writes statuses and tasks by impersonating the controller. So a restore needs no exception in the admission
    /// policies, and Kubernetes' audit log records who made it.
    ///
    /// - Parameter progress: is called with a line about what happens.
    /// - Returns: why the API server refused some tasks, schedules or fields of tasks. Any other failure is thrown.
    package func restore(_ plan: RestorePlan, progress: (String) -> Void = { _ in }) async throws -> [String] {
        try await withRestoreWriter { writer in
            try await writer.write(plan, progress: progress)
            return writer.failures
        }
    }

    func withRestoreWriter<Result>(_ body: (inout RestoreWriter) async throws -> Result) async throws -> Result {
        let namespace = try await namespaceOfController()
        let user = Manifests.controllerUser(in: namespace)
        let accounts = ResourceKind(group: "", version: "v1", kind: "ServiceAccount", plural: "serviceaccounts")
        guard try await mayTry("impersonate", accounts, ObjectKey(namespace: namespace, name: "interlock")) else {
            throw ClientError(
                .forbidden,
                "a restore writes admissions and spend, so it requires permission to impersonate \(printable(user)); ask a cluster admin"
            )
        }
        var configuration = client.configuration
        configuration.impersonation = Impersonation(user: user)
        let stamps = try await caller().stamps
        return try await Self.connected(by: configuration) { controller in
            var writer = RestoreWriter(user: client, stamps: stamps, controller: controller.client)
            return try await body(&writer)
        }
    }

    private func stateOfCluster() async throws -> [Backup.Item] {
        var items: [Backup.Item] = []
        for kind in Backup.kinds {
            for var object in try await client.listAll(kind).objects {
                // The API server omits these in lists of built-in kinds.
                object["apiVersion"] = .string(kind.apiVersion)
                object["kind"] = .string(kind.kind)
                let metadata = try ObjectMeta(json: object["metadata"] ?? [:])
                items.append(Backup.Item(kind: kind, metadata: metadata, object: object))
            }
        }
        return items
    }
}
