import JSON
import KubeCore

/// The admitted plan of a task.
public struct TaskAdmission: SchemaObject {
    public var digest = ""
    public var at: Timestamp?
    public var hourlyDelta = Money.zero
    public var stuckAfter: DurationString?
    public var targets: [AdmittedTarget] = []
    public var checks: [AdmittedCheck] = []
    public var onMissingData: OnMissingData?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("digest", \.digest, "Digest of the admitted plan."),
        .optional("at", \.at, "When Interlock admitted the plan."),
        .required(
            "hourlyDelta", \.hourlyDelta,
            "Hourly cost that the plan adds. It stays reserved until the targets adopt their content."),
        .optional("stuckAfter", \.stuckAfter, "Maximum time that the policies give a target to become ready."),
        .collection("targets", \.targets, "Content that each target can adopt.", .itemsByKey(["change"])),
        .collection(
            "checks", \.checks, "Checks of the task and of the policies, as they were at admission.", .atomicItems),
        .optional("onMissingData", \.onMissingData, "How the policies handle checks without data."),
    ]
}

/// A check as it was when the task was admitted.
public struct AdmittedCheck: SchemaObject {
    public var name = ""
    public var change: String?
    public var onFailure: OnFailure?
    /// An object without a schema: with the rules of checks, the API server would refuse the definition as too expensive.
    private var content = JSONObject()

    public init() {}

    public init(name: String, change: String?, check: Verification) {
        (self.name, self.change, content) = (name, change, check.json.objectValue ?? [:])
    }

    /// Only the controller writes the content. If it cannot be read, the check has no query, and so never passes.
    public var check: Verification {
        do throws(DecodingFailure) { return try Verification(json: .object(content)) } catch { return Verification() }
    }

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the check in status.checks."),
        .optional(
            "change", \.change,
            "Change that the check follows. Empty if it follows all changes, or belongs to a policy."),
        .optional("onFailure", \.onFailure, "For a policy's check: how the policy handles its failure."),
        .required("check", \.content, "Content of the check."),
    ]
}

/// The earlier values of the fields that a change sets.
public struct EarlierValues: SchemaObject {
    public var spec = JSONObject()
    public var digest = ""
    /// In the form of `metadata.managedFields`; empty for Interlock's own kinds.
    public var owners: [JSONObject] = []

    public init() {}

    public init(spec: JSONObject, digest: String, owners: [JSONObject] = []) {
        (self.spec, self.digest, self.owners) = (spec, digest, owners)
    }

    public static let fields: [Field<Self>] = [
        .required("spec", \.spec, "Earlier values of the fields that the change sets. Fields without one are omitted."),
        .required("digest", \.digest, "Digest of the whole earlier spec."),
        .collection(
            "owners", \.owners, "Field managers that owned these fields. A rollback returns the fields to them.",
            .atomicItems),
    ]
}

/// Earlier values that only readers of the target may see.
package struct SealedValues: SchemaObject {
    package var digest: String = ""
    package var owners: [JSONObject] = []
    /// Nil until just before the change is written.
    package var data: String?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("digest", \.digest, "Digest of the earlier values."),
        .collection(
            "owners", \.owners, "Field managers that owned these fields. A rollback returns the fields to them.",
            .atomicItems),
        .optional(
            "data", \.data, "The values, encrypted with the key in the target's annotation interlock.dev/rollback-key."),
    ]
}

/// The content that a target can adopt from a task.
public struct AdmittedTarget: SchemaObject {
    public var change = ""
    public var kind = TargetKind.gpuNodePool
    /// Nil for Interlock's own kinds.
    public var apiVersion: String?
    public var name = ""
    public var operation = Operation.apply
    public var uid: String?
    public var before: String?
    public var after: String?
    /// Kept for pools, so that the reserved cost survives a restart until the pool adopts the content. For other kinds than
    /// Interlock's own, only the fields that the change sets.
    public var spec: JSONObject?
    /// For a lease: the nodes that the pool has without it. For a change that ends the lease of a workload: its size.
    public var over: Int?
    /// For a rollback; nil for a deletion, a lease, and an object that the change creates.
    public var earlier: EarlierValues?
    /// Instead of `earlier`, if the values can be secret.
    package var sealed: SealedValues?
    public var tolerated: [String] = []
    public var isResumed: Bool?
    public var wasCreated: Bool?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("change", \.change, "Name of the change."),
        .required("kind", \.kind, "Kind of the target."),
        .optional("apiVersion", \.apiVersion, "API version of the target. Empty for Interlock's own kinds."),
        .required("name", \.name, "Name of the target."),
        .required("operation", \.operation, "Apply, Delete or Run."),
        .optional("uid", \.uid, "UID of the target. Empty if the change creates it."),
        .optional(
            "before", \.before, "Digest of the previously admitted spec. Empty if there is none."),
        .optional("after", \.after, "Digest of the target's new spec. For Delete, that of its re-creation, if any."),
        .optional(
            "spec", \.spec,
            "New spec of a GPUNodePool, whose cost stays reserved until the pool adopts it. For other kinds, the fields that the change sets, or the replicas that a write finds."
        ),
        .optional(
            "over", \.over, "For a lease: size that the target had without the lease when Interlock admitted it."),
        .optional("earlier", \.earlier, "Earlier values of the target, for a rollback."),
        .optional("sealed", \.sealed, "Instead of earlier, if only readers of the target may see the values."),
        .collection(
            "tolerated", \.tolerated,
            "Digests of the limits that the earlier values violated at admission. Other limits block a rollback.",
            .atomicItems),
        .optional(
            "resumed", \.isResumed, "True if an interrupted run of the task already made this change."),
        .optional("created", \.wasCreated, "True if that run created the target."),
    ]

    /// Nil if no earlier values are kept.
    package var earlierDigest: String? { earlier?.digest ?? sealed?.digest }

    /// The target as changes name it.
    public var target: ChangeTarget { ChangeTarget(apiVersion: apiVersion, kind: kind.name, name: name) }
}
