import JSON
import KubeCore

/// One change of a task.
public struct TaskChange: SchemaObject {
    public var name = ""
    public var target = ChangeTarget()
    public var operation = Operation.apply
    public var spec: JSONObject?
    public var data: JSONObject?
    public var pool: String?
    public var dependsOn: [String] = []
    public var timeout: DurationString?
    public var verify: [Verification] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Name of the change. It is unique in the task.", .minimumLength(1), .maximumLength(63),
            .pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")),
        .required("target", \.target, "Object to change."),
        .defaulted(
            "operation", \.operation, to: .apply,
            "Apply changes or creates the target. Delete deletes it. Run runs a Job and waits until it has ended."),
        .optional("spec", \.spec, "New values for fields of the target's spec. For Run, the spec of the Job."),
        .optional("data", \.data, "New values for the data of a ConfigMap, instead of spec."),
        .optional(
            "pool", \.pool, "For Run: GPUNodePool whose nodes run the Job. Its prices give the cost of the Job.",
            .minimumLength(1), .maximumLength(253)),
        .collection(
            "dependsOn", \.dependsOn, "Changes of this task that must finish first.", .maximumItems(50), .setItems,
            .eachItem([.maximumLength(63)])),
        .optional(
            "timeout", \.timeout,
            "How long the target may take to become ready. Default: 10m, and no limit while nodes are drained or replaced."
        ),
        .collection(
            "verify", \.verify, "Checks after this change. Later changes wait for them.", .maximumItems(4),
            .itemsByKey(["name"])),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "self.operation == 'Delete' || has(self.spec) || has(self.data)",
            message: "operations Apply and Run need a spec, or data for a ConfigMap"),
        SchemaRule(
            "self.operation != 'Delete' || (!has(self.spec) && !has(self.data))",
            message: "operation Delete takes no spec and no data"),
        SchemaRule(
            "self.target.kind == 'ConfigMap' ? !has(self.spec) : !has(self.data)",
            message: "a ConfigMap takes data, and every other kind takes spec"),
        SchemaRule(
            """
            (self.operation == 'Run') == (self.target.kind == 'Job' && self.operation != 'Delete' \
            && (!has(self.target.apiVersion) || self.target.apiVersion.startsWith('batch/')))
            """,
            message: "operation Run is for Jobs of batch/v1, and such a Job cannot be applied"),
        SchemaRule("!has(self.pool) || self.operation == 'Run'", message: "pool is only for operation Run"),
        SchemaRule(
            "!has(self.dependsOn) || !(self.name in self.dependsOn)", message: "a change cannot depend on itself"),
    ]

    /// The values that the change sets: `spec`, or `data` for a ConfigMap.
    public var content: JSONObject? {
        get { target.kind == .configMap ? data : spec }
        set { if target.kind == .configMap { data = newValue } else { spec = newValue } }
    }
}
