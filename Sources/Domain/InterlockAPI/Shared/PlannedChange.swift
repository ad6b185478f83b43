import JSON
import KubeCore

/// One field that a change moves.
public struct FieldDifference: SchemaObject {
    public var path = ""
    public var from: JSONValue?
    public var to: JSONValue?
    /// Set exactly if `from` is shortened. A value can look like a shortened one, so its text proves nothing.
    public var fromDigest: String?
    /// Set exactly if `to` is shortened.
    public var toDigest: String?
    /// Whether `from` is a placeholder for a value that only readers of the target may see.
    package var isFromHidden: Bool?
    package var isToHidden: Bool?

    public init() {}

    public init(path: String, from: JSONValue?, to: JSONValue?) {
        self.path = path
        self.from = from
        self.to = to
    }

    public static let fields: [Field<Self>] = [
        .required("path", \.path, "JSON pointer to the field."),
        .optional("from", \.from, "Value before the change. Omitted if the field is new."),
        .optional("to", \.to, "Value after the change. Omitted if the change removes the field."),
        .optional("fromDigest", \.fromDigest, "Digest of the whole value before. Present only if from is shortened."),
        .optional("toDigest", \.toDigest, "Digest of the whole value after. Present only if to is shortened."),
        .optional(
            "fromHidden", \.isFromHidden,
            "True if from is a placeholder, because only readers of the target may see the value."),
        .optional("toHidden", \.isToHidden, "True if to is a placeholder, for the same reason."),
    ]
}

/// What a change writes that neither its list of fields nor its task has in full.
public struct ChangeRemainder: SchemaObject {
    /// Without the values before.
    public var differences: [FieldDifference] = []
    /// How many more there are. Nobody can be shown these.
    public var missing: Int = 0

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection("fields", \.differences, "Fields with their whole values after the change.", .atomicItems),
        .required("missing", \.missing, "Number of further fields, which are too large or could be secret."),
    ]
}

/// The number of nodes of a pool that does not set `replicas`.
public struct ImpliedReplicas: SchemaObject {
    public var value: Int = 0
    public var field: String = ""

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("value", \.value, "Number of nodes."),
        .required("field", \.field, "Field of the pool that gives the number: floor or initialReplicas."),
    ]
}

/// One change of a plan.
public struct PlannedChange: SchemaObject {
    public var name = ""
    public var kind = TargetKind.gpuNodePool
    public var target = ""
    public var operation = Operation.apply
    public var impact = Impact.none
    public var uid: String?
    public var effect: String?
    public var gpusBefore: Int?
    public var gpusAfter: Int?
    public var evictions: PlannedEvictions?
    public var unlisted: [String] = []
    public var sum: String?
    public var differences: [FieldDifference] = []
    /// How many fields `differences` leaves out; nil if it has all.
    public var omitted: Int?
    public var remainder: ChangeRemainder?
    public var impliedReplicas: ImpliedReplicas?
    /// Nil in the statuses of earlier releases.
    public var digest: String?
    /// Nil for a direct edit and a deletion.
    public var requestDigest: String?
    /// For an existing target of another kind than Interlock's own.
    package var beforeDigest: String?
    package var isAutoscaled: Bool?
    package var hourlyIncrease: Money?
    package var effects: [PlannedEffect] = []
    package var lease: DurationString?
    package var grant: String?
    package var routine: [RoutineOperation] = []
    package var verb: WriteVerb?
    package var owners: [FieldOwner] = []

    /// Whether the target is a Kubernetes object that the controller does not watch, and that readers of the task may
    /// not be allowed to read.
    package var hasForeignTarget: Bool {
        !kind.isOwn && kind != .cloudResource && kind != .sandboxClaim && kind != .grant
    }

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the change in the task. For a direct edit, it is spec."),
        .required("kind", \.kind, "Kind of the target."),
        .required("target", \.target, "Name of the target."),
        .optional("uid", \.uid, "UID of the target. Omitted if the change creates it."),
        .required("operation", \.operation, "Apply, Delete or Run."),
        .required("impact", \.impact, "Impact of this change."),
        .optional("effect", \.effect, "Summary of the change, such as 2 → 6 nodes."),
        .optional(
            "gpusBefore", \.gpusBefore, "For a workload with GPUs: their number before the change, if it is known."),
        .optional("gpusAfter", \.gpusAfter, "For a workload with GPUs: their number after the change, if it is known."),
        .optional("evictions", \.evictions, "For a pool: the busy nodes that the change drains, and their pods."),
        .collection(
            "unlisted", \.unlisted, "Fields that make the impact High, because they are not known to be harmless.",
            .atomicItems),
        .optional(
            "sum", \.sum,
            "This change together with the recent ones that had no approval. The impact and the rules count this sum."),
        .collection("fields", \.differences, "Fields that change, with their values before and after.", .atomicItems),
        .optional(
            "omitted", \.omitted,
            "Number of changed fields that are not listed. The last entry of fields then only repeats this number."),
        .optional(
            "remainder", \.remainder,
            """
            Values that the change writes and that neither fields nor the task contains in full, such as API \
            server defaults.
            """
        ),
        .optional(
            "impliedReplicas", \.impliedReplicas,
            "For a pool that gets or loses spec.replicas: its number of nodes without that field."),
        .optional("digest", \.digest, "Digest of the target's whole content before and after the change."),
        .optional("requestDigest", \.requestDigest, "Digest of the spec or data that the task had for this change."),
        .optional(
            "beforeDigest", \.beforeDigest,
            "For kinds other than Interlock's own: digest of the content that the target had when it was planned."),
        .optional(
            "autoscaled", \.isAutoscaled, "True if an autoscaler sets the replicas. The digests then exclude them."),
        .optional(
            "hourlyIncrease", \.hourlyIncrease, "What a direct write adds per hour. It does not pass at a higher price."
        ),
        .optional(
            "lease", \.lease.storedText, "For a workload: the time after which Interlock ends what the change adds."),
        .optional("grant", \.grant, "Task of the grant that the change counts toward, and ends with."),
        .collection("effects", \.effects, "Data, work and access that the change would lose or gain.", .atomicItems),
        .collection(
            "routine", \.routine, "Routine operations that the change consists of, such as Restart.", .atomicItems),
        .optional(
            "verb", \.verb, "Set if the requester makes the write itself. Its fields can then be outside of spec."),
        .collection(
            "owners", \.owners, "Other managers of the changed fields, and whether they restore them.", .atomicItems),
    ]
}
