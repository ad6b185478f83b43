import InterlockAPI
import JSON
import KubeCore

extension StuckItem {
    /// What is stuck about a task, a pool or an agent. Only pools are decoded, because there can be many tasks.
    ///
    /// - Parameter isTerminating: whether a namespace is being deleted.
    package static func all(
        of document: PackedJSON, kind: ResourceKind, at now: Timestamp, isTerminating: (String) -> Bool
    ) -> [StuckItem] {
        let phase = document.string(at: "status", "phase").flatMap(TaskPhase.init)
        if kind == AgentTask.kind, ![nil, .planning, .awaitingApproval].contains(phase) { return [] }
        let object = ObservedObject(document, kind: kind, now: now)
        var items = [object.overdueApproval]
        if kind == AgentTask.kind { items.append(object.missingVerdict(in: phase)) }
        if kind == GPUNodePool.kind {
            do throws(DecodingFailure) {
                let pool = ObservedPool(object: object, pool: try GPUNodePool(json: document.value))
                // The first cause explains the later ones.
                items.append(pool.unloweredLimit ?? pool.surplus ?? pool.unreadiness)
                items.append(pool.blockedDeletion(isNamespaceTerminating: isTerminating(object.key.namespace)))
            } catch {
                items.append(
                    object.item(.poolNotReady, since: object.created, after: .zero, "it cannot be read: \(error)"))
            }
        }
        return items.compactMap(\.self)
    }
}

/// The fields that tasks, pools and agents have in common.
struct ObservedObject {
    struct State {
        let reason: String
        let message: String
        let since: Timestamp
    }

    static let checkController = "check the log of the leader; restart the leader if the log shows no cause"

    let document: PackedJSON
    let kind: ResourceKind
    let key: ObjectKey
    let created: Timestamp
    let now: Timestamp

    init(_ document: PackedJSON, kind: ResourceKind, now: Timestamp) {
        (self.document, self.kind, self.now) = (document, kind, now)
        key = ObjectKey(
            namespace: document.string(at: "metadata", "namespace") ?? "",
            name: document.string(at: "metadata", "name") ?? "")
        created = document.string(at: "metadata", "creationTimestamp").flatMap(Timestamp.init(parsing:)) ?? now
    }

    /// Nil if the status has no condition of this type.
    subscript(condition type: String) -> State? {
        document["status"]?["conditions"]?.elements?.first { $0.string(at: "type") == type }.map {
            State(
                reason: $0.string(at: "reason") ?? "", message: $0.string(at: "message") ?? "",
                since: $0.string(at: "lastTransitionTime").flatMap(Timestamp.init(parsing:)) ?? created)
        }
    }

    func command(_ verb: String) -> String {
        "interlock \(verb) \(kind.kind.lowercased())/\(key.name) -n \(key.namespace)"
    }

    /// Nil until the state has lasted for `grace`.
    func item(
        _ reason: StuckReason, since: Timestamp, after grace: Duration, _ message: String, remedy: String? = nil
    ) -> StuckItem? {
        guard grace == .zero || now - since >= grace else { return nil }
        return StuckItem(
            reason: reason, kind: kind, key: key, since: since, message: message,
            remedy: remedy ?? "\(command("why")) shows the details")
    }

    /// A task keeps its condition `Reconciling` from one phase to the next.
    private func start(of state: State) -> Timestamp {
        let progress = document.string(at: "status", "session", "lastProgressAt").flatMap(Timestamp.init(parsing:))
        return max(state.since, progress ?? state.since)
    }

    private var isHeld: Bool { document["status"]?["held"]?.value == true }

    var overdueApproval: StuckItem? {
        guard let state = self[condition: ConditionType.reconciling], !isHeld,
            state.reason == ConditionReason.awaitingApproval
        else { return nil }
        let needs = document.string(at: "status", "needs").map { " (needs \($0))" } ?? ""
        return item(
            .approvalOverdue, since: start(of: state), after: StuckAfter.approval, "it is pending approval\(needs)",
            remedy: "approve or deny it; \(command("why")) shows the plan")
    }

    func missingVerdict(in phase: TaskPhase?) -> StuckItem? {
        guard document.string(at: "metadata", "deletionTimestamp") == nil else { return nil }
        guard let phase else {
            let stalled = self[condition: ConditionType.stalled]
            return item(
                .taskWithoutVerdict, since: created, after: StuckAfter.unseen,
                stalled.map { "it has no verdict: \($0.message)" } ?? "no controller has processed it",
                remedy: stalled == nil ? Self.checkController : nil)
        }
        guard phase == .planning, !isHeld, let state = self[condition: ConditionType.reconciling] else { return nil }
        return item(
            .taskWithoutVerdict, since: start(of: state), after: StuckAfter.planning,
            "it has no verdict: \(state.message)")
    }
}
