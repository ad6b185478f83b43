import InterlockAPI
import KubeCore

/// The agent or requester whose tasks are counted together. Each namespace is counted separately.
package struct RequestAccount: Sendable, Hashable {
    package enum Owner: Sendable, Hashable {
        /// The tasks of all users who may act as this agent.
        case agent(String)
        /// The tasks of a user, whatever agent they name. Nil stands for all requesters who are not proven.
        case requester(String?)
    }

    package let namespace: String
    package let owner: Owner

    package init(namespace: String, owner: Owner) {
        self.namespace = namespace
        self.owner = owner
    }

    /// The accounts for which one task counts.
    package static func all(in namespace: String, requester: String?, agent: String?) -> [RequestAccount] {
        let owners: [Owner] = (agent.map { [.agent($0)] } ?? []) + [.requester(requester)]
        return owners.map { RequestAccount(namespace: namespace, owner: $0) }
    }
}

/// The open tasks and the recent requests of each account. No operation depends on the number of tasks.
package struct RequestTally: Sendable {
    /// The seconds over which the rate is measured.
    package static let window: Int64 = 60
    private static let idleSeconds: Int64 = 86_400

    private struct Recent: Sendable {
        /// The IDs of requests, by their second.
        var requests: [Int64: Set<String>] = [:]
        var latest: Int64 = .min
    }

    private var open: [RequestAccount: Int] = [:]
    private var recent: [RequestAccount: Recent] = [:]
    private var nextSweep: Int64 = .min

    package init() {}

    package func openTasks(of account: RequestAccount) -> Int { open[account] ?? 0 }

    /// Moves an open task from its old accounts to its new ones. `old` is empty for a new task, and `new` is empty for
    /// one that has ended.
    package mutating func move(from old: [RequestAccount], to new: [RequestAccount]) {
        for account in new { open[account, default: 0] += 1 }
        for account in old { open[account] = openTasks(of: account) > 1 ? openTasks(of: account) - 1 : nil }
    }

    /// Counts a request once, however often it is added. It stays counted when its task is edited or deleted.
    package mutating func add(request id: String, of accounts: [RequestAccount], at time: Timestamp) {
        let second = Self.second(of: time)
        for account in accounts {
            var known = recent.removeValue(forKey: account) ?? Recent()
            if second > known.latest {
                known.latest = second
                // Keeps twice the window, because requests from different users are not evaluated in chronological
                // order.
                known.requests = known.requests.filter { $0.key > second - 2 * Self.window }
            }
            known.requests[second, default: []].insert(id)
            recent[account] = known
        }
        guard second >= nextSweep else { return }
        nextSweep = second + Self.idleSeconds
        recent = recent.filter { $0.value.latest > second - Self.idleSeconds }
    }

    /// When the account has fewer than `most` requests within the window; nil if that is so at `time`.
    package func nextRequest(of account: RequestAccount, limitedTo most: Int, at time: Timestamp) -> Timestamp? {
        guard let requests = recent[account]?.requests else { return nil }
        let end = Self.second(of: time)
        var count = 0
        for second in (end - Self.window + 1...end).reversed() {
            count += requests[second]?.count ?? 0
            if count >= most { return Timestamp(seconds: second + Self.window) }
        }
        return nil
    }

    /// API servers record creations in whole seconds.
    private static func second(of time: Timestamp) -> Int64 { time.microseconds / 1_000_000 }
}
