import InterlockAPI
import JSON
import KubeCore

extension AdmissionRow {
    private static let others = "interlock.dev/also-changed-by"

    private static func stamped(_ who: Writer, _ generation: Int, besides others: String? = nil) -> ExpectedResponse {
        .allowed([
            InterlockKey.changedBy: who.user, InterlockKey.changedByGroups: who.stampedGroups,
            InterlockKey.changedGeneration: "\(generation)", Self.others: others,
        ])
    }

    private static func denied(_ message: String) -> ExpectedResponse { .denied("interlock-changes", message) }

    private static let onlyController = denied(
        "only the controller may set the annotations interlock.dev/task and interlock.dev/plan; leave them out")

    private static func replicas(_ count: Int64, _ annotations: JSONObject = [:]) -> JSONValue {
        ["metadata": ["annotations": .object(annotations)], "spec": ["replicas": .integer(count)]]
    }

    /// The recorded author of a change.
    static let changes: [AdmissionRow] = [
        .init("a pool is created", .carol, .create(GPUNodePool.kind, AdmissionObjects.pool("p")), stamped(.carol, 1)),
        .init(
            "a configuration is created", .erin, .create(AgentConfig.kind, AdmissionObjects.config("c")),
            stamped(.erin, 1)
        ),
        .init(
            "a pool is created by server-side apply", .syncer,
            .apply(GPUNodePool.kind, "p", AdmissionObjects.pool("p"), manager: "flux"), stamped(.syncer, 1)),
        .init(
            "a pool is created in another user's name", .carol,
            .create(
                GPUNodePool.kind, AdmissionObjects.pool("p", annotations: [InterlockKey.changedBy: "alice"])),
            stamped(.carol, 1)),
        .init(
            "a pool is created with another user's groups", .carol,
            .create(
                GPUNodePool.kind,
                AdmissionObjects.pool("p", annotations: [InterlockKey.changedByGroups: "platform-approvers"])),
            stamped(.carol, 1)),
        .init(
            "a pool is created with a later generation", .carol,
            .create(GPUNodePool.kind, AdmissionObjects.pool("p", annotations: [InterlockKey.changedGeneration: "2"])),
            stamped(.carol, 1)),
        .init(
            "the same user changes a waiting pool", .carol, .merge(GPUNodePool.kind, "pool", replicas(3)),
            stamped(.carol, 2)),
        .init(
            "another user changes a waiting pool", .erin, .merge(GPUNodePool.kind, "pool", replicas(3)),
            stamped(.erin, 2, besides: "carol")),
        .init(
            "another user changes a waiting configuration", .erin,
            .merge(AgentConfig.kind, "config", ["spec": ["model": "n"]]),
            stamped(.erin, 2, besides: "carol")),
        .init(
            "another user changes an admitted pool", .erin, .merge(GPUNodePool.kind, "settled", replicas(3)),
            stamped(.erin, 2)),
        .init(
            "an admin changes an admitted pool", .root, .merge(GPUNodePool.kind, "settled", replicas(3)),
            stamped(.root, 2)),
        .init(
            "a sync changes an admitted pool", .syncer,
            .apply(GPUNodePool.kind, "settled", AdmissionObjects.pool("settled", replicas: 5), manager: "flux"),
            stamped(.syncer, 2)),
        .init(
            "a change after an unknown user scaled the pool", .carol, .merge(GPUNodePool.kind, "scaled", replicas(4)),
            stamped(.carol, 3, besides: "*")),
        .init(
            "a change after others scaled and changed the pool", .dana, .merge(GPUNodePool.kind, "scaled", replicas(4)),
            stamped(.dana, 3, besides: "*\ncarol")),
        .init(
            "a user removes the other authors of a waiting pool", .erin,
            .merge(GPUNodePool.kind, "pool", replicas(3, ["interlock.dev/also-changed-by": ""])),
            stamped(.erin, 2, besides: "carol")),
        .init(
            "a user adds other authors to an admitted pool", .erin,
            .merge(GPUNodePool.kind, "settled", replicas(3, ["interlock.dev/also-changed-by": "dana"])),
            stamped(.erin, 2)),
        .init(
            "a change in another user's name", .erin,
            .merge(GPUNodePool.kind, "settled", replicas(3, [InterlockKey.changedBy: "dana"])), stamped(.erin, 2)),
        .init(
            "a change with another user's groups", .erin,
            .merge(GPUNodePool.kind, "settled", replicas(3, [InterlockKey.changedByGroups: "platform-approvers"])),
            stamped(.erin, 2)),
        .init(
            "a change of another generation", .erin,
            .merge(GPUNodePool.kind, "settled", replicas(3, [InterlockKey.changedGeneration: "7"])),
            stamped(.erin, 2)),
        .init(
            "a changed manifest still has the previous author", .erin,
            .replace(GPUNodePool.kind, "settled", { $0["spec"]?["replicas"] = 4 }), stamped(.erin, 2)),
        .init(
            "the author is changed without a change of the spec", .erin,
            .annotate(GPUNodePool.kind, "settled", [InterlockKey.changedBy: "erin"]), stamped(.carol, 1)),
        .init(
            "the generation is changed without a change of the spec", .erin,
            .annotate(GPUNodePool.kind, "scaled", [InterlockKey.changedGeneration: "2"]), stamped(.carol, 1)),
        .init(
            "an admin changes the author", .root,
            .annotate(AgentConfig.kind, "config", [InterlockKey.changedBy: "dana"]), stamped(.carol, 1)),
        .init(
            "the author is removed, and restored", .erin,
            .annotate(
                GPUNodePool.kind, "settled", [InterlockKey.changedBy: .null, InterlockKey.changedGeneration: .null]),
            stamped(.carol, 1)),
        .init(
            "a replace without annotations changes nothing", .erin,
            .replace(GPUNodePool.kind, "pool", { $0["metadata"]?["annotations"] = nil }), stamped(.carol, 1)),
        .init(
            "a replace without annotations that changes the spec", .erin,
            .replace(
                GPUNodePool.kind, "pool",
                {
                    $0["metadata"]?["annotations"] = nil
                    $0["spec"]?["replicas"] = 4
                }), stamped(.erin, 2, besides: "carol")),
        .init(
            "all annotations of a pool are removed, and Interlock's are restored", .carol,
            .patch(GPUNodePool.kind, "settled", [["op": "replace", "path": "/metadata/annotations", "value": [:]]]),
            stamped(.carol, 1)),
        .init(
            "a sync of the same manifest", .syncer,
            .apply(GPUNodePool.kind, "settled", AdmissionObjects.pool("settled"), manager: "flux"), stamped(.carol, 1)),
        .init(
            "a new label does not change the author", .erin,
            .merge(GPUNodePool.kind, "settled", ["metadata": ["labels": ["a": "b"]]]), stamped(.carol, 1)),
        .init(
            "a pool is created with the annotation of a task", .carol,
            .create(GPUNodePool.kind, AdmissionObjects.pool("p", annotations: [InterlockKey.task: "a/t"])),
            onlyController),
        .init(
            "a restored pool loses its task, its approvals and its author", .carol,
            .create(
                GPUNodePool.kind,
                AdmissionObjects.pool(
                    "p",
                    annotations: [
                        InterlockKey.task: "a/t", InterlockKey.changedBy: "bob",
                        "approvals.interlock.dev/alice": "approve 0123456789ab",
                    ], metadata: ["labels": [RestoreKey.veleroLabel: "r"]])),
            stamped(.carol, 1)),
        .init(
            "a change has the annotation of a task", .carol,
            .merge(GPUNodePool.kind, "settled", replicas(3, [InterlockKey.task: "a/t"])), onlyController),
        .init(
            "a change has the annotation of a plan", .root,
            .merge(AgentConfig.kind, "config", ["metadata": ["annotations": [InterlockKey.plan: "sha256:0"]]]),
            onlyController),
        .init(
            "the controller applies a task", .controller,
            .apply(
                GPUNodePool.kind, "settled",
                [
                    "apiVersion": .string(GPUNodePool.kind.apiVersion), "kind": "GPUNodePool",
                    "metadata": ["name": "settled", "annotations": [InterlockKey.task: "a/t"]],
                    "spec": ["replicas": 4],
                ], manager: "interlock/a/t"),
            .allowed([
                InterlockKey.task: "a/t", InterlockKey.changedBy: "carol", InterlockKey.changedGeneration: "1",
            ])),
        .init(
            "the controller records the requester of a task", .controller,
            .apply(
                GPUNodePool.kind, "settled",
                [
                    "apiVersion": .string(GPUNodePool.kind.apiVersion), "kind": "GPUNodePool",
                    "metadata": ["name": "settled", "annotations": [InterlockKey.changedBy: "agent-bot"]],
                    "spec": ["replicas": 4],
                ], manager: "interlock/a/t"), .allowed([InterlockKey.changedBy: "agent-bot"])),
    ]
}
