import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Kueue

/// Objects as Kueue and the controller write them.
enum QueueSamples {
    static let now: Timestamp = Timestamp(seconds: 1_795_000_000)

    static func check(pool: String?) throws -> NodeCheck {
        var json: JSONValue = ["metadata": ["name": "gpus"], "spec": ["controllerName": "interlock.dev/nodes"]]
        if let pool {
            json["spec"]?["parameters"] = ["apiGroup": "interlock.dev", "kind": "GPUNodePool", "name": .string(pool)]
        }
        return try #require(try NodeCheck(json: json))
    }

    static let pod: JSONValue = ["containers": [["name": "main", "resources": ["limits": ["nvidia.com/gpu": 8]]]]]

    /// The workload of a Job whose pods need a whole node each. It has just got quota.
    static func workload(_ name: String, pods: Int64 = 1, granted: Int64? = nil, kind: String = "Job") throws
        -> QueuedWorkload
    {
        let owner: JSONValue = [
            "apiVersion": "batch/v1", "kind": .string(kind), "name": .string(name), "uid": "job-1", "controller": true,
        ]
        let assignment: JSONValue = [
            "name": "main", "count": .integer(granted ?? pods), "flavors": ["nvidia.com/gpu": "h100"],
        ]
        let set: JSONValue = ["name": "main", "count": .integer(pods), "template": ["spec": pod]]
        let quota: JSONValue = ["type": "QuotaReserved", "status": "True", "lastTransitionTime": .string("\(now)")]
        return try QueuedWorkload(json: [
            "metadata": ["name": .string(name), "namespace": "team", "uid": .string(name), "ownerReferences": [owner]],
            "spec": ["podSets": [set]],
            "status": [
                "conditions": [quota], "admission": ["podSetAssignments": [assignment]],
                "admissionChecks": [["name": "gpus", "state": "Pending"]],
            ],
        ])
    }

    static func task(_ name: String, _ phase: TaskPhase) -> AgentTask {
        var task = AgentTask(
            metadata: ObjectMeta(name: name, namespace: "team"), spec: AgentTaskSpec(), status: AgentTaskStatus())
        task.metadata.uid = "task-\(name)"
        task.metadata.generation = 1
        task.spec.agent = "kueue"
        task.status.observedGeneration = 1
        task.status.phase = phase
        task.status.session = Session()
        task.status.session?.lastProgressAt = now
        if phase == .applying || phase == .succeeded {
            task.status.admission = TaskAdmission()
            task.status.admission?.at = now
        }
        return task
    }
}
