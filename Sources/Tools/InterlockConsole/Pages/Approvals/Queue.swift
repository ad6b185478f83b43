import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// What needs a person, the most dangerous first.
struct Queue: Sendable {
    /// What is needed to count and to sort it. Only the entries of the page that is shown are decoded again.
    final class Entry: Sendable {
        let listed: ListedObject
        let path: String
        let attention: Attention
        let since: Timestamp?
        /// Nil for anything but an approval.
        let impact: Impact?
        let hourlyDelta: Money?
        let eligibility: ApproverEligibility?
        let expires: Timestamp?
        fileprivate let target: String?
        /// The impact that its row shows. A paused rollout shows none, and is sorted as medium.
        fileprivate let harm: Impact

        fileprivate init?(
            _ object: GuardedObject, from listed: ListedObject, eligibility: ApproverEligibility?, expires: Timestamp?
        ) {
            guard let attention = object.attention else { return nil }
            let plan = object.isWaiting ? object.plan : nil
            self.listed = listed
            self.attention = attention
            self.eligibility = eligibility
            self.expires = expires
            path = object.path
            since = object.since
            impact = plan?.impact
            harm = attention == .promotion ? .medium : object.plan?.impact ?? .high
            hourlyDelta = plan?.cost?.hourlyDelta
            target = plan?.changes.first.map { "\(object.metadata.namespace)/\($0.kind.rawValue)/\($0.target)" }
        }

        /// Anybody who sees a rollout, a stalled task or an emergency may be the one to act.
        var isForVisitor: Bool { attention != .approval || eligibility?.mayCount == true }
    }

    private(set) var entries: [Entry] = []
    private(set) var decided: [DecidedPlan] = []
    /// The leaving nodes of all pools. They need no decision, so they are not entries.
    private(set) var drains: [NodeDrain] = []
    private(set) var stuck: StuckList?
    /// The number of waiting plans for each object.
    private var plans: [String: Int] = [:]

    var count: Int { entries.count }

    static func read(_ visit: ConsoleVisit) async throws -> Queue {
        var context = PendingContext(policies: visit.policies, caller: visit.caller)
        // Agents say who cannot approve their tasks. A visitor who may read nothing is told about the tasks.
        let agents = try await visit.ifAllowed { try await visit.list(AgentConfig.kind) { $0 } }
        if case .success(let all) = agents { for agent in all { agent.decoded().map { context.note($0) } } }
        func add(to queue: inout Queue, _ listed: ListedObject) async throws {
            queue.stuck?.add(listed)
            guard listed.mayNeedPerson || listed.hasApprovals, let object = listed.decoded() else { return }
            let eligibility = object.isWaiting ? try await visit.session.eligibility(for: object, &context) : nil
            queue.add(object, from: listed, eligibility: eligibility, policies: visit.policies)
        }
        var queue = Queue()
        queue.stuck = try await visit.session.stuckList(at: visit.now)
        if case .success(let list) = try await visit.ifAllowed({ try await visit.session.workloadList() }) {
            queue.stuck?.add(list.leases)
        }
        for kind in [AgentTask.kind, GPUNodePool.kind] { queue = try await visit.reduce(kind, into: queue, add) }
        for agent in try agents.get() { try await add(to: &queue, agent) }
        return queue
    }

    /// The `count` of the queue. Every open page asks for it, so no waiting task is decoded.
    static func count(_ visit: ConsoleVisit) async throws -> Int {
        var count = 0
        for kind in PendingList.kinds {
            count = try await visit.reduce(kind, into: count) { count, listed in if listed.needsPerson { count += 1 } }
        }
        return count
    }

    /// - Parameter object: the decoded form of `listed`, which is not kept.
    mutating func add(
        _ object: GuardedObject, from listed: ListedObject, eligibility: ApproverEligibility?,
        policies: [String: GuardPolicySpec]?
    ) {
        drains += object.drains
        if let plan = DecidedPlan(object, from: listed) { decided.append(plan) }
        guard let entry = Entry(object, from: listed, eligibility: eligibility, expires: object.expiry(under: policies))
        else { return }
        entries.append(entry)
        if let target = entry.target { plans[target, default: 0] += 1 }
    }

    /// The number of other waiting plans for the same object. Once one is admitted, they are planned again.
    func rivals(of entry: Entry) -> Int { (entry.target.flatMap { plans[$0] } ?? 1) - 1 }

    /// In the order of danger, plans for one object follow the first of them.
    func sorted(by order: PendingOrder) -> [Entry] {
        let keys = entries.map { Key($0, order) }
        let sorted = entries.indices.sorted { keys[$0] < keys[$1] }.map { entries[$0] }
        guard order == .danger else { return sorted }
        var groups: [[Entry]] = []
        var places: [String: Int] = [:]
        for entry in sorted {
            if let place = entry.target.flatMap({ places[$0] }) {
                groups[place].append(entry)
            } else {
                if let target = entry.target { places[target] = groups.count }
                groups.append([entry])
            }
        }
        return groups.flatMap(\.self)
    }

    private struct Key: Comparable {
        let harm: Int
        let cost: Int64
        let since: Int64
        let path: String

        init(_ entry: Entry, _ order: PendingOrder) {
            harm = order == .danger ? Impact.allCases.firstIndex(of: entry.harm) ?? 0 : 0
            let delta = entry.hourlyDelta?.millionths
            // Asked for the highest cost, an unknown price could be it.
            cost = order == .age ? 0 : delta ?? (order == .cost && entry.attention == .approval ? .max : 0)
            since = entry.since?.microseconds ?? .min
            path = entry.path
        }

        static func < (left: Key, right: Key) -> Bool {
            (right.harm, right.cost, left.since, left.path) < (left.harm, left.cost, right.since, right.path)
        }
    }
}
