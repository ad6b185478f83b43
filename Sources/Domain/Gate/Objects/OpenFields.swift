import InterlockAPI
import JSON

/// The fields of other kinds than Interlock's own whose values every reader of a task may see: sizes, images and names.
///
/// The list has what is known to be harmless. Environment values, commands, annotations, the data of ConfigMaps and the
/// values of charts are not in it.
enum OpenFields {
    /// A field is open if every step of its path is one of these, or an element of a list.
    private static let steps: Set<String> = [
        "spec", "template", "jobTemplate", "metadata", "name", "key", "kind", "apiVersion", "type", "optional",
        // Sizes and schedules
        "replicas", "minReplicas", "maxReplicas", "minReplicaCount", "maxReplicaCount", "parallelism", "completions",
        "completionMode", "suspend", "paused", "schedule", "timeZone", "concurrencyPolicy", "backoffLimit",
        "activeDeadlineSeconds", "ttlSecondsAfterFinished", "minReadySeconds", "progressDeadlineSeconds",
        "revisionHistoryLimit", "minAvailable", "maxUnavailable", "scaleTargetRef", "serviceName", "chart", "version",
        // Pods
        "containers", "initContainers", "image", "imagePullPolicy", "imagePullSecrets", "resources", "claims",
        "resourceClaims", "resourceClaimName", "resourceClaimTemplateName", "restartPolicy", "dnsPolicy",
        "schedulerName", "priorityClassName", "runtimeClassName", "nodeName", "serviceAccount", "serviceAccountName",
        "automountServiceAccountToken", "hostNetwork", "hostPID", "hostIPC", "terminationGracePeriodSeconds",
        "terminationMessagePath", "terminationMessagePolicy", "creationTimestamp",
        // The names of variables, and where their values come from
        "env", "envFrom", "valueFrom", "secretKeyRef", "configMapKeyRef", "secretRef", "configMapRef", "fieldRef",
        "fieldPath",
        // Ports and volumes
        "ports", "port", "containerPort", "targetPort", "hostPort", "protocol", "volumes", "volumeMounts", "mountPath",
        "readOnly", "configMap", "secret", "secretName", "defaultMode", "emptyDir", "medium", "sizeLimit",
        "persistentVolumeClaim", "claimName",
    ]

    /// Everything below these is open, whatever its keys are.
    private static let subtrees: Set<String> = [
        "limits", "requests", "labels", "selector", "nodeSelector", "affinity", "tolerations", "securityContext",
        "strategy", "updateStrategy", "topologySpreadConstraints",
    ]

    /// - Parameter path: the steps below `spec` or `data`.
    static func contain(_ path: some Sequence<String>, of kind: TargetKind) -> Bool {
        guard kind != .configMap else { return false }
        for step in path where !isElement(step) {
            if subtrees.contains(step) { return true }
            guard steps.contains(step) else { return false }
        }
        return true
    }

    /// - Parameter pointer: the path of a field in a plan, such as `/spec/replicas`.
    static func contain(pointer: String, of kind: TargetKind) -> Bool {
        contain(steps(of: pointer), of: kind)
    }

    static func steps(of pointer: String) -> [String] {
        pointer.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false).dropFirst(2)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    private static func isElement(_ step: String) -> Bool {
        step == "*" || step.utf8.first == UInt8(ascii: "[") || Int(step) != nil
    }
}
