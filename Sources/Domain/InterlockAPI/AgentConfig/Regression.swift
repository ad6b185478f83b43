import KubeCore

/// Workloads that began to fail after direct writes of an agent.
package struct Regression: SchemaObject {
    package static let maximumKept: Int = 20

    package var at: Timestamp = Timestamp(seconds: 0)
    package var namespace: String = ""
    package var kind: TargetKind = .pod
    package var name: String = ""
    package var user: String = ""
    package var writes: [String] = []
    package var message: String = ""
    package var isDoubtful: Bool?
    package var policies: [String] = []
    package var breakers: [OpenBreaker] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("at", \.at, "When Interlock found the regression."),
        .required("namespace", \.namespace, "Namespace of the workload."),
        .required("kind", \.kind, "Kind of the workload, or of the first of several."),
        .required("name", \.name, "Name of that workload."),
        .required("user", \.user, "User who sent the latest of the writes."),
        .collection("writes", \.writes, "IDs of the writes that preceded it, the latest first.", .atomicItems),
        .required("message", \.message, "What fails, and after which change."),
        .optional("doubtful", \.isDoubtful, "True if another cause is likely. No circuit breaker counts it then."),
        .collection("policies", \.policies, "Policies that matched the writes.", .atomicItems),
        .collection("breakers", \.breakers, "Circuit breakers that this regression opened.", .atomicItems),
    ]
}
