import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// Writes a restore beside a running controller, in an order in which it may stop at any point and be repeated.
struct RestoreWriter {
    private static let manager: String = "kubectl-interlock-restore"
    static let attempts: Int = 10

    let user: APIClient
    let stamps: Stamps
    let controller: APIClient
    /// The new UIDs by those in the backup.
    var uids: [String: String] = [:]
    var created: Set<String> = []
    var failures: [String] = []

    mutating func write(_ plan: RestorePlan) async throws {
        for step in plan.steps {
            if case .skip = step.action { continue }
            uids[step.item.metadata.uid] = step.live?.uid
        }
        for step in plan.steps where step.action == .create {
            do { uids[step.item.metadata.uid] = try await create(step.item) } catch { try note(error, of: step.item) }
        }
        created = Set(plan.steps.filter { $0.action == .create }.compactMap { uids[$0.item.metadata.uid] })
        let items = plan.steps.filter { $0.writes && uids[$0.item.metadata.uid] != nil }.map(\.item)
        // Spend comes first, so that nothing is admitted against an empty budget.
        var ledgers: [Backup.Item] = []
        for item in items where item.kind == SpendLedger.kind {
            do { if try await writeStatus(of: item) { ledgers.append(item) } } catch { try note(error, of: item) }
        }
        for item in items where item.isGuarded { try await complete(item) }
        // The controller may have counted the time since the backup without the pools. It now counts it again.
        for item in ledgers {
            do { _ = try await writeStatus(of: item, isRepeated: true) } catch { try note(error, of: item) }
        }
        for item in items where !item.isGuarded && item.kind != SpendLedger.kind { try await complete(item) }
    }

    private mutating func complete(_ item: Backup.Item) async throws {
        do {
            if item.hasState { _ = try await writeStatus(of: item) }
            var metadata = JSONObject()
            // The creator owns all fields of a new object, and tasks and GitOps tools would conflict with it.
            metadata["managedFields"] = item.object[path: "metadata", "managedFields"]
            if item.isGuarded { metadata["annotations"] = [RestoreKey.restoredFrom: .null] }
            guard !metadata.isEmpty else { return }
            _ = try await (item.isGuarded ? controller : user).mergePatch(
                item.kind, namespace: item.metadata.namespace, name: item.metadata.name,
                patch: ["metadata": .object(metadata)], fieldManager: Self.manager)
        } catch {
            try note(error, of: item)
        }
    }

    /// Nothing depends on a task or a schedule, so the restore continues if the API server refuses one.
    private mutating func note(_ error: any Error, of item: Backup.Item) throws {
        let cause = ClientError(error)
        let message = "\(item.title) was not restored: \(cause.message)"
        guard [AgentTask.kind, ScheduledTask.kind].contains(item.kind),
            [.forbidden, .invalid, .conflict].contains(cause.kind)
        else { throw ClientError(cause.kind, "\(message); fix that, and run the restore again to continue") }
        failures.append(message)
    }

    /// - Returns: the new UID.
    private func create(_ item: Backup.Item) async throws -> String? {
        var object = item.manifest(uids: uids)
        if item.kind == ScheduledTask.kind { object = stamps.stamped(new: object) }
        do throws(APIError) {
            object = try await (item.hasState ? controller : user)
                .create(item.kind, object: object, fieldManager: Self.manager)
        } catch {
            // The controller creates ledgers at any time.
            guard error.isAlreadyExists, item.kind == SpendLedger.kind else { throw error }
            object = try await user.get(item.kind, name: item.metadata.name)
        }
        return object[path: "metadata", "uid"]?.stringValue
    }

    /// Decides again on the version that it replaces, because the controller may have admitted something since the plan.
    ///
    /// - Returns: whether the status was written.
    private func writeStatus(of item: Backup.Item, isRepeated: Bool = false) async throws -> Bool {
        let (namespace, name) = (item.metadata.namespace, item.metadata.name)
        for _ in 0..<Self.attempts {
            let live = try await user.get(item.kind, namespace: namespace, name: name)
            // The API server and other webhooks may have added defaults and labels to an object of this restore.
            let isOwn = created.contains(live[path: "metadata", "uid"]?.stringValue ?? "")
            let isWaiting = isOwn && item.isGuarded && live[path: "status", "admitted"] == nil
            let action = isWaiting ? .restoreStatus : try RestoreAction(item, live: live)
            if case .skip(let reason) = action { throw ClientError(.conflict, reason) }
            guard action == .restoreStatus || isRepeated else { return false }
            let version = live[path: "metadata", "resourceVersion"] ?? .null
            let patch: JSONValue = [
                ["op": "replace", "path": "/metadata/resourceVersion", "value": version],
                ["op": "add", "path": "/status", "value": try item.status(for: live, uids: uids)],
            ]
            do throws(APIError) {
                _ = try await controller.jsonPatch(
                    item.kind, namespace: namespace, name: name, patch: patch, subresource: "status",
                    fieldManager: Self.manager)
                return true
            } catch {
                guard error.isConflict else { throw error }
            }
        }
        throw ClientError(.conflict, "it changed during each of \(Self.attempts) attempts")
    }
}
