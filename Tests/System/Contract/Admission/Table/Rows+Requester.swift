import InterlockAPI
import JSON
import KubeCore

extension AdmissionRow {
    private static let by = InterlockKey.requestedBy
    private static let groups = InterlockKey.requestedByGroups

    private static func stamped(_ who: Writer) -> ExpectedResponse {
        .allowed([by: who.user, groups: who.stampedGroups])
    }

    private static func denied(_ message: String) -> ExpectedResponse { .denied("interlock-requester", message) }

    private static func stays(_ user: String) -> ExpectedResponse {
        denied(
            "the requester of this task is \(user) and never changes; leave the annotations "
                + "interlock.dev/requested-by and interlock.dev/requested-by-groups as they are")
    }

    private static let othersMessage =
        "only the requester agent-bot may change the spec of this task; others may change spec.suspend, delete the "
        + "task, or create their own"
    private static let others = denied(othersMessage)

    private static let onlyRestore = denied(
        "only interlock restore can restore a task; for a new request, leave out the label velero.io/restore-name and "
            + "the annotation interlock.dev/restored-from")

    private static func named(_ name: String, _ who: Writer) -> ExpectedResponse {
        denied(
            "interlock.dev/requested-by is \(name), but you are \(who.user); leave the annotation out")
    }

    private static func objective(_ text: String) -> JSONValue { ["spec": ["objective": .string(text)]] }

    private static func dropAnnotations(_ object: inout JSONValue) { object["metadata"]?["annotations"] = nil }

