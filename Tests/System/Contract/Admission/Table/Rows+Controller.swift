import InterlockAPI
import JSON
import KubeCore

extension AdmissionRow {
    private static func denied(_ message: String) -> ExpectedResponse { .denied("interlock-controller", message) }

    private static func status(_ who: String, _ resource: String) -> ExpectedResponse {
        denied(
            "\(who) may not write the status of \(resource); only the controller may, and it corrects a wrong status "
                + "automatically"
        )
    }

    private static func manager(_ name: String) -> ExpectedResponse {
        denied("only the controller may use the field manager \(name); use a name that does not begin with interlock")
    }

    private static func forged(_ name: String) -> ExpectedResponse {
        denied("only the controller may add the field manager \(name); do not change metadata.managedFields")
    }

    private static func adding(manager name: String) -> @Sendable (inout JSONValue) -> Void {
        { object in
            let entry: JSONValue = [
                "manager": .string(name), "operation": "Apply", "apiVersion": .string(GPUNodePool.kind.apiVersion),
                "time": "2026-01-01T00:00:00Z", "fieldsType": "FieldsV1",
                "fieldsV1": ["f:spec": ["f:replicas": [:]]],
            ]
            let entries = object[path: "metadata", "managedFields"]?.arrayValue ?? []
            object["metadata"]?["managedFields"] = .array(entries + [entry])
        }
    }

    /// Writes that only the controller may send.
    static let controller: [AdmissionRow] = [
        .init(
            "the controller writes a task's status", .controller,
            .merge(AgentTask.kind, "asked", ["status": ["phase": "Planning"]], subresource: "status"),
            .allowed([InterlockKey.requestedBy: "agent-bot"])),
        .init(
            "the controller writes a pool's status", .controller,
            .merge(GPUNodePool.kind, "pool", ["status": ["message": "m"]], subresource: "status"), .allowed()),
        .init(
            "an admin writes a task's status", .root,
            .merge(AgentTask.kind, "asked", ["status": ["phase": "Succeeded"]], subresource: "status"),
            status("root", "agenttasks")),
        .init(
            "an admin replaces a pool's status", .root,
            .replace(GPUNodePool.kind, "pool", { $0["status"] = ["message": "m"] }, subresource: "status"),
            status("root", "gpunodepools")),
        .init(
            "an admin writes a configuration's status", .root,
            .merge(AgentConfig.kind, "config", ["status": ["message": "m"]], subresource: "status"),
            status("root", "agentconfigs")),
        .init(
            "an admin creates a ledger", .root,
            .create(
                SpendLedger.kind,
                [
                    "apiVersion": .string(SpendLedger.kind.apiVersion), "kind": "SpendLedger",
                    "metadata": ["name": "contract-ledger"], "spec": ["currency": "USD", "policy": "team"],
                ]),
            denied(
                "root may not write SpendLedgers: only the controller records what budgets have spent; change the "
                    + "budget in its GuardPolicy"
            )),
        .init(
            "an editor writes a pool's status", .carol,
            .merge(GPUNodePool.kind, "pool", ["status": ["message": "m"]], subresource: "status"),
            .deniedByRoles(
                "interlock-controller",
                "carol may not write the status of gpunodepools; only the controller may, and it corrects a wrong "
                    + "status automatically"
            )),
        .init(
            "a status in an update of the spec is dropped", .carol,
            .merge(GPUNodePool.kind, "pool", ["status": ["message": "forged"]]), .allowed()),
        .init(
            "a field manager of the controller", .carol,
            .merge(GPUNodePool.kind, "settled", ["spec": ["replicas": 3]]), manager("interlock"), isDryRun: false,
            manager: "interlock"),
        .init(
            "a field manager of a task, by server-side apply", .carol,
            .apply(
                GPUNodePool.kind, "settled", AdmissionObjects.pool("settled", replicas: 3), manager: "interlock/a/t"),
            manager("interlock/a/t"), isDryRun: false),
        .init(
            "a field manager with the controller's prefix", .root,
            .create(AgentTask.kind, AdmissionObjects.task("t")), manager("interlock-x"), isDryRun: false,
            manager: "interlock-x"),
        .init(
            "an agent uses a field manager of the controller", .agent,
            .create(AgentTask.kind, AdmissionObjects.task("t")), manager("interlock/a/t"), isDryRun: false,
            manager: "interlock/a/t"),
        .init(
            "a dry run may use the field manager of a task", .carol,
            .apply(
                GPUNodePool.kind, "settled", AdmissionObjects.pool("settled", replicas: 3), manager: "interlock/a/t"),
            .allowed([InterlockKey.changedBy: "carol"])),
        .init(
            "an ordinary field manager", .carol, .annotate(GPUNodePool.kind, "settled", ["a": "b"]), .allowed(),
            isDryRun: false, manager: "my-tool"),
        .init(
            "an editor adds a field manager of a task", .carol,
            .replace(GPUNodePool.kind, "settled", adding(manager: "interlock/a/t")), forged("interlock/a/t"),
            isDryRun: false),
        .init(
            "an admin adds a field manager of a task", .root,
            .replace(GPUNodePool.kind, "pool", adding(manager: "interlock/x")), forged("interlock/x"), isDryRun: false),
        .init(
            "a scale is not a status", .carol,
            .merge(GPUNodePool.kind, "pool", ["spec": ["replicas": 4]], subresource: "scale"), .allowed()),
    ]
}
