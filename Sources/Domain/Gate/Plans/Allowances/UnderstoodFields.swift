import InterlockAPI
import JSON

/// The fields that the actions `Create`, `Reconfigure` and `Label` cover: those that give a pod no access beyond the
/// ConfigMaps of its namespace. The values that the API server sets by default are among them.
enum UnderstoodFields {
    /// The fields of a new object that `Create` covers.
    ///
    /// - Parameter taints: of the pool that a Job names.
    static func ofCreation(_ change: DecodedChange, taints: [Taint], _ policies: PolicySet) -> [FieldDifference] {
        let kind: TargetKind = change.change.kind
        guard var fields = creatable[kind] else { return [] }
        if let place = podPlaces[kind] {
            let pod: JSONValue? = place.split(separator: "/").reduce(change.change.after) { $0?[String($1)] }
            fields += HarmlessJobs.fields(ofPod: pod, taints: taints).map { $0.below(place) }
        }
        let unknown = Set(fields.unlisted(among: change.contentDifferences))
        return change.contentDifferences.filter { !unknown.contains($0.path) || isPodMetadata($0, of: kind) }
            + (change.change.direct?.otherFields ?? []).filter { field in
                isOwnMetadata(field, isNew: true, policies) || isStartOfCronJob(field, change)
            }
    }

    /// The fields of an existing object that `Reconfigure` covers.
    static func ofConfiguration(_ change: DecodedChange, among fields: [FieldDifference]) -> [FieldDifference] {
        let kind: TargetKind = change.change.kind
        // The ConfigMap of an actual agent is protected by its labels, so the name need not hold up the repair of a release.
        guard !ProtectedKinds.isDeliveryName(change.change.target, of: kind) || change.change.state.removableKeys != nil
        else { return [] }
        var known: [HarmlessField] = configurable[kind] ?? []
        if let place = podPlaces[kind], kind != .pod, kind != .job { known += podSettings.map { $0.below(place) } }
        let unknown = Set(known.unlisted(among: fields))
        return fields.filter { (!unknown.contains($0.path) && !causesDeletions($0)) || isPodMetadata($0, of: kind) }
    }

    /// Whether Kubernetes deletes Jobs or earlier revisions because of this setting.
    private static func causesDeletions(_ field: FieldDifference) -> Bool {
        if field.path == "/spec/concurrencyPolicy" { return field.to == "Replace" }
        return field.path.hasSuffix("HistoryLimit") && field.to?.integerValue ?? .max < field.from?.integerValue ?? .max
    }

    /// The labels and annotations of an existing object that `Label` covers.
    static func ofMetadata(_ change: DecodedChange, _ policies: PolicySet) -> [FieldDifference] {
        (change.change.direct?.otherFields ?? []).filter { field in
            // The owner of a pod finds it by its labels, and would start another one.
            isOwnMetadata(field, isNew: false, policies)
                && (change.change.kind != .pod || field.from == nil || FieldPath(field.path).steps[1] == "annotations")
        }
    }

    // MARK: Labels and annotations

    /// A key with a domain belongs to some controller or webhook, which can do anything because of it.
    static func isPlain(_ key: String) -> Bool {
        let ofControllers: Set<String> = [
            "pod-template-hash", "controller-revision-hash", "controller-uid", "job-name",
        ]
        return key.utf8.contains(UInt8(ascii: "/"))
            ? key.hasPrefix("app.kubernetes.io/") || key == "helm.sh/chart" || key.hasPrefix("checksum/")
            : !ofControllers.contains(key)
    }

    static func isOwnMetadata(_ field: FieldDifference, isNew: Bool, _ policies: PolicySet) -> Bool {
        let steps: [String] = FieldPath(field.path).steps
        guard steps.count == 3, steps[0] == "metadata", ["labels", "annotations"].contains(steps[1]) else {
            return false
        }
        // A label that a policy selects would move the object out of that policy.
        if steps[1] == "labels", !isNew, policies.selectedLabels.contains(steps[2]) { return false }
        return isPlain(steps[2]) || (isNew && steps[2] == "kueue.x-k8s.io/queue-name")
    }

    /// `EffectSearch` finds out whether something selects the labels.
    private static func isPodMetadata(_ field: FieldDifference, of kind: TargetKind) -> Bool {
        guard kind != .pod, let place = podPlaces[kind] else { return false }
        let steps: [String] = FieldPath(field.path).steps
        let template: [String] = ["spec"] + place.split(separator: "/").dropLast().map(String.init) + ["metadata"]
        guard steps.starts(with: template) else { return false }
        let rest = steps.dropFirst(template.count)
        if rest.count < 2 { return field.to == [:] || field.to == .null }
        return rest.count == 2 && ["labels", "annotations"].contains(rest.first) && isPlain(rest.last ?? "")
    }

