import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

/// Indexes of the task cache. None decodes a task, and only the last two contain tasks that have ended.
enum TaskIndex {
    static let phase = "phase"
    static let agent = "agent"
    static let target = "target"
    /// Tasks in planning, by target.
    static let plannedTarget = "plannedTarget"
    /// Tasks in planning, by agent.
    static let plannedAgent = "plannedAgent"
    /// Tasks that do not wait for approval, by target.
    static let movingTarget = "movingTarget"
    /// Admitted tasks that have not ended, by target and by agent.
    static let runningTarget = "runningTarget"
    static let runningAgent = "runningAgent"
    /// By the field manager that the task uses.
    static let manager = "manager"
    /// All tasks of a ScheduledTask, also those that have ended.
    static let schedule = "schedule"

    /// Tasks with an admitted grant, also an ended one, by namespace; and those whose grant has not ended.
    static let grant: String = "grant"
    static let openGrants: String = "*"
    /// Those that 0.4.0 has admitted, and that the ledger therefore does not list.
    static let earlierGrants: String = "0.4.0"

    /// In the indexes by agent, for an agent that is shared.
    static let anyNamespace: String = "*"

    static let all: [Index<AgentTask>] = [
        Index(phase) { task in task.hasEnded ? [] : task.phase.map { [$0.rawValue] } ?? [] },
        Index(agent) { task in task.hasEnded ? [] : agents(task) },
        Index(plannedAgent) { task in task.phase == .planning ? agents(task) : [] },
        Index(movingTarget) { task in task.hasEnded || task.phase == .awaitingApproval ? [] : targets(task) },
        Index(runningTarget) { task in task.phase?.isInProgress == true ? targets(task) : [] },
        Index(runningAgent) { task in task.phase?.isInProgress == true ? agents(task) : [] },
        Index(target) { task in task.hasEnded ? [] : targets(task) },
        Index(plannedTarget) { task in task.phase == .planning ? targets(task) : [] },
        Index(manager) { task in
            task.hasEnded ? [] : [managerValue(task.key.namespace, TaskFieldManager.name(of: task.key))]
        },
        Index(grant) { task in
            task.document["status"]?["grant"].map {
                [task.key.namespace] + ($0["endedAt"] == nil ? [openGrants] : [])
                    + ($0["countsNodes"] == nil ? [earlierGrants] : [])
            }
                ?? []
        },
        Index(schedule) { task in
            task.owners(of: ScheduledTask.kind).map { scheduleValue($0.uid) }
        },
    ]

    private static func agents(_ task: CachedObject<AgentTask>) -> [String] {
        task.document.string(at: "spec", "agent").map {
            [agentValue(task.key.namespace, $0), agentValue(anyNamespace, $0)]
        } ?? []
    }

    private static func targets(_ task: CachedObject<AgentTask>) -> [String] {
        let changes = task.document["spec"]?["changes"]?.elements ?? []
        return changes.compactMap { change in
            guard let name = change.string(at: "target", "name"),
                let kind = change.string(at: "target", "kind")
            else { return nil }
            let target = ChangeTarget(apiVersion: change.string(at: "target", "apiVersion"), kind: kind, name: name)
            return targetValue(task.key.namespace, kind: target.kind, name: name)
        }
    }

    static func scheduleValue(_ uid: String) -> String { uid }
    static func managerValue(_ namespace: String, _ name: String) -> String { "\(namespace)/\(name)" }
    static func agentValue(_ namespace: String, _ name: String) -> String { "\(namespace)/\(name)" }
    static func targetValue(_ namespace: String, kind: TargetKind, name: String) -> String {
        "\(namespace)/\(kind.rawValue)/\(name)"
    }
}

/// Guarded objects whose spec is not admitted.
enum AwaitingAdmissionIndex {
    static let name = "awaitingAdmission"
    static let value = "yes"

    static func index<Resource: GuardedResource>() -> Index<Resource> {
        Index(name) { object in
            guard let resource = object.value else { return [] }
            return resource.status.admittedBase == resource.spec ? [] : [value]
        }
    }
}

/// Agents by the users who may act as them, as admitted.
enum AgentUserIndex {
    static let name = "user"

    static let index = Index<AgentConfig>(name) { $0.value?.status.admitted?.users ?? [] }
}

/// ConfigMaps that deliver an agent's configuration, by agent.
enum AgentLabelIndex {
    static let name = "agent"

    static let index = Index<JSONValue>(name) { object in
        guard let map = object.value,
            let label = map[path: "metadata", "labels", InterlockKey.agent]?.stringValue
        else { return [] }
        return [value(object.key.namespace, label)]
    }

    static func value(_ namespace: String, _ label: String) -> String { "\(namespace)/\(label)" }
}
