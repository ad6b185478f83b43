/// The keys of a queue that wait for a worker, by share and priority.
struct ReadyKeys<Key: Hashable & Sendable>: Sendable {
    typealias Slots = WorkQueueSlots<Key>

    private let limits: WorkShareLimits
    private var accounts: ShareAccounts = ShareAccounts()
    private var turns: WorkTurns = WorkTurns()
    private(set) var count: Int = 0
    private(set) var lowCount: Int = 0

    init(limits: WorkShareLimits) { self.limits = limits }

    var shareCount: Int { accounts.count }

    /// Behind the other keys of its share and priority.
    mutating func append(_ slot: Int32, in slots: inout Slots) {
        let (account, priority) = (slots[slot].account, slots[slot].priority)
        slots.append(slot, to: &accounts[account][priority])
        count += 1
        if priority == .low { lowCount += 1 }
        guard accounts[account][priority].count == 1 else { return }
        turns.join(WorkTurns.Lane(account: account, priority: priority), of: accounts[account].share)
    }

    mutating func remove(_ slot: Int32, in slots: inout Slots) {
        let (account, priority) = (slots[slot].account, slots[slot].priority)
        slots.remove(slot, from: &accounts[account][priority])
        count -= 1
        if priority == .low { lowCount -= 1 }
        guard accounts[account][priority].first == .nowhere else { return }
        turns.leave(WorkTurns.Lane(account: account, priority: priority), of: accounts[account].share)
    }

    /// A ready key keeps its place unless the share is another one.
    mutating func assign(_ slot: Int32, to share: WorkShare, in slots: inout Slots) {
        let earlier = slots[slot].account
        guard accounts[earlier].share != share else { return }
        if slots[slot].isReady { remove(slot, in: &slots) }
        slots[slot].account = accounts.retain(share)
        accounts.release(earlier)
        if slots[slot].isReady { append(slot, in: &slots) }
    }

    /// Removes the key whose turn it is, and counts it as in work; nil if no key may start.
    ///
    /// - Parameter busy: how many keys are in work.
    mutating func take(from slots: inout Slots, busy: Int) -> Int32? {
        guard count > 0 else { return nil }
        let lane = turns.next { [accounts, limits] lane in
            let account = accounts[lane.account]
            return account.working == 0
                || busy < limits.busyKeys && account.depth <= limits.floodDepth && account.share.urgency != .background
        }
        guard let lane else { return nil }
        let slot = accounts[lane.account][lane.priority].first
        remove(slot, in: &slots)
        slots[slot].workAccount = lane.account
        accounts.retain(lane.account)
        accounts[lane.account].working += 1
        return slot
    }

    mutating func endWork(of entry: Slots.Entry) {
        accounts[entry.workAccount].working -= 1
        accounts.release(entry.workAccount)
    }

    /// Call this before the key's slot is freed.
    mutating func forget(_ entry: Slots.Entry) { accounts.release(entry.account) }

    /// Without any key or share.
    var emptied: Self { Self(limits: limits) }
}
