import Gate
import InterlockAPI
import JSON
import KubeCore
import Text

/// What `interlock restore` would write, for the one question that it asks.
package struct RestorePlan: Sendable {
    struct Step: Sendable {
        let item: Backup.Item
        let live: ObjectMeta?
        let action: RestoreAction

        /// Whether an interrupted restore has left the object waiting.
        var isUnfinished: Bool { item.isGuarded && live?.annotations[RestoreKey.restoredFrom] == item.metadata.uid }
        var writes: Bool { [.create, .restoreStatus, .restoreFields].contains(action) || isUnfinished && !isSkipped }
        var isSkipped: Bool { if case .skip = action { true } else { false } }
    }

    let steps: [Step]
    private let details: [String]

    /// Throws if an object of the backup cannot be read, so that nothing of a damaged one is written.
    init(of backup: Backup, over cluster: [Backup.Item], at now: Timestamp) throws {
        let existing = Dictionary(cluster.map { ($0.title, $0) }) { first, _ in first }
        var (steps, details) = ([Step](), [String]())
        for item in backup.items {
            do {
                let live = existing[item.title]
                let step = Step(item: item, live: live?.metadata, action: try RestoreAction(item, live: live?.object))
                steps.append(step)
                if let detail = try Self.detail(of: step, live: live?.object, at: now) {
                    details.append("\(item.title): \(printable(detail))")
                }
            } catch {
                throw ClientError(.invalid, "\(item.title) cannot be read: \(printable("\(error)"))")
            }
        }
        (self.steps, self.details) = (steps, details)
    }

    package var isEmpty: Bool { !steps.contains(where: \.writes) }

    /// How many objects of the backup cannot be restored. `lines` has the reasons.
    package var skipped: Int { steps.count(where: \.isSkipped) }

    package var lines: [String] {
        let groups: [(String, (Step) -> Bool)] = [
            ("Create", { $0.action == .create }), ("Restore the status of", { $0.action == .restoreStatus }),
            ("Restore the fields and the status of", { $0.action == .restoreFields }),
            ("Already in the cluster", { $0.action == .nothing || $0.action == .keep }), ("Skip", \.isSkipped),
        ]
        let totals = groups.compactMap { heading, includes -> String? in
            let items = steps.filter(includes).map(\.item)
            return items.isEmpty ? nil : "\(heading): \(Backup.summary(of: items))"
        }
        return totals + details.map { "  " + $0 }
    }

    private static func detail(of step: Step, live: JSONValue?, at now: Timestamp) throws -> String? {
        switch step.action {
        case .skip(let reason): return "skipped, because \(reason)"
        case .omit: return "not needed, because it was being deleted"
        case .keep: return "differs from the backup, and stays as its manifest has it"
        default: break
        }
        guard step.writes, let detail = try detail(of: step.item, at: now) else { return nil }
        guard let live, step.item.admittedSpec != nil else { return detail }
        let content = RestoredContent(step.item, live: live)
        guard content.current != content.saved else { return detail }
        var parts: [String] = [detail]
        if step.action == .restoreFields {
            parts.append("gets \(RestoredContent.differences(content.current, content.merged)) from the backup")
        }
        if content.merged != content.admitted {
            let fields: String = RestoredContent.differences(content.admitted, content.merged)
            parts.append("its manifest changes \(fields), which is evaluated like any later sync")
        }
        if content.dropsPendingChange { parts.append("an edit that was not admitted must be made again") }
        return parts.joined(separator: "; ")
    }

    /// What the user vouches for, and what needs a person afterwards.
    private static func detail(of item: Backup.Item, at now: Timestamp) throws -> String? {
        switch item.kind {
        case GPUNodePool.kind:
            let status = try GPUNodePool(json: item.object).status
            guard let base = status.base ?? status.admitted else { return "not admitted; it will be planned again" }
            let leases = status.activeLeases.compactMap { lease in
                lease.until.map {
                    ", and a lease of \(lease.replicas) that \($0 > now ? "ends" : "ended") at \($0.withoutFraction)"
                }
            }
            return "admitted with \(base.sizeText(base.desiredReplicas))" + leases.joined()
        case AgentConfig.kind:
            let admitted = try AgentConfig(json: item.object).status.admitted
            return admitted.map { "admitted as \($0.riskClass.rawValue)" } ?? "not admitted; it will be planned again"
        case AgentTask.kind:
            let status: AgentTaskStatus = try AgentTask(json: item.object).status
            if let grant = status.grant, grant.endedAt == nil {
                return "its grant continues: \(grant.summary(at: grant.through)) at the time of the backup"
            }
            let phase: TaskPhase? = status.phase
            if phase == .awaitingApproval { return "will be planned again; earlier approvals do not count" }
            return phase?.isEnd == true ? nil : "had not ended; it is suspended until its spec changes"
        case SpendLedger.kind:
            let ledger = try SpendLedger(json: item.object)
            guard let spent = ledger.status.spent, let through = ledger.status.through else { return nil }
            return "\(spent.text) \(ledger.spec.currency) spent through \(through)"
        case ScheduledTask.kind: return "is suspended; its author must set spec.suspend to false"
        case GuardPolicy.kind: return item.object[path: "spec", "halt"] == true ? "halts agents" : "takes effect"
        default: return nil
        }
    }
}
