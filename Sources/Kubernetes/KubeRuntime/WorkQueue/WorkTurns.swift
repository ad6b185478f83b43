import DequeModule

/// Whose turn it is among the shares that have ready keys.
struct WorkTurns: Sendable {
    /// The ready keys of one share with one priority.
    struct Lane: Sendable, Equatable {
        let account: Int32
        let priority: WorkPriority
    }

    /// Lanes of the same urgency.
    private struct Tier: Sendable {
        /// While the tier waits, it gets one of this many turns, so that more urgent work cannot starve it.
        let turn: Int
        var passedOver: Int = 0
        /// Groups and their lanes, both in the order of their turns.
        var groups: Deque<String> = []
        var lanes: [String: Deque<Lane>] = [:]

        /// The first lane that may start. It and its group go to the back.
        mutating func rotate(where mayStart: (Lane) -> Bool) -> Lane? {
            for (place, group) in groups.enumerated() {
                guard let index = lanes[group]?.firstIndex(where: mayStart), let lane = lanes[group]?.remove(at: index)
                else { continue }
                lanes[group]?.append(lane)
                groups.remove(at: place)
                groups.append(group)
                return lane
            }
            return nil
        }
    }

    static var ordinaryTurn: Int { 4 }
    static var lowTurn: Int { 16 }

    private var tiers: [Tier] = [Tier(turn: .max), Tier(turn: ordinaryTurn), Tier(turn: lowTurn)]

    /// Call this when a lane gets its first key.
    mutating func join(_ lane: Lane, of share: WorkShare) {
        let tier = Self.tier(of: lane, share)
        if tiers[tier].lanes[share.group] == nil { tiers[tier].groups.append(share.group) }
        tiers[tier].lanes[share.group, default: []].append(lane)
    }

    /// Call this when a lane has no key left.
    mutating func leave(_ lane: Lane, of share: WorkShare) {
        let tier = Self.tier(of: lane, share)
        // From the back, where a lane stands after its turn.
        guard let index = tiers[tier].lanes[share.group]?.lastIndex(of: lane) else { return }
        tiers[tier].lanes[share.group]?.remove(at: index)
        guard tiers[tier].lanes[share.group]?.isEmpty == true else { return }
        tiers[tier].lanes[share.group] = nil
        if let place = tiers[tier].groups.lastIndex(of: share.group) { tiers[tier].groups.remove(at: place) }
    }

    /// Gives the turn to a lane. Only lanes with a key in work may be refused, so few are passed over.
    mutating func next(where mayStart: (Lane) -> Bool) -> Lane? {
        for tier in tiers.indices.reversed() where tiers[tier].passedOver >= tiers[tier].turn - 1 {
            if let lane = serve(tier, where: mayStart) { return lane }
        }
        for tier in tiers.indices {
            if let lane = serve(tier, where: mayStart) { return lane }
        }
        return nil
    }

    private mutating func serve(_ tier: Int, where mayStart: (Lane) -> Bool) -> Lane? {
        guard let lane = tiers[tier].rotate(where: mayStart) else { return nil }
        tiers[tier].passedOver = 0
        for later in tiers.indices.dropFirst(tier + 1) where !tiers[later].groups.isEmpty {
            tiers[later].passedOver += 1
        }
        return lane
    }

    private static func tier(of lane: Lane, _ share: WorkShare) -> Int {
        switch share.urgency {
        case .urgent: 0
        case .ordinary: lane.priority == .normal ? 1 : 2
        case .background: 2
        }
    }
}
