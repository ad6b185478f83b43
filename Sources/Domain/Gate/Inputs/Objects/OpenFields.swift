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
        // Defaults of the API server
        "podReplacementPolicy", "podManagementPolicy", "persistentVolumeClaimRetentionPolicy", "whenDeleted",
        "whenScaled",
        "successfulJobsHistoryLimit", "failedJobsHistoryLimit", "sessionAffinity", "ipFamilies", "ipFamilyPolicy",
        "internalTrafficPolicy", "externalTrafficPolicy",
    ]

    /// Everything below these is open, whatever its keys are.
    private static let subtrees: Set<String> = [
        "limits", "requests", "labels", "selector", "nodeSelector", "affinity", "tolerations", "securityContext",
        "strategy", "updateStrategy", "topologySpreadConstraints",
    ]

    /// - Parameter path: the steps below `spec` or `data`.
    static func contain(_ path: some Sequence<String>, of kind: TargetKind) -> Bool {
        guard kind != .configMap else { return false }
        // `WrittenContent` has only the names of its keys there.
        if kind == .secret { return true }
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

    static func steps(of pointer: String) -> [String] { Array(allSteps(of: pointer).dropFirst()) }

    static func allSteps(of pointer: String) -> [String] {
        pointer.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false).dropFirst()
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// For a direct write, which can also change metadata, or have options.
    ///
    /// - Parameter path: the steps from the root of the object.
    static func contain(written path: [String], of kind: TargetKind) -> Bool {
        switch (path.first, path.dropFirst().first) {
        case ("spec", _):
            path.last?.hasSuffix("restartedAt") == true && path.dropLast().last == "annotations"
                || contain(path.dropFirst(), of: kind)
        case ("metadata", "labels"), ("metadata", "finalizers"), ("metadata", "ownerReferences"), ("deleteOptions", _),
            ("exec", "container"), ("attach", "container"), ("portforward", "ports"), ("proxy", "port"):
            true
        case ("metadata", _): false
        // An approver has to see which rights a role grants, and to whom.
        default: ProtectedKinds.isOpenable(kind)
        }
    }

    /// A value of a direct write, with placeholders outside of the open fields. A flag cannot hold a secret.
    static func masking(_ value: JSONValue, at path: [String], of kind: TargetKind) -> JSONValue {
        switch value {
        case .object(let members):
            .object(JSONObject(members.map { ($0.key, masking($0.value, at: path + [$0.key], of: kind)) }))
        case .array(let elements): .array(elements.map { masking($0, at: path + ["*"], of: kind) })
        case .null, .bool: value
        case .integer, .double, .string: contain(written: path, of: kind) ? value : .string(HiddenValues.placeholder)
        }
    }

    private static func isElement(_ step: String) -> Bool {
        step == "*" || step.utf8.first == UInt8(ascii: "[") || Int(step) != nil
    }
}
