import InterlockAPI
import KubeCore

/// What a grant can still spend. Budgets count it as committed.
package struct GrantReserve: Sendable, Hashable {
    let namespace: String
    let task: String
    let agent: String
    var until: Timestamp
    var left: Money = .zero
    var spent: Money = .zero
    var maxHourly: Money = .zero
    var gpus: Int = 0

    package func isSame(as other: GrantReserve) -> Bool { namespace == other.namespace && task == other.task }

    /// The rest of its money as one block: at the rate of its workloads, or slower if they could not spend it in time.
    /// The area is the same whatever runs, so a write under the grant takes nothing more from a monthly budget.
    func cost(running rate: Int128, at now: Timestamp) -> HourlyCost {
        let seconds = Int128(max(1, until.second - now.second))
        let money: Int128 = Int128(left.millionths) * 3_600
        let level: Int128 = max(rate, min(money / seconds, Int128(maxHourly.millionths)))
        guard level > 0 else { return .nothing }
        return HourlyCost(mostOf: [(amount: level, until: now + .seconds(Int64(max(1, min(seconds, money / level)))))])
    }
}

extension GrantReserve {
    /// Nil if the grant allows no more writes.
    package init?(_ status: GrantStatus, of task: ObjectKey) {
        guard status.stoppedAt == nil else { return nil }
        self.init(
            namespace: task.namespace, task: task.name, agent: status.agent, until: status.until,
            left: status.left(at: status.through) ?? .zero, spent: status.spent + status.assumed,
            maxHourly: status.maxHourly,
            gpus: status.gpus)
    }
}
