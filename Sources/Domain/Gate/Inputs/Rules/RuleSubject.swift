/// One node type of one change. Every target except a mixed pool has a single one, at index 0.
struct RuleSubject: Hashable {
    var change: Int
    var machine: Int
}
