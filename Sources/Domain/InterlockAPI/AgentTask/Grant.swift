import KubeCore

/// An allowance with an end and an amount. Within it, an agent works on its own objects without further approvals.
package struct Grant: SchemaObject {
    /// The actions that a grant can allow on objects of others. None of them adds GPUs or runs a command.
    package static let possibleActions: [AllowedAction] = [
        .restart, .setImage, .setResources, .reconfigure, .label, .cleanup, .deletePod, .undoRollout, .pauseRollout,
        .resumeRollout, .suspend, .scale,
    ]
    package static let longest: DurationString = .hours(30 * 24)
    package static let memoryGiBPerCPU: Int = 16
    package static let maximumPods: Int = 500
    package static let maximumAccepted: Int = 100

    package var duration: DurationString = .hours(1)
    package var gpus: Int = 0
    package var budget: Money?
    package var cpus: Int?
    package var serviceAccounts: [String] = []
    package var secrets: [String] = []
    package var volumes: [String] = []
    package var actions: [AllowedAction] = []
    package var maxReplicas: Int?
    package var isActionsOnly: Bool?
    package var accepted: [String] = []

    package init() {}

    package init(lasting duration: DurationString, gpus: Int, budget: Money?) {
        (self.duration, self.gpus, self.budget) = (duration, gpus, budget)
    }

    /// CPUs have no price, so a ceiling limits them instead of the budget.
    package var mostCPUs: Int { cpus ?? max(64, 32 * min(gpus, 1 << 20)) }

    private static let names: SchemaConstraint = .eachItem([
        .pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"), .maximumLength(253),
    ])

    package static let fields: [Field<Self>] = [
        .required("duration", \.duration, "How long the grant lasts after its admission. At most 30 days."),
        .observed("gpus", \.gpus, "GPUs that its workloads may have at a time.", .minimum(0), .maximum(100_000)),
        .optional(
            "budget", \.budget,
            "What its GPUs may cost in total, in the currency of the PriceBooks. Required with gpus.",
            .pattern(Money.nonNegativePattern)),
        .optional(
            "cpus", \.cpus,
            "CPUs that its workloads may request at a time, with 16 GiB of memory for each. Default: 32 per GPU, and at least 64.",
            .minimum(0), .maximum(1_000_000)),
        .collection(
            "serviceAccounts", \.serviceAccounts, "Service accounts other than default that its pods may use.",
            .atomicItems,
            .maximumItems(16), names),
        .collection(
            "secrets", \.secrets, "Existing Secrets that its pods may use.", .atomicItems, .maximumItems(16), names),
        .collection(
            "volumes", \.volumes, "PersistentVolumeClaims that its pods may mount.", .atomicItems, .maximumItems(16),
            names),
        .collection(
            "actions", \.actions,
            "Actions that it also allows on the objects of others, such as Restart, unless they lose data or work.",
            .atomicItems, .maximumItems(16), .eachItem([.oneOf(possibleActions.map(\.rawValue))])),
        .optional(
            "maxReplicas", \.maxReplicas, "Most replicas that the action Scale may set. Required with that action.",
            .minimum(1)),
        .optional("actionsOnly", \.isActionsOnly, "Whether it allows only its actions, and no workloads of the agent."),
        .collection(
            "accepted", \.accepted,
            "Further values that its objects may have. Interlock takes them from the write that an approver has turned into the grant.",
            .atomicItems, .maximumItems(maximumAccepted), .eachItem([.maximumLength(1_024)])),
    ]
}

/// What an approver has made a condition of an approval. It becomes a part of the plan.
package struct ApproverTerms: SchemaObject {
    package var by: String = ""
    package var lease: DurationString?
    package var grant: Grant?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("by", \.by, "Approver who stated them."),
        .optional("lease", \.lease, "How long the workloads of the request may keep what it adds."),
        .optional("grant", \.grant, "Grant that replaces the request."),
    ]
}

extension AgentTask {
    /// The grant that the requester asks for, or into which an approver has turned the request.
    package var requestedGrant: Grant? { spec.grant ?? status.approverTerms?.grant }
}

extension AgentTaskSpec {
    /// Whether its lease adds nodes to pools. The lease of a workload is ended from the ledger instead.
    package var leasesPools: Bool { lease != nil && (changes.contains(where: \.target.kind.isOwn) || changes.isEmpty) }
}
