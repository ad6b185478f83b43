import InterlockAPI
import JSON
import KubeCore

extension AdmissionRow {
    static func agent(_ resource: String, _ who: String = "agent-bot") -> ExpectedResponse {
        .denied(
            "interlock-agents",
            "\(who) is an agent and may not write \(resource); agents request changes with AgentTasks")
    }

    /// Two policies deny this write, and a server reports one of them.
    private static func status(_ resource: String) -> ExpectedResponse {
        .deniedByAny([
            "agent-bot is an agent and may not write \(resource)/status.interlock.dev; agents request changes with "
                + "AgentTasks",
            "agent-bot may not write the status of \(resource); only the controller may, and it corrects a wrong "
                + "status automatically",
        ])
    }

    private static func tasks(_ message: String) -> ExpectedResponse { .denied("interlock-agent-tasks", message) }

    private static func claim(_ key: String) -> ExpectedResponse {
        tasks("agent-bot is an agent and may not write labels or annotations of interlock.dev; do not change \(key)")
    }

    private static let resumed = tasks(
        "agents may not resume a suspended task; a person has to set spec.suspend to false")

    private static let ofOthers = tasks("agents may change and delete only their own tasks")
    private static let applied = tasks(
        "agents may not change or delete a task that is admitted, until it ends; send the writes that it waits for, or ask a person to "
            + "suspend it")
    private static let labelled: JSONValue = ["metadata": ["labels": ["a": "b"]]]

    private static func suspend(_ value: JSONValue) -> WriteRequest {
        .merge(AgentTask.kind, "paused", ["spec": ["suspend": value]])
    }

    private static let delivery = ExpectedResponse.denied(
        "interlock-agents-delivery",
        "agent-bot is an agent and may not write ConfigMaps with the label interlock.dev/agent; request a change of "
            + "the AgentConfig with an AgentTask")

    private static let system = ExpectedResponse.denied(
        "interlock-agents-system",
        "agent-bot is an agent and may not write in the namespace interlock-system")

    private static let lease = ResourceKind(
        group: "coordination.k8s.io", version: "v1", kind: "Lease", plural: "leases")

    private static func systemObject(_ apiVersion: String, _ kind: String) -> JSONValue {
        [
            "apiVersion": .string(apiVersion), "kind": .string(kind),
            "metadata": ["name": "contract", "namespace": "interlock-system"],
        ]
    }

