import InterlockAPI
import JSON

/// What a task can change without approval in kinds other than Interlock's own.
///
/// No pod template field is listed, because the pods of an existing workload have access to its Secrets and its
/// traffic.
enum HarmlessObjects {
    static func unlisted(in change: DecodedChange, _ kinds: WorkloadKinds) -> [String] {
        let kind = change.change.kind
        let isDelivery = ProtectedKinds.isDeliveryName(change.change.target, of: kind)
        return (isDelivery ? [] : sizes(of: kind, kinds, if: isSome) + (fields[kind] ?? []))
            .unlisted(among: change.contentDifferences)
    }

    /// The fields that are numbers of replicas.
    static func sizes(
        of kind: TargetKind, _ kinds: WorkloadKinds, if allows: @escaping @Sendable (JSONValue?) -> Bool = { _ in true }
    ) -> [HarmlessField] {
        if kind == .horizontalPodAutoscaler { return [HarmlessField("minReplicas maxReplicas", if: allows)] }
        return (kind == .configMap ? [] : kinds[kind]?.definition.scaleFields ?? []).map {
            HarmlessField(String($0.dropFirst("/spec/".count)), if: allows)
        }
    }

    private static let workload = [HarmlessField("minReadySeconds progressDeadlineSeconds revisionHistoryLimit")]

    private static let fields: [TargetKind: [HarmlessField]] = [
        .configMap: [HarmlessField("**")],
        TargetKind(group: "apps", name: "Deployment"): workload,
        TargetKind(group: "apps", name: "ReplicaSet"): workload,
        TargetKind(group: "apps", name: "StatefulSet"): workload,
        TargetKind(group: "batch", name: "CronJob"): [
            HarmlessField("failedJobsHistoryLimit successfulJobsHistoryLimit")
        ],
        .horizontalPodAutoscaler: [

            HarmlessField("behavior/** metrics/** targetCPUUtilizationPercentage")
        ],
    ]

    @Sendable
    private static func isSome(_ replicas: JSONValue?) -> Bool { replicas?.integerValue.map { $0 > 0 } ?? false }
}