    /// What `kubectl create job --from=cronjob/NAME` adds.
    static func isStartOfCronJob(_ field: FieldDifference, _ change: DecodedChange) -> Bool {
        guard change.change.kind == .job else { return false }
        let owners = (change.change.direct?.otherFields ?? []).filter {
            $0.path.hasPrefix("/metadata/ownerReferences/") && $0.path.hasSuffix("/kind")
        }
        return field.path == "/metadata/annotations/cronjob.kubernetes.io~1instantiate"
            || (field.path.hasPrefix("/metadata/ownerReferences/") && owners.allSatisfy { $0.to == "CronJob" })
    }

    // MARK: Tables

    /// Where the spec of a kind has its PodSpec.
    static let podPlaces: [TargetKind: String] = [
        .deployment: "template/spec", .statefulSet: "template/spec", .daemonSet: "template/spec", .job: "template/spec",
        .cronJob: "jobTemplate/spec/template/spec", .pod: "",
    ]

    private static let rollout = HarmlessField(
        "minReadySeconds progressDeadlineSeconds revisionHistoryLimit strategy/** updateStrategy/**")
    private static let schedule = HarmlessField(
        "schedule timeZone concurrencyPolicy startingDeadlineSeconds failedJobsHistoryLimit successfulJobsHistoryLimit")
    private static let service = HarmlessField(
        "selector/* ports/[order] ports/*/name ports/*/port ports/*/protocol ports/*/appProtocol ports/*/targetPort sessionAffinity"
    )
    private static let autoscaling = HarmlessField("behavior/** metrics/** targetCPUUtilizationPercentage")

    private static let configurable: [TargetKind: [HarmlessField]] = [
        .deployment: [rollout], .statefulSet: [rollout], .daemonSet: [rollout], .cronJob: [schedule],
        .service: [service],
        .configMap: [HarmlessField("**")], .horizontalPodAutoscaler: [autoscaling],
    ]

    private static let podSettings: [HarmlessField] = [
        HarmlessField(
            """
            command/* args/* workingDir imagePullPolicy env/[order] env/*/name env/*/value env/*/valueFrom/configMapKeyRef/*
            env/*/valueFrom/fieldRef/* env/*/valueFrom/resourceFieldRef/* envFrom/*/prefix envFrom/*/configMapRef/*
            ports/*/containerPort ports/*/name ports/*/protocol
            """),
        HarmlessJobs.probes,
    ].map { $0.below("containers/*", "initContainers/*") }

    static let creatable: [TargetKind: [HarmlessField]] = [
        .deployment: [rollout, HarmlessField("replicas paused selector/**")],
        .daemonSet: [rollout, HarmlessField("selector/**")],
        .statefulSet: [
            rollout, HarmlessField("replicas selector/** serviceName podManagementPolicy"),
            HarmlessField("persistentVolumeClaimRetentionPolicy/*", is: "Retain"),
        ],
        .job: HarmlessJobs.job,
        .cronJob: [
            schedule, HarmlessField("suspend jobTemplate/metadata/name jobTemplate/metadata/creationTimestamp"),
            HarmlessField("jobTemplate/metadata", is: [:]),
        ]
            + HarmlessJobs.job.map { $0.below("jobTemplate/spec") },
        // Admission plugins add these to every pod.
        .pod: [
            HarmlessField("priority", is: 0), HarmlessField("preemptionPolicy"),
            HarmlessField(
                "defaultMode sources/*/configMap/** sources/*/downwardAPI/** sources/*/serviceAccountToken/expirationSeconds sources/*/serviceAccountToken/path"
            ).below("volumes/*/projected"),
        ],
        .service: [
            service, HarmlessField("type", is: "ClusterIP"),
            HarmlessField("ipFamilies/* ipFamilyPolicy internalTrafficPolicy"),
            // The API server adds these to the other types, which are the reason to ask.
            HarmlessField("externalTrafficPolicy", is: "Cluster"),
            HarmlessField("allocateLoadBalancerNodePorts", is: true),
        ],
        .configMap: [HarmlessField("**")],
        .horizontalPodAutoscaler: [autoscaling, HarmlessField("minReplicas maxReplicas scaleTargetRef/*")],
    ]
}
