import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers

/// An action of a user or an agent.
enum SpendAction: Sendable {
    case task(Int, pool: String, nodes: Int, lease: Int64?, agent: String?)
    case renew(Int, lease: Int64)
    case edit(pool: String, nodes: Int)
    case delete(Int)
    /// The number of the waiting task or pool to approve.
    case approve(Int)
    case prices(Int64, then: Int64, after: Int64)
    case hourly(Int64)
    case daily(Int64, monthly: Int64)
    /// Waits until the ledgers are up to date.
    case count
    /// Sends a delayed write.
    case release
}

extension SpendLife {
    mutating func action(isAlive: Bool) -> SpendAction {
        let pool = Self.pools.randomElement(using: &random) ?? "a"
        let nodes = Int.random(in: 1...6, using: &random)
        let earlier = Int.random(in: max(1, tasks - 3)...max(1, tasks), using: &random)
        let length = ([600, 3_600, 9_000, 40_000, 100_000] as [Int64]).randomElement(using: &random) ?? 600
        switch Int.random(in: 0..<32, using: &random) {
        case 0, 1, 2: return .edit(pool: pool, nodes: nodes)
        case 3 where tasks > 0: return .delete(earlier)
        case 4 where tasks > 0: return .renew(earlier, lease: length)
        case 5 where tasks > 0:
            return .task(earlier, pool: pool, nodes: nodes, lease: nil, agent: nil)
        case 6, 7, 8, 9, 10: return .approve(Int.random(in: 0..<8, using: &random))
        case 11:
            return .prices(
                Int64.random(in: 6...12, using: &random), then: Int64.random(in: 6...12, using: &random), after: length)
        case 12: return .hourly(Int64.random(in: 6...13, using: &random) * 80)
        case 13:
            return .daily(
                Int64.random(in: 8...16, using: &random) * 1_000,
                monthly: Int64.random(in: 30...60, using: &random) * 10_000)
        default:
            tasks += 1
            let agent = Bool.random(using: &random) ? "tuner" : nil
            // A lease adds nodes to the pool.
            if Int.random(in: 0..<5, using: &random) < 2 {
                let more = Int.random(in: 3...6, using: &random)
                return .task(tasks, pool: pool, nodes: more, lease: length, agent: agent)
            }
            return .task(tasks, pool: pool, nodes: nodes, lease: nil, agent: agent)
        }
    }

    static func prices(_ first: Int64, then later: Int64, from change: Timestamp?) -> PriceBook {
        var book = PriceBook.make()
        book.spec.prices[0].hourly = Money(first)
        book.spec.prices[0].until = change
        var next = book.spec.prices[0]
        (next.from, next.until, next.hourly) = (change, nil, Money(later))
        book.spec.prices.append(next)
        return book
    }

    static func guarding(_ hourly: Int64) -> GuardPolicy {
        GuardPolicy.make("guard") {
            var budget = Budget()
            (budget.currency, budget.maxHourly) = ("USD", Money(hourly))
            $0.budget = budget
        }
    }

    /// For some of the pools, per day and month.
    static func few(_ daily: Int64, _ monthly: Int64) -> GuardPolicy {
        GuardPolicy.make("few") {
            var budget = Budget()
            (budget.currency, budget.maxDaily, budget.maxMonthly) = ("USD", Money(daily), Money(monthly))
            $0.budget = budget
            $0.match.objectSelector = LabelSelector(matchLabels: ["counted": "daily"])
        }
    }

    /// Bounds, and an approval for more than about one additional node.
    static let people = GuardPolicy.make("people") { spec in
        var bounds = PolicyBounds()
        (bounds.maxNodesPerPool, bounds.maxGPUs) = (5, 11 * SpendModel.gpus)
        spec.bounds = bounds
        var rule = ApprovalRule()
        (rule.name, rule.when, rule.from.users) = ("many", "cost.hourlyDelta > 100.0", ["alice"])
        // In these tests, no requester is proven.
        rule.separationOfDuties = false
        spec.approvals = [rule]
    }
}

