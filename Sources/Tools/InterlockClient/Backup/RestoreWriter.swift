import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// Writes a restore beside a running controller, in an order in which it may stop at any point and be repeated.
struct RestoreWriter {
    private static let manager: String = RestoredContent.manager
    static let attempts: Int = 10

    let user: APIClient
    let stamps: Stamps
    let controller: APIClient
    /// The new UIDs by those in the backup.
    var uids: [String: String] = [:]
    var created: Set<String> = []
    var failures: [String] = []

    /// - Parameter progress: is called with a line about what happens.
    mutating func write(_ plan: RestorePlan, progress: (String) -> Void = { _ in }) async throws {
        for step in plan.steps where !step.isSkipped && step.action != .omit {
            uids[step.item.metadata.uid] = step.live?.uid
        }
        let missing: [Backup.Item] = plan.steps.filter { $0.action == .create }.map(\.item)
        for (index, item) in missing.enumerated() {
            progress("Creating object \(index + 1) of \(missing.count)…")
            do { uids[item.metadata.uid] = try await create(item) } catch { try note(error, of: item) }
        }
        created = Set(missing.compactMap { uids[$0.metadata.uid] })
        let items = plan.steps.filter { $0.writes && uids[$0.item.metadata.uid] != nil }.map(\.item)
        var done: Int = 0
        func advance() {
            done += 1
            progress("Restoring the state of object \(done) of \(items.count)…")
        }
        // Spend comes first, so that nothing is admitted against an empty budget.
        var replaced: [Backup.Item] = []
        for item in items where item.kind == SpendLedger.kind {
            advance()
            do { if try await writeLedger(item) { replaced.append(item) } } catch { try note(error, of: item) }
        }
        for item in items where item.isGuarded {
            advance()
            try await complete(item)
        }
        // The controller may have counted the time since the backup without the pools. It now counts it again.
        for item in replaced {
            do { _ = try await writeLedger(item, isRepeated: true) } catch { try note(error, of: item) }
        }
        for item in items where !item.isGuarded && item.kind != SpendLedger.kind {
            advance()
            try await complete(item)
        }
    }

    private mutating func complete(_ item: Backup.Item) async throws {
        do {
            if item.isGuarded { try await writeFields(of: item) }
        } catch {
            // The manifest may no longer allow them, such as with a lower ceiling. The object is then left as it was.
            return try note(error, of: item, isIsolated: true)
        }
        do {
            if item.hasState { try await writeStatus(of: item) }
            try await writeOwners(of: item)
        } catch {
            try note(error, of: item)
        }
    }

    /// Nothing depends on a task or a schedule, so the restore continues if the API server refuses one.
    ///
    /// - Parameter isIsolated: whether nothing depends on this write either.
    private mutating func note(_ error: any Error, of item: Backup.Item, isIsolated: Bool = false) throws {
        let cause = ClientError(error)
        let message = "\(item.title) was not restored: \(cause.message)"
        guard isIsolated || [AgentTask.kind, ScheduledTask.kind].contains(item.kind),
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

    /// Decides again on the cluster's version, because the controller may have admitted something since the plan.
    private func action(for item: Backup.Item, live: JSONValue) throws -> RestoreAction {
        // The API server and other webhooks may have added defaults and labels to an object of this restore.
        let isOwn = created.contains(live[path: "metadata", "uid"]?.stringValue ?? "")
        let isWaiting = isOwn && item.isGuarded && live[path: "status", "admitted"] == nil
        let action = isWaiting ? .restoreStatus : try RestoreAction(item, live: live)
        if case .skip(let reason) = action { throw ClientError(.conflict, reason) }
        return action
    }

    private func writeFields(of item: Backup.Item) async throws {
        try await patch(item) { live in
            guard try action(for: item, live: live) == .restoreFields else { return [] }
            let object: JSONValue = RestoredContent(item, live: live).object
            var metadata = try ObjectMeta(json: object["metadata"] ?? [:])
            // The controller then waits for the status, and a repeated restore knows that this one was interrupted.
            metadata.annotations[RestoreKey.restoredFrom] = item.metadata.uid
            // What the manifest changes remains the change of its author.
            if object["spec"] != live["spec"],
                metadata.annotations[InterlockKey.changedGeneration] == String(metadata.generation)
            {
                metadata.annotations[InterlockKey.changedGeneration] = String(metadata.generation + 1)
            }
            return [
                ("/spec", object["spec"] ?? [:]), ("/metadata/labels", metadata.labels.json),
                ("/metadata/annotations", metadata.annotations.json),
            ]
        }
    }

    private func writeStatus(of item: Backup.Item) async throws {
        try await patch(item, subresource: "status") { live in
            switch try action(for: item, live: live) {
            case .restoreStatus: return [("/status", try item.status(for: live, uids: uids))]
            // With the admission, the controller would take the missing fields for a change, and could remove nodes.
            case .restoreFields: throw ClientError(.conflict, "another client has removed the restored fields")
            default: return []
            }
        }
    }

    /// - Returns: whether the backup's status has replaced the cluster's.
    private func writeLedger(_ item: Backup.Item, isRepeated: Bool = false) async throws -> Bool {
        var replaces: Bool = false
        try await patch(item, subresource: "status") { live in
            let ledger = try LedgerRestore(saved: item.status(uids: uids), live: live["status"] ?? [:])
            replaces = ledger.hasCountedLess || isRepeated
            guard try action(for: item, live: live) == .restoreStatus || isRepeated else { return [] }
            return [("/status", replaces ? ledger.replaced : ledger.supplemented)]
        }
        return replaces
    }

    /// The creator owns all fields of a new object, and tasks and GitOps tools would conflict with it.
    private func writeOwners(of item: Backup.Item) async throws {
        guard item.isGuarded else {
            guard let owners = item.object[path: "metadata", "managedFields"] else { return }
            _ = try await user.mergePatch(
                item.kind, namespace: item.metadata.namespace, name: item.metadata.name,
                patch: ["metadata": ["managedFields": owners]], fieldManager: Self.manager)
            return
        }
        try await patch(item) { live in
            var annotations: JSONValue = live[path: "metadata", "annotations"] ?? [:]
            annotations[RestoreKey.restoredFrom] = nil
            let owners: JSONValue? = RestoredContent(item, live: live).managedFields
            return [("/metadata/annotations", annotations)] + (owners.map { [("/metadata/managedFields", $0)] } ?? [])
        }
    }

    /// Sets values as the controller, in the version of the object from which they were computed.
    private func patch(
        _ item: Backup.Item, subresource: String? = nil, _ values: (JSONValue) throws -> [(String, JSONValue)]
    ) async throws {
        let (namespace, name) = (item.metadata.namespace, item.metadata.name)
        for _ in 0..<Self.attempts {
            let live = try await user.get(item.kind, namespace: namespace, name: name)
            let operations: [JSONValue] = try values(live).map { ["op": "add", "path": .string($0), "value": $1] }
            guard !operations.isEmpty else { return }
            let version = live[path: "metadata", "resourceVersion"] ?? .null
            let condition: JSONValue = ["op": "replace", "path": "/metadata/resourceVersion", "value": version]
            do throws(APIError) {
                _ = try await controller.jsonPatch(
                    item.kind, namespace: namespace, name: name, patch: .array([condition] + operations),
                    subresource: subresource, fieldManager: Self.manager)
                return
            } catch {
                guard error.isConflict else { throw error }
            }
        }
        throw ClientError(.conflict, "it changed during each of \(Self.attempts) attempts")
    }
}
