import InterlockAPI
import JSON

/// What every grant covers: the Baseline level of the Pod Security Standards, without what gives access or displaces others.
extension GrantedFields {
    // MARK: Pods

    private static let baselineCapabilities: [JSONValue] = [
        "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP",
        "SETGID",
        "SETPCAP", "SETUID", "SYS_CHROOT",
    ]

    private static let identity = HarmlessField(
        "securityContext/runAsUser securityContext/runAsGroup securityContext/runAsNonRoot")

    private static let container: [HarmlessField] = [
        identity,
        HarmlessField(
            """
            resizePolicy/** securityContext/allowPrivilegeEscalation volumeMounts/*/subPathExpr
            lifecycle/*/exec/command/* lifecycle/*/sleep/seconds lifecycle/*/httpGet/path lifecycle/*/httpGet/port
            lifecycle/*/httpGet/scheme lifecycle/stopSignal env/*/valueFrom/secretKeyRef/* envFrom/*/secretRef/* resources/claims/**
            """),
        HarmlessField("httpGet/httpHeaders/** terminationGracePeriodSeconds").below(
            "livenessProbe", "readinessProbe", "startupProbe"),
        HarmlessField("hugepages-* vpc.amazonaws.com~1efa rdma~1*").below("resources/limits", "resources/requests"),
        HarmlessField("securityContext/procMount", is: "Default"),
        HarmlessField("securityContext/capabilities/add/*") { $0.map(baselineCapabilities.contains) ?? false },
    ]

    /// It includes the fields that `access` names.
    static let pod: [HarmlessField] =
        HarmlessJobs.fields(ofPod: nil, taints: []) + (UnderstoodFields.creatable[.pod] ?? [])
        + container.map { $0.below("containers/*", "initContainers/*") } + [
            identity,
            HarmlessField(
                """
                hostname subdomain setHostnameAsFQDN hostAliases/** dnsPolicy dnsConfig/** shareProcessNamespace hostUsers
                serviceAccount serviceAccountName automountServiceAccountToken imagePullSecrets/*/name securityContext/fsGroup
                securityContext/fsGroupChangePolicy securityContext/supplementalGroups/* affinity/podAffinity/**
                affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/** schedulerName runtimeClassName
                schedulingGates/** readinessGates/** resources/** resourceClaims/*/name resourceClaims/*/resourceClaimTemplateName
                volumes/*/downwardAPI/** volumes/*/persistentVolumeClaim/* volumes/*/secret/** volumes/*/projected/sources/*/secret/**
                """),
            // The API server derives these from the classes that the pod names.
            HarmlessField("priority overhead/*"),
            // With other namespaces, it would keep their pods off its nodes.
            HarmlessField("labelSelector/** topologyKey matchLabelKeys/* mismatchLabelKeys/*")
                .below("affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/*"),
        ]

    static let access: [(kind: Access, fields: HarmlessField)] = [
        (
            .secret,
            HarmlessField(
                """
                volumes/*/secret/secretName volumes/*/projected/sources/*/secret/name imagePullSecrets/*/name
                containers/*/env/*/valueFrom/secretKeyRef/name containers/*/envFrom/*/secretRef/name
                initContainers/*/env/*/valueFrom/secretKeyRef/name initContainers/*/envFrom/*/secretRef/name
                """)
        ),
        (.volume, HarmlessField("volumes/*/persistentVolumeClaim/claimName")),
        (.account, HarmlessField("serviceAccount serviceAccountName") { $0 != "" && $0 != "default" }),
    ]

