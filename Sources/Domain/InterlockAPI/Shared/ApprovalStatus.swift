/// The required and given approvals.
public struct ApprovalStatus: SchemaObject {
    public var needed: [ApprovalNeed] = []
    public var given: [GivenApproval] = []
    /// Digests of approvals that admitted a change. Each approval counts once.
    public var used: [String] = []
    public var proof: ApprovalProof?
    package var terms: [PlanTerms] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection("needed", \.needed, "Approvals that rules require.", .atomicItems),
        .collection("given", \.given, "Approvals and denials on the object.", .atomicItems),
        .collection("used", \.used, "Approvals that already admitted a change. Each approval counts once.", .setItems),
        .collection("terms", \.terms, "Terms of the plans that the approvals and denials name.", .atomicItems),
        .optional("proof", \.proof, "Evidence that the approvals on this object are authentic."),
    ]
}
