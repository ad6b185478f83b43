import KubeCore

/// The limits, budgets, approvals and freezes of a cluster admin.
public struct GuardPolicy: CustomResource {
    public var metadata: ObjectMeta
    public var spec: GuardPolicySpec
    public var status: GuardPolicyStatus

    public init(metadata: ObjectMeta, spec: GuardPolicySpec, status: GuardPolicyStatus = GuardPolicyStatus()) {
        self.metadata = metadata
        self.spec = spec
        self.status = status
    }

    public static let definition = ResourceDefinition(
        kind: InterlockGroup.kind("GuardPolicy", plural: "guardpolicies", isNamespaced: false), singular: "guardpolicy",
        shortNames: ["guard"],
        description: """
            Limits, budgets, approvals and freezes for changes, set by a cluster admin. Every policy that \
            matches a change applies, and the strictest verdict wins. An invalid policy with enforcement Enforce \
            blocks the changes that it matches.
            """,
        columns: [
            .init("Enforcement", ".spec.enforcement", "Enforce, Warn or Audit."),
            .init("Halt", ".spec.halt", type: "boolean", "Whether the halt is active."),
            .init("Budget/h", ".spec.budget.maxHourly", "Hourly budget."),
            .init("Matches", ".status.matchedNamespaces", type: "integer", "Namespaces that the policy matches."),
            .init(
                "Pools", ".status.matchedPools", type: "integer", wide: true, "Pools that the policy's totals include."),
            .init(
                "Cost/h", ".status.hourlyCommitted", wide: true, "Hourly cost of everything that the policy matches."),
            .init("State", ".status.conditions[?(@.type==\"Ready\")].reason", "Reason of the Ready condition."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
        ])
}
