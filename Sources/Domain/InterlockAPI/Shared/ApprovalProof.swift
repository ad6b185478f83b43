import JSON
import KubeCore

/// The evidence that the approvals on an object are authentic. Only the controller writes it.
///
/// Any user may have written an annotation before the admission policies were in force, so such an annotation does not
/// count. While the policies stay in force without a change, each annotation is its author's.
public struct ApprovalProof: SchemaObject {
    /// A digest of the admission policies, with their versions, and of the time since when they are in force.
    public var policies = ""
    public var generation = 0
    /// Annotations from before that time. They count when they are written again.
    public var setAside: [String] = []
    /// A digest of the requester's identity, once it is proven.
    public var requester: String?
    /// The sync account that made the pending edits whose annotations name no author.
    package var syncAccount: String?
    /// The annotation `interlock.dev/plan` when the spec was last admitted. Another value means that a task wrote since.
    package var settledPlan: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "policies", \.policies,
            "Digest of the admission policies that protect approvals on this object, and of their start time."),
        .required(
            "generation", \.generation, "Generation of the object when Interlock first saw these policies in force."),
        .collection(
            "setAside", \.setAside,
            "Approvals from before that time. They do not count until the approver writes them again.", .setItems),
        .optional("requester", \.requester, "Digest of the requester's identity, once it is verified."),
        .optional("syncAccount", \.syncAccount, "Sync account that made the pending edits that name no author."),
        .optional(
            "settledPlan", \.settledPlan, "Plan of the last task that wrote the object before the spec was admitted."),
    ]
}
