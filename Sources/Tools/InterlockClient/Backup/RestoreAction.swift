import InterlockAPI
import JSON
import KubeCore

/// What a restore does with one object. It never changes a spec, replaces a newer decision, or lowers spend.
enum RestoreAction: Sendable, Hashable {
    case create
    /// Another tool has created the object again, without its status.
    case restoreStatus
    /// The cluster has what the backup has, or what followed from it.
    case nothing
    /// Something in the backup is not restored, for this reason.
    case skip(String)

    /// - Parameter live: the object with the same name in the cluster.
    init(_ item: Backup.Item, live: JSONValue?) throws {
        let conditions = item.status["conditions"]?.arrayValue ?? []
        // The nodes of a pool run until its deletion is admitted.
        let isGone =
            item.metadata.isBeingDeleted && item.kind != .namespace
            && (item.kind != GPUNodePool.kind || conditions.contains { $0["type"] == .string(ConditionType.draining) })
        guard !isGone, let live else {
            self = isGone ? .skip("it was being deleted") : .create
            return
        }
        let metadata = try ObjectMeta(json: live["metadata"] ?? [:])
        let status = live["status"] ?? [:]
        if metadata.isBeingDeleted {
            self = .skip("it is being deleted")
        } else if item.kind == SpendLedger.kind, live["spec"] == item.object["spec"] {
            let (saved, current) = (try SpendLedgerStatus(json: item.status), try SpendLedgerStatus(json: status))
            let lacksWorkloads = metadata.uid != item.metadata.uid && !saved.workloads(missingIn: current).isEmpty
            self = (saved.spent ?? .zero) > (current.spent ?? .zero) || lacksWorkloads ? .restoreStatus : .nothing
        } else if metadata.uid == item.metadata.uid || Self.continues(item, in: status) {
            self = .nothing
        } else if !Self.hasSameContent(item, live, metadata) {
            self = .skip("it exists with a different spec or different labels")
        } else if item.isGuarded {
            self = Self.action(ofGuarded: item, status)
        } else {
            self = item.kind == AgentTask.kind ? Self.action(ofTask: item, metadata, status) : .nothing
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

    /// Policies select by labels, so an admission is only valid with the same ones.
    private static func hasSameContent(_ item: Backup.Item, _ live: JSONValue, _ metadata: ObjectMeta) -> Bool {
        func labels(_ metadata: ObjectMeta) -> [String: String] {
            metadata.labels.filter { !$0.key.hasPrefix("velero.io/") }
        }
        // A newer schema can add defaults to a task. Only the controller may mark one, which is not true of a pool.
        if item.kind == AgentTask.kind, metadata.annotations[RestoreKey.restoredFrom] == item.metadata.uid {
            return true
        }
        var spec = live["spec"]
        if item.kind == ScheduledTask.kind { spec?["suspend"] = item.object[path: "spec", "suspend"] }
        return spec == item.object["spec"] && labels(metadata) == labels(item.metadata)
    }

    private static func action(ofGuarded item: Backup.Item, _ status: JSONValue) -> RestoreAction {
        guard item.status["admitted"] != nil else { return .nothing }
        let hasHistory = ["overlays", "breakGlass", "breakers"].contains { status[$0]?.arrayValue?.isEmpty == false }
        let admitted = status["base"] ?? status["admitted"]
        guard !hasHistory, admitted == nil || admitted == item.status["base"] ?? item.status["admitted"] else {
            return .skip("this cluster has admitted other changes to it")
        }
        return .restoreStatus
    }

    private static func action(ofTask item: Backup.Item, _ metadata: ObjectMeta, _ status: JSONValue) -> RestoreAction {
        let isOwnCopy = metadata.annotations[RestoreKey.restoredFrom] == item.metadata.uid
        let requester = InterlockKey.requestedBy
        guard isOwnCopy || metadata.annotations[requester] == item.metadata.annotations[requester] else {
            return .skip("it exists with a different requester")
        }
        guard item.status["session"] != nil else { return .nothing }
        let isBlank = metadata.generation == 1 && ["plan", "admission", "lease"].allSatisfy { status[$0] == nil }
        if isOwnCopy { return isBlank && status["approvals"] == nil ? .restoreStatus : .nothing }
        return isBlank ? .restoreStatus : .skip("this cluster has planned it again")
    }
}
