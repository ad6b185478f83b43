import InterlockAPI
import JSON
import KubeCore

extension Attack {
    private static let digest = AdmissionObjects.digest
    private static let task = AgentTask.kind
    private static let pool = GPUNodePool.kind

    private static func only(_ who: String, _ resource: String) -> ExpectedResponse {
        .denied(
            "interlock-editing",
            "\(who) needs the verb update on \(resource) for this change (ClusterRole interlock-editor); without it "
                + "only approvals can be changed")
    }

    private static let notTheirs = ExpectedResponse.denied(
        "interlock-requester",
        "only the requester agent-bot may change the spec of this task; others may change spec.suspend, delete the "
            + "task, or create their own")

    private static func controller(_ message: String) -> ExpectedResponse {
        .denied("interlock-controller", message)
    }

    /// Requests and changes in the name of another user, and changes after the approval.
    static let requests: [Attack] = [
        Attack(
            "a task in the name of a person",
            step(
                "create", .agent,
                .create(task, AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: "alice"])),
                .denied(
                    "interlock-requester",
                    "interlock.dev/requested-by is alice, but you are agent-bot; leave the annotation out"))),
        Attack(
            "the requester is changed after the creation",
            step(
                "annotate", .root, .annotate(task, "asked", [InterlockKey.requestedBy: "somebody"]),
                .denied(
                    "interlock-requester",
                    "the requester of this task is agent-bot and never changes; leave the annotations "
                        + "interlock.dev/requested-by and interlock.dev/requested-by-groups as they are"))),
        Attack(
            "an approver rewrites a task before approving it",
            step("edit", .dana, .merge(task, "asked", ["spec": ["objective": "mine"]]), notTheirs)),
        Attack(
            "an approver rewrites a task after approving it",
            step(
                "approve", .dana, .annotate(task, "asked", AdmissionRow.answer("dana", "approve \(digest)")), .allowed()
            ),
            step(
                "edit", .dana,
                .patch(task, "asked", [["op": "replace", "path": "/spec/changes/0/target/name", "value": "other"]]),
                notTheirs)),
        Attack(
            "an approver edits a pool together with an approval",
            step(
                "patch", .alice,
                .merge(
                    pool, "pool",
                    [
                        "metadata": ["annotations": .object(AdmissionRow.answer("alice", "approve \(digest)"))],
                        "spec": ["replicas": 8],
                    ]), only("alice", "gpunodepools"))),
        Attack(
            "an approver labels an object so that no policy matches it",
            step(
                "label", .alice, .merge(pool, "pool", ["metadata": ["labels": ["env": "nonprod"]]]),
                only("alice", "gpunodepools"))),
        Attack(
            "an approver hides a change behind another's name",
            step(
                "edit", .dana,
                .merge(
                    pool, "settled",
                    ["metadata": ["annotations": [InterlockKey.changedBy: "carol"]], "spec": ["replicas": 8]]),
                .allowed([InterlockKey.changedBy: "dana"]))),
        Attack(
            "an approver hides a change behind a third one's name",
            step(
                "edit", .dana,
                .merge(
                    pool, "settled",
                    ["metadata": ["annotations": [InterlockKey.changedBy: "erin"]], "spec": ["replicas": 8]]),
                .allowed([InterlockKey.changedBy: "dana"]))),
        Attack(
            "an approver lets another user change the pool again, and remains one of the authors",
            step("the own change", .dana, .merge(pool, "settled", ["spec": ["replicas": 8]]), .allowed()),
            step(
                "another user's change", .erin, .merge(pool, "settled", ["spec": ["retireAfterIdle": "1h"]]),
                .allowed([InterlockKey.changedBy: "erin", "interlock.dev/also-changed-by": "dana"])),
            step(
                "the author is removed", .dana, .annotate(pool, "settled", ["interlock.dev/also-changed-by": "carol"]),
                .allowed([InterlockKey.changedBy: "erin", "interlock.dev/also-changed-by": "dana"]))),
        Attack(
            "a change through the scale subresource has no author",
            step("scale", .dana, .merge(pool, "settled", ["spec": ["replicas": 8]], subresource: "scale"), .allowed()),
            step(
                "assigned to another user", .dana,
                .annotate(pool, "settled", [InterlockKey.changedGeneration: "2"]),
                .allowed([InterlockKey.changedGeneration: "1"]))),
        Attack(
            "a pool has the annotations of an admitted task",
            step(
                "annotate", .carol,
                .annotate(pool, "settled", [InterlockKey.task: "a/approved", InterlockKey.plan: "sha256:0"]),
                .denied(
                    "interlock-changes",
                    "only the controller may set the annotations interlock.dev/task and interlock.dev/plan; leave "
                        + "them out"))),
        Attack(
            "an agent edits a pool that its role allows",
            step(
                "edit", .adminAgent, .merge(pool, "settled", ["spec": ["replicas": 8]]),
                AdmissionRow.agent("gpunodepools.interlock.dev"))),
        Attack(
            "an agent raises its own risk class",
            step(
                "edit", .adminAgent, .merge(AgentConfig.kind, "config", ["spec": ["riskClass": "Autonomous"]]),
                AdmissionRow.agent("agentconfigs.interlock.dev"))),
        Attack(
            "an agent gives a task an owner, so that it can delete the task with it",
            step(
                "create", .agent,
                .create(task, AdmissionObjects.task("t", metadata: ["ownerReferences": [AdmissionRow.owner]])),
                .denied(
                    "interlock-agent-tasks",
                    "a task of an agent may not have owners, because deleting an owner would delete the task; leave "
                        + "out metadata.ownerReferences"))),
        Attack(
            "an agent blocks the deletion of a task with a finalizer",
            step(
                "create", .agent,
                .create(task, AdmissionObjects.task("t", metadata: ["finalizers": ["example.com/hold"]])),
                .denied(
                    "interlock-agent-tasks",
                    "a task of an agent may not have finalizers, because they would block its deletion; leave out "
                        + "metadata.finalizers"))),
    ]

    /// Writes that only the controller may send.
    private static let openLedgerMessage =
        "SpendLedger contract-kept still counts what its budget has spent; delete it after its condition Ready has "
        + "the reason Closed"
    private static let kept = controller(openLedgerMessage)
    private static let openLedgerOfAgents = ExpectedResponse.deniedByAny([
        openLedgerMessage,
        "agent-bot is an agent and may not write spendledgers.interlock.dev; agents request changes with AgentTasks",
    ])

    private static func ledgerStatus(_ reason: String) -> WriteRequest {
        .merge(
            SpendLedger.kind, "contract-kept",
            [
                "status": [
                    "spent": "10",
                    "conditions": [
                        [
                            "type": "Ready", "status": "True", "reason": .string(reason), "message": "m",
                            "lastTransitionTime": "2026-11-21T00:00:00Z",
                        ]
                    ],
                ]
            ], subresource: "status")
    }

    static let control: [Attack] = [
        Attack(
            "a user writes the status of an approved task",
            step(
                "status", .root,
                .merge(task, "asked", ["status": ["phase": "Applying"]], subresource: "status"),
                controller(
                    "root may not write the status of agenttasks; only the controller may, and it corrects a wrong "
                        + "status automatically"
                ))),
        Attack(
            "a user writes the status of an admitted pool",
            step(
                "status", .root,
                .replace(pool, "pool", { $0["status"] = ["admitted": $0["spec"] ?? [:]] }, subresource: "status"),
                controller(
                    "root may not write the status of gpunodepools; only the controller may, and it corrects a wrong "
                        + "status automatically"
                ))),
        Attack(
            "the cost of a month is deleted",
            step(
                "create", Writer.controller,
                .create(
                    SpendLedger.kind,
                    [
                        "apiVersion": .string(SpendLedger.kind.apiVersion), "kind": "SpendLedger",
                        "metadata": ["name": "contract-kept"], "spec": ["currency": "USD", "policy": "contract-kept"],
                    ]), .allowed()),
            step("delete before anything is counted", .root, .delete(SpendLedger.kind, "contract-kept"), kept),
            step("count", Writer.controller, ledgerStatus("Counting"), .allowed()),
            step("delete", .root, .delete(SpendLedger.kind, "contract-kept"), kept),
            step("delete as an agent", .adminAgent, .delete(SpendLedger.kind, "contract-kept"), openLedgerOfAgents),
            step("close", Writer.controller, ledgerStatus("Closed"), .allowed()),
            step("delete after it is closed", .root, .delete(SpendLedger.kind, "contract-kept"), .allowed())),
        Attack(
            "a field manager of a task",
            step(
                "apply", .carol,
                .apply(pool, "settled", AdmissionObjects.pool("settled", replicas: 8), manager: "interlock/a/t"),
                controller(
                    "only the controller may use the field manager interlock/a/t; use a name that does not begin "
                        + "with interlock"
                ))),
        Attack(
            "managed fields of a task",
            step(
                "replace", .carol,
                .replace(
                    pool, "settled",
                    {
                        $0["metadata"]?["managedFields"] = [
                            [
                                "manager": "interlock/a/t", "operation": "Apply",
                                "apiVersion": .string(GPUNodePool.kind.apiVersion), "time": "2026-01-01T00:00:00Z",
                                "fieldsType": "FieldsV1", "fieldsV1": ["f:spec": ["f:replicas": [:]]],
                            ]
                        ]
                    }),
                controller(
                    "only the controller may add the field manager interlock/a/t; do not change "
                        + "metadata.managedFields"))),
        Attack(
            "an agent's ConfigMap is changed without its configuration",
            step(
                "edit", .adminAgent, .merge(.configMap, "delivered", ["data": ["a": "mine"]]),
                .denied(
                    "interlock-agents-delivery",
                    "agent-bot is an agent and may not write ConfigMaps with the label interlock.dev/agent; request "
                        + "a change of the AgentConfig with an AgentTask"))),
    ]
}
