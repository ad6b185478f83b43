import InterlockAPI

/// Why a node leaves, and what would keep it.
package struct DrainCause: Sendable, Hashable {
    package var reason: String
    package var remedy: String

    package init(_ reason: String, remedy: String) {
        self.reason = reason
        self.remedy = remedy
    }
}

extension LeavingNode {
    package mutating func leave(because cause: DrainCause) {
        trigger = cause.reason
        self.cause = "\(cause.reason); to keep the node, \(cause.remedy)"
    }
}
