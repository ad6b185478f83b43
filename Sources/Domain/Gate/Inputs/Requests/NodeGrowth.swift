/// A number of nodes before and after a change.
public struct NodeGrowth: Sendable, Hashable {
    public var before: Int
    public var after: Int

    public init(before: Int, after: Int) {
        self.before = before
        self.after = after
    }
}
