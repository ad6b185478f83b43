/// What a pool stands for, if `interlock check` made it from a NodePool. Findings then speak of what the user wrote.
package struct StandIn: Sendable, Hashable {
    /// Such as `NodePool gpus`.
    package var title: String
    /// Which prices the NodePool lacks; nil if it lacks none.
    package var missingPrice: String?

    package init(title: String, missingPrice: String?) {
        self.title = title
        self.missingPrice = missingPrice
    }
}