extension SpendAction {
    func done(by life: SpendLife) async throws {
        let (stage, witness) = (life.stage, life.witness)
        let scenario = stage.scenario
        let isAlive = witness.read(\.isAlive)
        switch self {
        case .task(let number, let pool, let nodes, let lease, let agent):
            try await scenario.submit([.scale(pool, to: nodes)], as: "task-\(number)") {
                $0.spec.lease = lease.map(DurationString.seconds)
                if let agent { $0.spec.agent = agent }
            }
        case .renew(let number, let lease):
            guard witness.read({ $0.tasks["task-\(number)"]?.spec.lease }) != nil else { return }
            try await stage.cluster.edit(
                AgentTask.self, scenario.key("task-\(number)"),
                ["spec": ["lease": DurationString.seconds(lease).json]])
        case .edit(let pool, let nodes):
            // Like a field that an ended task has left: other tasks may set it again.
            _ = try await stage.cluster.access.apply(
                ResourceReference(kind: GPUNodePool.kind, key: scenario.key(pool)),
                [
                    "apiVersion": .string(GPUNodePool.kind.apiVersion), "kind": .string(GPUNodePool.kind.kind),
                    "metadata": ["name": .string(pool), "namespace": .string(Scenario.namespace)],
                    "spec": ["replicas": .integer(Int64(nodes))],
                ], as: "interlock/somebody", mode: ApplyMode(isForced: true))
        case .delete(let number):
            guard let task = witness.read({ $0.tasks["task-\(number)"] }) else { return }
            try await stage.cluster.access.delete(
                ResourceReference(kind: AgentTask.kind, key: task.key), uid: task.metadata.uid, resourceVersion: nil)
        case .approve(let place):
            if isAlive { try await witness.expect("everything to be settled") { $0.isSettled } }
            try await approve(place, life)
        case .prices(let first, let later, let after):
            // Earlier usage must have the old price.
            if isAlive { try await witness.expect("everything to be counted") { $0.isSettled && $0.isCounted } }
            try await stage.cluster.apply(SpendLife.prices(first, then: later, from: stage.time.now + .seconds(after)))
            witness.record { $0.tally.priceEdits += 1 }
        case .hourly(let amount):
            if isAlive { try await witness.expect("everything to be settled") { $0.isSettled } }
            try await edit(SpendLife.guarding(amount), life)
        case .daily(let amount, let monthly):
            if isAlive { try await witness.expect("everything to be settled") { $0.isSettled } }
            try await edit(SpendLife.few(amount, monthly), life)
        case .count:
            try await witness.expect("everything to be counted") { $0.isCounted }
        case .release:
            await witness.release()
        }
    }

    private func edit(_ policy: GuardPolicy, _ life: SpendLife) async throws {
        try await life.stage.cluster.apply(policy)
        life.witness.record { $0.tally.budgetEdits += 1 }
        let name = policy.metadata.name
        guard life.witness.read(\.isAlive) else { return }
        try await life.witness.expect("policy \(name) to be reconciled") { $0.policies[name] == true }
    }

    private func approve(_ place: Int, _ life: SpendLife) async throws {
        let (tasks, pools) = life.witness.read { ($0.waitingTasks, $0.waitingPools) }
        guard !tasks.isEmpty || !pools.isEmpty else { return }
        let place = place % (tasks.count + pools.count)
        let scenario = life.stage.scenario
        let (isTask, (name, digest)) =
            place < tasks.count ? (true, tasks[place]) : (false, pools[place - tasks.count])
        if isTask {
            try await scenario.approve(scenario.key(name), by: "alice", digest: digest)
        } else {
            try await scenario.cluster.note(by: "alice", digest: digest, on: GPUNodePool.self, scenario.key(name))
        }
        guard life.witness.read(\.isAlive) else { return }
        let approval = SpendApproval(isOfTask: isTask, name: name, digest: digest)
        if life.witness.read(\.isBehindLedgers) {
            life.witness.record { $0.undecided.append(approval) }
        } else {
            try await life.witness.expect("the approval of \(name) to be seen") { approval.isSeen(in: $0) }
        }
    }
}

struct SpendApproval: Sendable {
    let isOfTask: Bool
    let name: String
    let digest: String

    func isSeen(in model: SpendModel) -> Bool {
        isOfTask ? model.hasSeenApproval(ofTask: name, digest) : model.hasSeenApproval(ofPool: name, digest)
    }
}
