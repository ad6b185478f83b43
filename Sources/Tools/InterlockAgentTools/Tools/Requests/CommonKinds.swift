import InterlockAPI
import JSON
import KubeCore

/// The kinds that agents name without an API version.
enum CommonKinds {
    private static let versions: [String: String] = [
        "Deployment": "apps/v1", "StatefulSet": "apps/v1", "DaemonSet": "apps/v1", "ReplicaSet": "apps/v1",
        "Job": "batch/v1",
        "CronJob": "batch/v1", "HorizontalPodAutoscaler": "autoscaling/v2", "Ingress": "networking.k8s.io/v1",
        "Pod": "v1",
        "Node": "v1", "Service": "v1", "ConfigMap": "v1",
    ]

    /// - Parameter name: in any letter case, also with a plural s.
    static func kind(named name: String) -> TargetKind? {
        (Array(versions.keys) + [TargetKind.gpuNodePool.name])
            .first { [$0.lowercased(), $0.lowercased() + "s"].contains(name.lowercased()) }
            .map { ChangeTarget(apiVersion: versions[$0], kind: $0, name: "").kind }
    }

    /// The target of a change, with the usual API version of its kind if it has none.
    static func completed(_ target: JSONObject) -> JSONObject {
        var target = target
        target["apiVersion"] = target["apiVersion"] ?? target["kind"]?.stringValue.flatMap { versions[$0]?.json }
        return target
    }
}
