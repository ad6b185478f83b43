/// Whose work a key is, and how urgent.
///
/// A queue takes turns between groups, and within a group between its members. However many keys one member has, the next
/// key of another group waits for at most one of them.
public struct WorkShare: Sendable, Hashable {
    public enum Urgency: Sendable, Hashable {
        /// Goes first, whatever its priority.
        case urgent
        case ordinary
        /// Waits like a key of low priority, and a member has one such key in work at a time.
        case background
    }

    /// For example a namespace.
    public var group: String
    /// For example a user.
    public var member: String
    public var urgency: Urgency

    public init(group: String = "", member: String = "", urgency: Urgency = .ordinary) {
        self.group = group
        self.member = member
        self.urgency = urgency
    }
}

/// When a share that has a key in work gets no second one. A share without one always gets a free worker.
public struct WorkShareLimits: Sendable, Hashable {
    /// While this many keys of the whole queue are in work. Further workers are thus kept free for newcomers.
    public var busyKeys: Int
    /// While more than this many of its own keys are ready. A flood thus leaves processors and the API server to others.
    public var floodDepth: Int

    public init(busyKeys: Int = .max, floodDepth: Int = .max) {
        self.busyKeys = busyKeys
        self.floodDepth = floodDepth
    }
}
