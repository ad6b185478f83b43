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
        var writes: Bool { action == .create || action == .restoreStatus || isUnfinished }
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
                if case .skip(let reason) = step.action {
                    details.append("\(item.title): skipped, because \(reason)")
                } else if step.writes, let detail = try Self.detail(of: item, at: now) {
                    details.append("\(item.title): \(printable(detail))")
                }
            } catch {
                throw ClientError(.invalid, "\(item.title) cannot be read: \(printable("\(error)"))")
            }
        }
        (self.steps, self.details) = (steps, details)
    }

    package var isEmpty: Bool { !steps.contains(where: \.writes) }

    package var lines: [String] {
        let groups: [(String, RestoreAction)] = [
            ("Create", .create), ("Restore the status of", .restoreStatus), ("Already in the cluster", .nothing),
        ]
        let totals = groups.compactMap { heading, action -> String? in
            let items = steps.filter { $0.action == action }.map(\.item)
            return items.isEmpty ? nil : "\(heading): \(Backup.summary(of: items))"
        }
        return totals + details.map { "  " + $0 }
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
            let phase = try AgentTask(json: item.object).status.phase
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
