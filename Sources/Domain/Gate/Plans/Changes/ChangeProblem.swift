/// What is wrong with a request.
struct ChangeProblem: Sendable {
    let message: String
    /// The name of the change; nil for the request as a whole.
    let change: String?

    init(_ message: String, of change: TargetChange? = nil) {
        self.message = message
        self.change = change?.stepName
    }
}