    /// The recorded requester of a task.
    static let requester: [AdmissionRow] = [
        .init("an agent creates a task", .agent, .create(AgentTask.kind, AdmissionObjects.task("t")), stamped(.agent)),
        .init("a person creates a task", .carol, .create(AgentTask.kind, AdmissionObjects.task("t")), stamped(.carol)),
        .init(
            "a backup tool restores a task", .root,
            .create(AgentTask.kind, AdmissionObjects.task("t", metadata: ["labels": [RestoreKey.veleroLabel: "r"]])),
            onlyRestore),
        .init(
            "an editor claims that a task in another person's name is restored", .carol,
            .create(
                AgentTask.kind, AdmissionObjects.task("t", annotations: [RestoreKey.restoredFrom: "u", by: "alice"])),
            onlyRestore),
        .init(
            "an admin marks a task as restored", .root,
            .annotate(AgentTask.kind, "asked", [RestoreKey.restoredFrom: "u"]), onlyRestore),
        .init(
            "a person creates a task by server-side apply", .carol,
            .apply(AgentTask.kind, "t", AdmissionObjects.task("t")),
            stamped(.carol)),
        .init(
            "a GitOps tool creates a task", .syncer, .create(AgentTask.kind, AdmissionObjects.task("t")),
            stamped(.syncer)),
        .init(
            "a user writes the own name", .carol,
            .create(AgentTask.kind, AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: "carol"])),
            stamped(.carol)),
        .init(
            "a user writes the own groups", .agent,
            .create(
                AgentTask.kind,
                AdmissionObjects.task(
                    "t", annotations: [InterlockKey.requestedByGroups: "ai-agents\nsystem:authenticated"])),
            stamped(.agent)),
        .init(
            "an agent creates a task in a person's name", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: "alice"])),
            named("alice", .agent)),
        .init(
            "a person creates a task in another's name by server-side apply", .carol,
            .apply(
                AgentTask.kind, "t", AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: "alice"])),
            named("alice", .carol)),
        .init(
            "an admin creates a task in another user's name", .root,
            .create(AgentTask.kind, AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: "alice"])),
            named("alice", .root)),
        .init(
            "an agent creates a task in the controller's name", .adminAgent,
            .create(
                AgentTask.kind,
                AdmissionObjects.task(
                    "t", annotations: [InterlockKey.requestedBy: "system:serviceaccount:interlock-system:interlock"])),
            named("system:serviceaccount:interlock-system:interlock", .adminAgent)),
        .init(
            "the controller creates a task for the user who changed a schedule", .controller,
            .create(
                AgentTask.kind,
                AdmissionObjects.task(
                    "t", annotations: [InterlockKey.requestedBy: "carol", InterlockKey.requestedByGroups: "staff"])),
            .allowed([by: "carol", groups: "staff"])),
        .init(
            "an empty requester is not the own name", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: ""])),
            named("", .agent)),
        .init(
            "the own name in other letters is another name", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: "Agent-bot"])),
            named("Agent-bot", .agent)),
        .init(
            "an agent claims a group", .agent,
            .create(
                AgentTask.kind,
                AdmissionObjects.task("t", annotations: [InterlockKey.requestedByGroups: "platform-approvers"])),
            denied(
                "interlock.dev/requested-by-groups must contain your own groups: "
                    + "\"ai-agents\\nsystem:authenticated\"; leave it out where the API server sets it")),
        .init(
            "the requester changes the task", .carol, .merge(AgentTask.kind, "mine", objective("p")),
            stamped(.carol)),
        .init(
            "an agent changes its task", .adminAgent, .merge(AgentTask.kind, "asked", objective("p")),
            .allowed([InterlockKey.requestedByGroups: "ai-agents\nsystem:authenticated"])),
        .init(
            "an editor changes an agent's task", .carol, .merge(AgentTask.kind, "asked", objective("p")), others
        ),
        .init(
            "another agent changes an agent's task", .otherAgent,
            .merge(AgentTask.kind, "asked", objective("p")),
            .deniedByAny([othersMessage, "agents may change and delete only their own tasks"])),
        .init(
            "an admin changes an agent's task", .root, .merge(AgentTask.kind, "asked", objective("p")), others),
        .init(
            "an editor changes an agent's task by server-side apply", .carol,
            .apply(AgentTask.kind, "asked", AdmissionObjects.task("asked", objective: "p")), others),
        .init(
            "an editor adds a lease to an agent's task", .carol,
            .merge(AgentTask.kind, "asked", ["spec": ["lease": "6h"]]), others),
        .init(
            "an editor changes a target in an agent's task", .carol,
            .patch(
                AgentTask.kind, "asked",
                [["op": "replace", "path": "/spec/changes/0/target/name", "value": "other"]]), others),
        .init(
            "an editor replaces an agent's task", .carol,
            .replace(AgentTask.kind, "asked", { $0["spec"]?["objective"] = "p" }), others),
        .init(
            "an editor suspends an agent's task", .carol, .merge(AgentTask.kind, "asked", ["spec": ["suspend": true]]),
            stamped(.agent)),
        .init(
            "the requester is changed", .carol, .annotate(AgentTask.kind, "asked", [InterlockKey.requestedBy: "carol"]),
            stays("agent-bot")),
        .init(
            "the requester's groups are changed", .carol,
            .annotate(AgentTask.kind, "asked", [InterlockKey.requestedByGroups: "platform-approvers"]),
            stays("agent-bot")),
        .init(
            "the requester changes the own groups", .carol,
            .annotate(AgentTask.kind, "mine", [InterlockKey.requestedByGroups: "platform-approvers"]), stays("carol")),
        .init(
            "an admin changes the requester", .root,
            .annotate(AgentTask.kind, "asked", [InterlockKey.requestedBy: "root"]), stays("agent-bot")),
        .init(
            "the requester is removed, and restored", .carol,
            .annotate(
                AgentTask.kind, "mine", [InterlockKey.requestedBy: .null, InterlockKey.requestedByGroups: .null]),
            stamped(.carol)),
        .init(
            "all annotations are removed, and Interlock's are restored", .carol,
            .patch(AgentTask.kind, "mine", [["op": "remove", "path": "/metadata/annotations"]]), stamped(.carol)),
        .init(
            "a replace without annotations leaves the requester", .erin,
            .replace(AgentTask.kind, "mine", dropAnnotations), stamped(.carol)),
        .init(
            "a replace with another requester", .erin,
            .replace(AgentTask.kind, "mine", { $0["metadata"]?["annotations"] = [InterlockKey.requestedBy: "erin"] }),
            stays("carol")),
        .init(
            "a sync of the same manifest changes nothing", .syncer,
            .apply(AgentTask.kind, "mine", AdmissionObjects.task("mine"), manager: "flux"), stamped(.carol)),
        .init(
            "an editor labels a task", .carol,
            .merge(AgentTask.kind, "asked", ["metadata": ["labels": ["team": "a"]]]), stamped(.agent)),
        .init(
            "a task with very many annotations", .agent,
            .create(
                AgentTask.kind,
                AdmissionObjects.task(
                    "t", annotations: JSONObject((0...512).map { ("a\($0)", JSONValue.string("")) }))),
            .deniedByAny(["an Interlock object may have at most 512 annotations"])),
    ]
}
