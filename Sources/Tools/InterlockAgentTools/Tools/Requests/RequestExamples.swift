import JSON

/// Requests that show a model how the fields go together.
enum RequestExamples {
    static let all: [JSONObject] = [lease, checked, job]

    private static let lease: JSONObject = [
        "key": "inc-4211-nodes", "objective": "Checkout p95 under 800 ms", "justification": "SLO breach INC-4211",
        "changes": [["target": ["kind": "GPUNodePool", "name": "h100"], "spec": ["replicas": 4]]], "lease": "2h",
    ]

    private static let checked: JSONObject = [
        "key": "morning-peak", "objective": "Serve the morning peak", "justification": "Requests wait for 2 seconds",
        "changes": [
            ["target": ["apiVersion": "apps/v1", "kind": "Deployment", "name": "web"], "spec": ["replicas": 5]]
        ],
        "verify": [["name": "ready", "object": ready, "timeout": "5m"]], "onFailure": "Rollback",
    ]

    private static let ready: JSONValue = [
        "apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "expression": "object.status.readyReplicas >= 5",
    ]

    private static let job: JSONObject = [
        "key": "evaluate-v2", "objective": "Evaluate the new model", "justification": "The release waits for it",
        "changes": [
            ["target": ["apiVersion": "v1", "kind": "ConfigMap", "name": "settings"], "data": ["batch": "64"]],
            [
                "target": ["apiVersion": "batch/v1", "kind": "Job", "name": "evaluation"], "operation": "Run",
                "spec": ["activeDeadlineSeconds": 600, "template": pod],
            ],
        ],
    ]

    private static let pod: JSONValue = ["spec": ["containers": [["name": "main", "image": "example/evaluate:2"]]]]
}