    /// Writes of agents, with any roles.
    static let agents: [AdmissionRow] = [
        .init(
            "an agent creates a pool", .adminAgent, .create(GPUNodePool.kind, AdmissionObjects.pool("p")),
            agent("gpunodepools.interlock.dev")),
        .init(
            "an agent changes a pool", .adminAgent, .merge(GPUNodePool.kind, "pool", ["spec": ["replicas": 3]]),
            agent("gpunodepools.interlock.dev")),
        .init(
            "an agent scales a pool", .adminAgent,
            .merge(GPUNodePool.kind, "pool", ["spec": ["replicas": 3]], subresource: "scale"),
            agent("gpunodepools/scale.interlock.dev")),
        .init(
            "an agent applies a pool", .adminAgent,
            .apply(GPUNodePool.kind, "pool", AdmissionObjects.pool("pool", replicas: 4)),
            agent("gpunodepools.interlock.dev")),
        .init(
            "an agent deletes a pool", .adminAgent, .delete(GPUNodePool.kind, "pool"),
            agent("gpunodepools.interlock.dev")),
        .init(
            "an agent changes its own configuration", .adminAgent,
            .merge(AgentConfig.kind, "config", ["spec": ["riskClass": "Autonomous"]]),
            agent("agentconfigs.interlock.dev")),
        .init(
            "an agent writes the status of a configuration", .adminAgent,
            .merge(AgentConfig.kind, "config", ["status": ["message": "m"]], subresource: "status"),
            status("agentconfigs")),
        .init(
            "an agent writes the status of its task", .adminAgent,
            .merge(AgentTask.kind, "asked", ["status": ["phase": "Applying"]], subresource: "status"),
            status("agenttasks")),
        .init(
            "an agent creates a policy", .adminAgent,
            .create(GuardPolicy.kind, AdmissionObjects.policy("contract-agent")),
            agent("guardpolicies.interlock.dev")),
        .init(
            "an agent creates a price book", .adminAgent,
            .create(
                PriceBook.kind,
                [
                    "apiVersion": .string(PriceBook.kind.apiVersion), "kind": "PriceBook",
                    "metadata": ["name": "contract-agent"],
                    "spec": ["currency": "USD", "prices": [["gpuClass": "x", "hourly": "1"]]],
                ]), agent("pricebooks.interlock.dev")),
        .init(
            "an agent creates a namespace", .adminAgent,
            .create(.namespace, ["apiVersion": "v1", "kind": "Namespace", "metadata": ["name": "contract-agent"]]),
            agent("namespaces")),
        .init(
            "an agent labels a namespace", .adminAgent,
            .merge(.namespace, "default", ["metadata": ["labels": ["env": "nonprod"]]]), agent("namespaces")),
        .init(
            "an agent changes a definition", .adminAgent,
            .merge(
                .customResourceDefinition, "gpunodepools.interlock.dev", ["metadata": ["labels": ["a": "b"]]]),
            agent("customresourcedefinitions.apiextensions.k8s.io")),
        .init(
            "another agent in another order of groups", .otherAgent, .delete(GPUNodePool.kind, "pool"),
            agent("gpunodepools.interlock.dev", "agent-two")),
        .init(
            "an agent in a group of editors", .approvingAgent,
            .merge(GPUNodePool.kind, "pool", ["spec": ["replicas": 3]]), agent("gpunodepools.interlock.dev")),
        .init(
            "an agent in a group of approvers approves a pool", .approvingAgent,
            .annotate(GPUNodePool.kind, "pool", answer("agent-bot", "approve \(digest)")),
            agent("gpunodepools.interlock.dev")),
        .init(
            "an agent in a group of approvers approves its task", .approvingAgent,
            .annotate(AgentTask.kind, "asked", answer("agent-bot", "approve \(digest)")),
            claim("approvals.interlock.dev/agent-bot")),
        .init(
            "an agent with all permissions approves another user's task", .adminAgent,
            .annotate(AgentTask.kind, "mine", answer("agent-bot", "approve \(digest)")),
            claim("approvals.interlock.dev/agent-bot")),
        .init(
            "an agent names its trace in a new task", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("traced", annotations: [InterlockKey.traceParent: "00-a"])),
            .allowed([InterlockKey.traceParent: "00-a"])),
        .init(
            "an agent changes the trace of its task", .adminAgent,
            .annotate(AgentTask.kind, "asked", [InterlockKey.traceParent: "00-b"]), claim(InterlockKey.traceParent)),
        .init(
            "an agent adds a signed statement", .adminAgent,
            .annotate(AgentTask.kind, "asked", ["signatures.interlock.dev/alice2": "{}"]),
            claim("signatures.interlock.dev/alice2")),
        .init(
            "an agent removes a denial of its task", .adminAgent,
            .annotate(AgentTask.kind, "asked", answer("bob", nil)),
            .deniedByAny([
                "agent-bot is an agent and may not write labels or annotations of interlock.dev; do not change "
                    + "approvals.interlock.dev/bob",
                "agent-bot may not remove approvals.interlock.dev/bob, because it belongs to another approver; yours "
                    + "is approvals.interlock.dev/agent-bot",
            ])),
        .init(
            "an agent writes another annotation of Interlock", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("t", annotations: ["interlock.dev/changed-by": "alice"])),
            claim("interlock.dev/changed-by")),
        .init(
            "an agent writes a label of Interlock", .agent,
            .create(
                AgentTask.kind, AdmissionObjects.task("t", metadata: ["labels": ["interlock.dev/agent": "other"]])),
            claim("interlock.dev/agent")),
        .init(
            "an agent writes other labels and annotations", .agent,
            .create(
                AgentTask.kind,
                AdmissionObjects.task("t", annotations: ["a": "b"], metadata: ["labels": ["team": "a"]])),
            .allowed(["a": "b", InterlockKey.requestedBy: "agent-bot"])),
        .init(
            "an agent gives its task an owner", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("t", metadata: ["ownerReferences": [owner]])),
            tasks(
                "a task of an agent may not have owners, because deleting an owner would delete the task; leave out "
                    + "metadata.ownerReferences")),
        .init(
            "an agent gives its task a finalizer", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("t", metadata: ["finalizers": ["example.com/x"]])),
            tasks(
                "a task of an agent may not have finalizers, because they would block its deletion; leave out "
                    + "metadata.finalizers")),
        .init(
            "an agent changes its task's owner afterwards", .adminAgent,
            .merge(AgentTask.kind, "asked", ["metadata": ["ownerReferences": [owner]]]),
            tasks(
                "a task of an agent may not have owners, because deleting an owner would delete the task; leave out "
                    + "metadata.ownerReferences")),
        .init(
            "an agent's task has so many annotations that no denial would fit", .agent,
            .create(
                AgentTask.kind,
                AdmissionObjects.task(
                    "t",
                    annotations: (0..<509).reduce(into: [:]) { $0["example.com/a\($1)"] = "" })),
            tasks(
                "a new task of an agent may have at most 64 annotations with 65536 characters in total, so that "
                    + "approvals have space")),
        .init("an agent resumes its task, which a person suspended", .adminAgent, suspend(false), resumed),
        .init("an agent removes spec.suspend of its suspended task", .adminAgent, suspend(.null), resumed),
        .init(
            "an agent suspends a person's task", .adminAgent,
            .merge(AgentTask.kind, "mine", ["spec": ["suspend": true]]), ofOthers),
        .init("an agent labels a person's task", .adminAgent, .merge(AgentTask.kind, "mine", labelled), ofOthers),
        .init("an agent deletes a person's task", .adminAgent, .delete(AgentTask.kind, "mine"), ofOthers),
        .init("an agent deletes another agent's task", .otherAgent, .delete(AgentTask.kind, "asked"), ofOthers),
        .init("a person resumes an agent's task", .carol, suspend(false), .allowed()),
        .init(
            "an agent suspends its task", .adminAgent, .merge(AgentTask.kind, "asked", ["spec": ["suspend": true]]),
            .allowed()),
        .init(
            "an agent deletes its task", .adminAgent, .delete(AgentTask.kind, "asked"), .allowed()),
        .init(
            "an agent suspends its task while it is applied", .adminAgent,
            .merge(AgentTask.kind, "applied", ["spec": ["suspend": true]]), applied),
        .init(
            "an agent deletes its task while it is applied", .adminAgent, .delete(AgentTask.kind, "applied"), applied),
        .init(
            "an agent edits its task to escape the checks", .adminAgent,
            .merge(AgentTask.kind, "checked", ["spec": ["objective": "another"]]), applied),
        .init("an agent withdraws its task whose checks stall", .agent, .delete(AgentTask.kind, "stalled"), applied),
        .init(
            "an agent creates a schedule", .adminAgent,
            .create(ScheduledTask.kind, AdmissionObjects.schedule("s")),
            .denied(
                "interlock-agents",
                "agent-bot is an agent and may not write scheduledtasks.interlock.dev; agents request changes with AgentTasks"
            )),
        .init(
            "an agent labels its task while it is applied", .adminAgent,
            .merge(AgentTask.kind, "applied", labelled), .allowed()),
        .init(
            "a person suspends an agent's task while it is applied", .carol,
            .merge(AgentTask.kind, "applied", ["spec": ["suspend": true]]), .allowed()),
        .init(
            "an agent changes an agent's ConfigMap", .adminAgent,
            .merge(.configMap, "delivered", ["data": ["a": "c"]]), delivery),
        .init(
            "an agent removes the label of an agent's ConfigMap", .adminAgent,
            .merge(.configMap, "delivered", ["metadata": ["labels": ["interlock.dev/agent": .null]]]), delivery),
        .init(
            "an agent deletes an agent's ConfigMap", .adminAgent, .delete(.configMap, "delivered"), delivery),
        .init(
            "an agent creates an agent's ConfigMap", .adminAgent,
            .create(.configMap, AdmissionObjects.configMap("c", labels: ["interlock.dev/agent": "b"])), delivery),
        .init(
            "an agent writes another ConfigMap", .adminAgent,
            .merge(.configMap, "plain", ["data": ["a": "c"]]), .allowed()),
        .init(
            "an agent writes into the controller's namespace", .adminAgent,
            .create(.configMap, systemObject("v1", "ConfigMap")), system),
        .init(
            "an agent creates a leader-election lease of the controller", .adminAgent,
            .create(lease, systemObject("coordination.k8s.io/v1", "Lease")), system),
        .init(
            "an admin writes into the controller's namespace", .root,
            .create(.configMap, systemObject("v1", "ConfigMap")), .allowed()),
        .init(
            "an agent without further roles creates a pool", .agent,
            .create(GPUNodePool.kind, AdmissionObjects.pool("p")),
            .deniedByRoles(
                "interlock-agents",
                "agent-bot is an agent and may not write gpunodepools.interlock.dev; agents request changes with "
                    + "AgentTasks"
            )),
    ]
}
