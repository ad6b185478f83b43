import InterlockAPI
import JSON
import KubeCore

/// What a restore does with one object. It never changes a field that has an owner in the cluster, replaces a newer
/// decision, or lowers spend.
enum RestoreAction: Sendable, Hashable {
    case create
    /// Another tool has created the object again, without its status.
    case restoreStatus
    /// The same, and without fields that tasks had set. They come first, because the status admits them.
    case restoreFields
    /// The cluster has what the backup has, or what followed from it.
    case nothing
    /// A manifest has given the object another content, and the backup has nothing besides.
    case keep
    /// It was being deleted at the time of the backup.
    case omit
    /// Something in the backup is not restored, for this reason. The restore then fails.
    case skip(String)

    /// - Parameter live: the object with the same name in the cluster.
    init(_ item: Backup.Item, live: JSONValue?) throws {
        let conditions = item.status["conditions"]?.arrayValue ?? []
        // The nodes of a pool run until its deletion is admitted.
        let isGone =
            item.metadata.isBeingDeleted && item.kind != .namespace
            && (item.kind != GPUNodePool.kind || conditions.contains { $0["type"] == .string(ConditionType.draining) })
        guard !isGone, let live else {
            self = isGone ? .omit : .create
            return
        }
        let metadata = try ObjectMeta(json: live["metadata"] ?? [:])
        let status = live["status"] ?? [:]
        if metadata.isBeingDeleted {
            self = .skip("it is being deleted; run the restore again when it is gone")
        } else if item.kind == SpendLedger.kind, live["spec"] == item.object["spec"] {
            let ledger = try LedgerRestore(saved: item.status, live: status)
            let isBehind: Bool = ledger.hasCountedLess || metadata.uid != item.metadata.uid && ledger.lacksEntries
            self = isBehind ? .restoreStatus : .nothing
        } else if metadata.uid == item.metadata.uid || Self.continues(item, in: status) {
            self = .nothing
        } else if item.kind == AgentTask.kind {
            self = Self.action(ofTask: item, RestoredContent(item, live: live), metadata, status)
        } else if item.admittedSpec != nil {
            self = Self.action(ofAdmitted: RestoredContent(item, live: live), status)
        } else if item.object[path: "spec", "halt"] == true, live[path: "spec", "halt"] != true {
            self = .skip(
                "it halted agents, and the cluster's policy does not; start the halt again if it is still needed")
        } else {
            self = Self.action(ofConfiguration: RestoredContent(item, live: live), of: item.kind)
        }
    }

    /// Whether the status was restored already.
    private static func continues(_ item: Backup.Item, in status: JSONValue) -> Bool {
        func origin(_ status: JSONValue) -> JSONValue? {
            status[path: "admittedBy", "since"] ?? status[path: "admittedBy", "at"]
        }
        if item.isGuarded { return origin(status) != nil && origin(status) == origin(item.status) }
        let start = status[path: "session", "startedAt"]
        return start != nil && start == item.status[path: "session", "startedAt"]
            && status["phase"] == item.status["phase"]
    }

    /// For objects without a status to restore. Their specs take effect without an admission, so none is written.
    private static func action(ofConfiguration content: RestoredContent, of kind: ResourceKind) -> RestoreAction {
        let (saved, current) = (content.saved, content.current)
        // Tools add labels of their own to the namespaces that they create.
        if saved == current || kind == .namespace && current.merging(patch: saved) == current { return .nothing }
        guard content.isFromManifest else { return differing(saved, current) }
        guard content.merged != current else { return .keep }
        let fields: String = RestoredContent.differences(content.merged, current)
        return .skip("its manifest lacks \(fields), which the backup has; set that in the manifest or in the cluster")
    }

    private static func action(ofAdmitted content: RestoredContent, _ status: JSONValue) -> RestoreAction {
        let isSame: Bool = content.current == content.saved
        // Without a manifest, nothing says that an object with other content is the same pool or agent.
        guard isSame || content.isFromManifest || content.merged == content.admitted else {
            return differing(content.admitted, content.merged)
        }
        let hasHistory = ["overlays", "breakGlass", "breakers", "regressions"].contains {
            status[$0]?.arrayValue?.isEmpty == false
        }
        guard !hasHistory, (status["base"] ?? status["admitted"]).map(content.leadsToAdmitted) ?? true else {
            return .skip("this cluster has admitted other changes to it; request what it lacks with a task")
        }
        return isSame || content.merged == content.current ? .restoreStatus : .restoreFields
    }

    private static func differing(_ saved: JSONValue, _ current: JSONValue) -> RestoreAction {
        .skip("it exists and differs in \(RestoredContent.differences(saved, current)); give it the backup's values")
    }

    private static func action(
        ofTask item: Backup.Item, _ content: RestoredContent, _ metadata: ObjectMeta, _ status: JSONValue
    ) -> RestoreAction {
        // A newer schema can add defaults to a task. Only the controller may mark one, which is not true of a pool.
        let isOwnCopy = metadata.annotations[RestoreKey.restoredFrom] == item.metadata.uid
        guard isOwnCopy || content.saved == content.current else { return differing(content.saved, content.current) }
        let requester = InterlockKey.requestedBy
        guard isOwnCopy || metadata.annotations[requester] == item.metadata.annotations[requester] else {
            return .skip("it exists with a different requester; delete it to restore the saved one")
        }
        guard item.status["session"] != nil else { return .nothing }
        let isBlank = metadata.generation == 1 && ["plan", "admission", "lease"].allSatisfy { status[$0] == nil }
        if isOwnCopy { return isBlank && status["approvals"] == nil ? .restoreStatus : .nothing }
        return isBlank ? .restoreStatus : .skip("this cluster has planned it again; delete it to restore the saved one")
    }
}
