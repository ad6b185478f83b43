import InterlockAPI
import JSON

/// What a Job can contain without requiring approval: a pod that meets the baseline Pod Security Standard and uses
/// nothing from its namespace except ConfigMaps.
///
/// Labels and annotations are deliberately excluded, because they let a pod join Services and NetworkPolicies and
/// receive secrets from webhooks.
enum HarmlessJobs {
    /// - Parameter taints: of the pool that the Job names.
    static func unlisted(in change: DecodedChange, taints: [Taint]) -> [String] {
        let pod: [HarmlessField] = fields(ofPod: change.change.after?[path: "template", "spec"], taints: taints)
        return (job + pod.map { $0.below("template/spec") }).unlisted(among: change.contentDifferences)
    }

    /// The harmless fields of a PodSpec.
    static func fields(ofPod spec: JSONValue?, taints: [Taint]) -> [HarmlessField] {
        let keys = AcceleratorResources.taintKeys + taints.map(\.key)
        // Tolerating any other taint could let the pod run on restricted nodes, such as the control plane. The API server
        // adds two tolerations with a time limit to every pod.
        let isTolerable = (spec?["tolerations"]?.arrayValue ?? []).allSatisfy { toleration in
            let key: String = toleration["key"]?.stringValue ?? ""
            return keys.contains(key)
                || (["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].contains(key)
                    && toleration["effect"] == "NoExecute" && toleration["tolerationSeconds"] == 300)
        }
        let spreads = spec?["topologySpreadConstraints"]?.arrayValue ?? []
        // A required spread can force a node for each pod.
        let isPreferred = spreads.allSatisfy { $0["whenUnsatisfiable"] == "ScheduleAnyway" }
        return podAndContainers + (isTolerable ? [toleration] : []) + (isPreferred ? [spread] : [])
    }

    private static let toleration = HarmlessField("key operator value effect tolerationSeconds")
        .below("tolerations/*")

    private static let spread = HarmlessField("topologySpreadConstraints/**")

    private static let podAndContainers = pod + container.map { $0.below("containers/*", "initContainers/*") }

    static let job = [
        HarmlessField(
            """
            activeDeadlineSeconds backoffLimit backoffLimitPerIndex completionMode completions maxFailedIndexes parallelism
            podFailurePolicy/** podReplacementPolicy successPolicy/** suspend ttlSecondsAfterFinished
            """),
        HarmlessField("manualSelector", is: false),
        HarmlessField("template/metadata template/metadata/creationTimestamp", is: [:], .null),
    ]

    private static let pod =
        [
            HarmlessField(
                """
                activeDeadlineSeconds affinity/nodeAffinity/** enableServiceLinks nodeSelector/** os/name restartPolicy
                volumes/*/name volumes/*/configMap/** volumes/*/emptyDir/medium volumes/*/emptyDir/sizeLimit
                """),
            HarmlessField("volumes/*/emptyDir securityContext", is: [:]),
            HarmlessField("automountServiceAccountToken hostIPC hostNetwork hostPID hostUsers", is: false),
            HarmlessField("serviceAccount serviceAccountName", is: "", "default"),
            HarmlessField("dnsPolicy", is: "ClusterFirst", "Default"),
            HarmlessField("schedulerName", is: "default-scheduler"),
            // The pod keeps its GPUs for this long after the Job's deadline.
            HarmlessField("terminationGracePeriodSeconds") { $0?.integerValue.map { $0 <= 600 } ?? false },
            HarmlessField("securityContext/fsGroup", if: isNotRoot),
        ] + identity

    private static let container =
        [
            HarmlessField(
                """
                name image imagePullPolicy command/* args/* workingDir restartPolicy terminationMessagePath terminationMessagePolicy
                env/*/name env/*/value env/*/valueFrom/configMapKeyRef/* env/*/valueFrom/fieldRef/*
                env/*/valueFrom/resourceFieldRef/* envFrom/*/prefix envFrom/*/configMapRef/*
                ports/*/containerPort ports/*/name ports/*/protocol
                volumeMounts/*/name volumeMounts/*/mountPath volumeMounts/*/readOnly volumeMounts/*/subPath
                securityContext/capabilities/drop/* securityContext/readOnlyRootFilesystem
                """),
            // `kubectl run -i` sets them. Input reaches the container only through an attach, which is judged like an exec.
            HarmlessField("stdin stdinOnce tty"),
            // The only devices allowed are those that bounds count.
            HarmlessField(
                """
                cpu memory ephemeral-storage nvidia.com~1* amd.com~1gpu gpu.intel.com~1* google.com~1tpu
                aws.amazon.com~1neuron* habana.ai~1gaudi
                """
            )
            .below("resources/limits", "resources/requests"),
            HarmlessField("resources securityContext", is: [:]),
            HarmlessField("securityContext/allowPrivilegeEscalation securityContext/privileged", is: false),
            HarmlessField("securityContext/capabilities/add/*", is: "NET_BIND_SERVICE"),
            probes,
        ] + identity

    /// `host` is not allowed, because the kubelet would send the probe to that host.
    static let probes = HarmlessField(
        """
        exec/command/* httpGet/path httpGet/port httpGet/scheme tcpSocket/port grpc/port grpc/service
        failureThreshold initialDelaySeconds periodSeconds successThreshold timeoutSeconds
        """
    ).below("livenessProbe", "readinessProbe", "startupProbe")

    /// What pods and containers both have.
    private static let identity = [
        HarmlessField("securityContext/runAsNonRoot", is: true),
        HarmlessField("securityContext/runAsUser securityContext/runAsGroup", if: isNotRoot),
        HarmlessField("securityContext/seccompProfile/type securityContext/appArmorProfile/type", is: "RuntimeDefault"),
    ]

    @Sendable
    private static func isNotRoot(_ id: JSONValue?) -> Bool { id?.integerValue.map { $0 > 0 } ?? false }
}
