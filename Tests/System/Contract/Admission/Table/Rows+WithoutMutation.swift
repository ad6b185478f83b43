import InterlockAPI
import JSON
import KubeCore

extension AdmissionRow {
    private static func stamps(_ who: Writer, _ generation: Int, besides others: String? = nil) -> JSONObject {
        var stamps: JSONObject = [
            InterlockKey.changedBy: .string(who.user), InterlockKey.changedByGroups: .string(who.stampedGroups),
            InterlockKey.changedGeneration: .string("\(generation)"),
        ]
        stamps[InterlockKey.alsoChangedBy] = others.map(JSONValue.string)
        return stamps
    }

    private static func changing(_ replicas: Int64, _ annotations: JSONObject) -> WriteRequest {
        .merge(
            GPUNodePool.kind, "pool",
            ["metadata": ["annotations": .object(annotations)], "spec": ["replicas": .integer(replicas)]])
    }

    private static let carolsGroups = #""contract-editors\nsystem:authenticated""#

    private static let noWebhook = """
        the Interlock webhook did not answer or is not installed; retry when the controller is ready, or \
        run interlock doctor. Without a webhook,\u{20}
        """

    /// The messages with the missing annotations, if the API server does not add them itself.
    static let withoutMutation: [AdmissionRow] = [
        .init(
            "a task without a requester", .carol, .create(AgentTask.kind, AdmissionObjects.task("t")),
            .denied(
                "interlock-requester",
                noWebhook + "set the annotations interlock.dev/requested-by: \"carol\" and "
                    + "interlock.dev/requested-by-groups: "
                    + carolsGroups)),
        .init(
            "a task without the requester's groups", .carol,
            .create(AgentTask.kind, AdmissionObjects.task("t", annotations: [InterlockKey.requestedBy: "carol"])),
            .denied(
                "interlock-requester",
                "interlock.dev/requested-by-groups must contain your own groups: \(carolsGroups); leave it out where "
                    + "the API server sets it")),
        .init(
            "a task with both", .carol,
            .create(
                AgentTask.kind,
                AdmissionObjects.task(
                    "t",
                    annotations: [
                        InterlockKey.requestedBy: "carol",
                        InterlockKey.requestedByGroups: .string(Writer.carol.stampedGroups),
                    ])), .allowed()),
        .init(
            "the requester is removed", .carol, .annotate(AgentTask.kind, "mine", [InterlockKey.requestedBy: .null]),
            .denied(
                "interlock-requester",
                "the requester of this task is carol and never changes; leave the annotations "
                    + "interlock.dev/requested-by and interlock.dev/requested-by-groups as they are")),
        .init(
            "a pool without an author", .carol, .create(GPUNodePool.kind, AdmissionObjects.pool("p")),
            .denied(
                "interlock-changes",
                noWebhook + "set the annotations interlock.dev/changed-by: \"carol\", "
                    + "interlock.dev/changed-by-groups: \(carolsGroups), interlock.dev/changed-generation: \"1\"")),
        .init(
            "a pool with its author", .carol,
            .create(GPUNodePool.kind, AdmissionObjects.pool("p", annotations: stamps(.carol, 1))), .allowed()),
        .init(
            "a change without an author", .erin, changing(3, [:]),
            .denied(
                "interlock-changes",
                noWebhook + "set the annotations interlock.dev/changed-by: \"erin\", "
                    + "interlock.dev/changed-by-groups: \(carolsGroups), interlock.dev/changed-generation: \"2\" and "
                    + "interlock.dev/also-changed-by: \"carol\"")),
        .init("a change with all annotations", .erin, changing(3, stamps(.erin, 2, besides: "carol")), .allowed()),
        .init("a change by the same user", .carol, changing(3, stamps(.carol, 2)), .allowed()),
        .init(
            "a change in another user's name with all annotations", .erin,
            changing(3, stamps(.dana, 2, besides: "carol")),
            .denied(
                "interlock-changes",
                "interlock.dev/changed-by is dana, but you are erin; leave the annotation out")),
        .init(
            "an approval without groups", .dana,
            .annotate(AgentTask.kind, "asked", answer("dana", "approve \(digest)")),
            deniedApproval(
                "approver-groups.interlock.dev/dana must contain your own groups: "
                    + "\"contract-editors\\nplatform-approvers\\nsystem:authenticated\"; leave it out where the API "
                    + "server sets it"
            )),
        .init(
            "an approval with groups", .dana,
            .annotate(
                AgentTask.kind, "asked",
                [
                    "approvals.interlock.dev/dana": .string("approve \(digest)"),
                    "approver-groups.interlock.dev/dana": .string(Writer.dana.stampedGroups),
                ]), .allowed()),
        .init(
            "an approval is removed without its groups", .alice,
            .annotate(AgentTask.kind, "asked", answer("alice", nil)),
            deniedApproval("remove approver-groups.interlock.dev/<key> together with the approval")),
        .init(
            "an approval is removed with its groups", .alice,
            .annotate(
                AgentTask.kind, "asked",
                ["approvals.interlock.dev/alice": .null, "approver-groups.interlock.dev/alice": .null]), .allowed()),
        .init(
            "another user's approval is removed with its groups", .alice,
            .annotate(
                AgentTask.kind, "asked",
                ["approvals.interlock.dev/bob": .null, "approver-groups.interlock.dev/bob": .null]),
            foreign("alice", "remove", "bob")),
        .init(
            "an object is replaced with its annotations", .carol,
            .replace(AgentTask.kind, "mine", { $0["metadata"]?["labels"] = ["a": "b"] }), .allowed()),
    ]
}
