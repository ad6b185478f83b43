import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

/// Kubernetes cannot cancel a deletion. So the pool is released without its nodes, and restored from a backup.
extension ClusterSession {
    /// The pool, if its deletion can still be reverted.
    package func poolToUndelete(_ name: String) async throws -> JSONValue {
        let object = try await named(GPUNodePool.kind, ObjectKey(namespace: namespace, name: name))
        let pool = try GPUNodePool(json: object)
        func refusal(_ reason: String) -> ClientError {
            ClientError(.conflict, printable("GPUNodePool \(pool.key) \(reason)"))
        }
        guard pool.metadata.isBeingDeleted else { throw refusal("is not being deleted") }
        guard pool.status.conditions[ConditionType.draining] == nil else {
            throw refusal("has an admitted deletion; create it again after it has been deleted")
        }
        if let other = pool.metadata.finalizers.first(where: { $0 != InterlockKey.capacityFinalizer }) {
            throw refusal("has the finalizer \(other); try again when that is removed")
        }
        let place = try await find(.namespace, namespace: nil, name: namespace)
        guard place?[path: "metadata", "deletionTimestamp"] == nil else {
            throw refusal("is in a namespace that is being deleted, where nothing can be created")
        }
        return object
    }

    /// - Parameter file: gets the backup first, so that a restore can finish an interrupted run.
    package func undelete(pool name: String, savingTo file: String) async throws {
        try await withRestoreWriter { writer in
            let backup = try await release(name, savingTo: file, as: writer.controller)
            do {
                try await recreate(backup, with: &writer)
            } catch {
                let cause = ClientError(error)
                throw ClientError(
                    cause.kind,
                    "\(cause.message); the nodes keep running, and \(Invocation.command("restore \(printable(file))")) restores the pool"
                )
            }
        }
    }

    /// Removes the finalizer from the version that was saved, because the deletion can be admitted at any time.
    private func release(_ name: String, savingTo file: String, as controller: APIClient) async throws -> Backup {
        for _ in 0..<RestoreWriter.attempts {
            let pool = try await poolToUndelete(name)
            let backup = try Backup([pool])
            try UserFile.write(backup.json.bytes(), to: file)
            let version = pool[path: "metadata", "resourceVersion"] ?? ""
            do throws(APIError) {
                _ = try await controller.mergePatch(
                    GPUNodePool.kind, namespace: namespace, name: name,
                    patch: ["metadata": ["resourceVersion": version, "finalizers": .null]])
                return backup
            } catch {
                guard error.isConflict else { throw error }
            }
        }
        throw ClientError(
            .conflict, "GPUNodePool \(printable(name)) keeps changing, so it was left as it is; try again")
    }

    private func recreate(_ backup: Backup, with writer: inout RestoreWriter) async throws {
        do {
            try await writer.write(try RestorePlan(of: backup, over: [], at: .systemNow()))
        } catch let error as ClientError where error.kind == .conflict {
            // A GitOps tool has created the pool first.
            let plan = try await plan(restoring: backup)
            if let step = plan.steps.first, case .skip(let reason) = step.action {
                throw ClientError(
                    .conflict,
                    "the status of \(step.item.title) was not restored, because \(printable(reason))"
                )
            }
            try await writer.write(plan)
            if let failure = writer.failures.first { throw ClientError(.conflict, failure) }
        }
    }
}
