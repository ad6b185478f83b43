/// Why Interlock cannot write a target.
public struct ProvisioningError: Sendable, Hashable, Error {
    public enum Reason: String, Sendable, Hashable, CaseIterable {
        /// The cluster does not have the provider's kind.
        case providerMissing = "ProviderMissing"
        /// A user must create the provider's object, and it does not exist.
        case targetMissing = "ProviderObjectMissing"
        /// The provider's object belongs to another pool or user.
        case conflict = "Conflict"
        /// A user paused the provider's object.
        case paused = "Paused"
        /// The provider does not allow a change of a field.
        case immutableField = "ProviderFieldFixed"
        /// The provider's object does not prove that it makes the machines that the pool names.
        case unconfirmedType = "NotProven"
        /// The provider's object is being deleted.
        case beingDeleted = "ProviderObjectLeaving"
    }

    public var reason: Reason
    /// The error, its place, and how to correct it.
    public var message: String

    public init(_ reason: Reason, _ message: String) {
        self.reason = reason
        self.message = message
    }
}
