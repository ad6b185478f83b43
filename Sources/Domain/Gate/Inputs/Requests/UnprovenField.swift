/// A field of a Terraform plan whose value is known only after it is applied. A rule that needs it denies.
public struct UnprovenField: Sendable, Hashable {
    /// The placeholder for a required text.
    public static let placeholder = "not-known"

    /// Below the spec: `encryption.atRest`.
    public var field: String
    /// Why it is not known: "instance_type is known only after apply".
    public var reason: String

    public init(field: String, reason: String) {
        self.field = field
        self.reason = reason
    }
}
