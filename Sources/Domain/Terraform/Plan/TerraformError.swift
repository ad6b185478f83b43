import Machines

/// The reason why a plan cannot be checked, and what to do.
public struct TerraformError: Error, Sendable, Hashable, CustomStringConvertible {
    /// The kind of error, for programs.
    public enum Reason: String, Sendable, Hashable {
        case notJSON
        case notAPlan
        case unsupportedFormat
        case failedPlan
        case incompletePlan
        case tooLarge
        case malformed
    }

    public let reason: Reason
    /// One sentence without a full stop.
    public let description: String

    init(_ reason: Reason, _ description: String) {
        self.reason = reason
        self.description = description.printable()
    }

    static func tooMany(_ things: String, limit: Int) -> TerraformError {
        TerraformError(.tooLarge, "the plan exceeds the limit of \(limit) \(things); split the configuration")
    }
}
