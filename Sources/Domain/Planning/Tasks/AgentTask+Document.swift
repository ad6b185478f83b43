import InterlockAPI
import JSON
import KubeCore

extension AgentTask {
    /// The task as policy expressions see it, without the fields that change automatically.
    var expressionDocument: JSONValue {
        [
            "apiVersion": .string(Self.kind.apiVersion), "kind": .string(Self.kind.kind),
            "metadata": [
                "name": .string(metadata.name), "namespace": .string(metadata.namespace), "uid": .string(metadata.uid),
                "labels": metadata.labels.json,
            ],
            "spec": spec.json,
        ]
    }
}