    /// A toleration without a key matches every taint. The others here lead to the control plane, or to nodes that are being drained.
    static func isOrdinary(taint key: String) -> Bool {
        let reserved: [String] = [
            "node-role.kubernetes.io/", "node.kubernetes.io/", "CriticalAddonsOnly", "karpenter.sh/", "ToBeDeletedBy",
            "interlock.dev/", "components.gke.io/",
        ]
        return ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].contains(key)
            || !(key.isEmpty || reserved.contains(where: key.hasPrefix))
    }

    // MARK: Labels and annotations

    private static let ordinaryKeys: [String] = [
        "prometheus.io/", "kubernetes.io/limit-ranger", "kubectl.kubernetes.io/", "karpenter.sh/do-not-disrupt",
        "cluster-autoscaler.kubernetes.io/safe-to-evict", "autopilot.gke.io/", "kueue.x-k8s.io/",
        "service.istio.io/canonical-",
        "scheduling.k8s.io/group-name", "scheduling.x-k8s.io/pod-group", "alpha.jobset.sigs.k8s.io/exclusive-topology",
    ]

    static func isOrdinary(key: String) -> Bool {
        if key.hasPrefix("kueue.x-k8s.io/"), key.contains("priority") || key.contains("prebuilt") { return false }
        return UnderstoodFields.isPlain(key) || key == InterlockKey.lease || ordinaryKeys.contains(where: key.hasPrefix)
    }

    // MARK: Around the pods

    static func fields(of kind: TargetKind) -> [HarmlessField] {
        (UnderstoodFields.creatable[kind] ?? []) + (ofKinds[kind.name] ?? [])
    }

    /// Without its autoscaler, for which the operator creates a service account that can write pods.
    private static let ray: [HarmlessField] = [
        HarmlessField("rayVersion suspend headGroupSpec/rayStartParams/**"),
        HarmlessField("groupName replicas minReplicas maxReplicas numOfHosts suspend priority rayStartParams/**").below(
            "workerGroupSpecs/*"),
        HarmlessField("workerGroupSpecs/*/scaleStrategy", is: [:]),
        HarmlessField("headGroupSpec/serviceType", is: "ClusterIP"),
        HarmlessField("enableInTreeAutoscaling headGroupSpec/enableIngress", is: false),
    ]

    private static let kubeflow: [HarmlessField] = [
        HarmlessField(
            "suspend cleanPodPolicy ttlSecondsAfterFinished activeDeadlineSeconds backoffLimit schedulingPolicy/minAvailable"
        ).below("runPolicy"),
        HarmlessField("runPolicy", is: [:]),
        HarmlessField("replicas restartPolicy").below("pytorchReplicaSpecs/*", "mpiReplicaSpecs/*"),
        HarmlessField(
            "nprocPerNode elasticPolicy/** slotsPerWorker mpiImplementation sshAuthMountPath launcherCreationPolicy runLauncherAsWorker"
        ),
    ]

    private static let ofKinds: [String: [HarmlessField]] = [
        "Service": [HarmlessField("clusterIP clusterIPs/* publishNotReadyAddresses")],
        // Its size and class have a price that Interlock does not know.
        "PersistentVolumeClaim": [HarmlessField("accessModes/* volumeMode")],
        // Those that the API server adds to a Job, which an existing one has in its spec.
        "Job": [
            HarmlessField(
                """
                selector/matchLabels/batch.kubernetes.io~1controller-uid template/metadata/labels/controller-uid
                template/metadata/labels/job-name template/metadata/labels/batch.kubernetes.io~1*
                """)
        ],
        "JobSet": HarmlessJobs.job.map { $0.below("replicatedJobs/*/template/spec") } + [
            HarmlessField(
                "suspend network/** successPolicy/** failurePolicy/** startupPolicy/** coordinator/** ttlSecondsAfterFinished"
            ),
            HarmlessField("name replicas groupName dependsOn/**").below("replicatedJobs/*"),
        ],
        "RayCluster": ray,
        "RayJob": ray.map { $0.below("rayClusterSpec") } + [
            HarmlessField(
                """
                entrypoint* runtimeEnvYAML jobId submissionMode submitterConfig/* suspend shutdownAfterJobFinishes
                ttlSecondsAfterFinished activeDeadlineSeconds backoffLimit
                """)
        ],
        "PyTorchJob": kubeflow, "MPIJob": kubeflow,
        "TrainJob": [
            HarmlessField("suspend runtimeRef/apiGroup activeDeadlineSeconds"),
            HarmlessField("managedBy", is: "trainer.kubeflow.org/trainjob-controller"),
            HarmlessField("image command/* args/* env/*/name env/*/value numNodes numProcPerNode resourcesPerNode/**")
                .below("trainer"),
        ],
        "LeaderWorkerSet": [
            HarmlessField("replicas startupPolicy rolloutStrategy/** networkConfig/*"),
            HarmlessField("size restartPolicy subGroupPolicy/*").below("leaderWorkerTemplate"),
        ],
        "Rollout": [HarmlessField("replicas selector/** minReadySeconds revisionHistoryLimit")],
    ]
}
