import InterlockAPI
import JSON
import KubeCore

/// The part of an object that a write is judged by.
///
/// It leaves out what the API server and the clients record for themselves, and the values that differ each time a command
/// is repeated. Otherwise no write would equal the one that a person has approved.
package enum WrittenContent {
    /// `kubectl rollout restart` sets this annotation of the pod template to the present time.
    package static let restartAnnotation: String = "kubectl.kubernetes.io/restartedAt"

    /// Helm's manual recommends a random value in this annotation of the pod template, so that every upgrade restarts the pods.
    private static let rollAnnotation: String = "rollme"
    static let anyValue: JSONValue = "(any)"

    package static let hookAnnotation: String = "helm.sh/hook"
    static let releaseAnnotation: String = "meta.helm.sh/release-name"

    private static let recordedAnnotations: Set<String> = [
        "kubectl.kubernetes.io/last-applied-configuration", "kubernetes.io/change-cause",
        "deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation", releaseAnnotation,
        "meta.helm.sh/release-namespace", TaskOrigin.previewAnnotation,
    ]

    /// Helm changes these on every object of a release. On a pod, they can decide which traffic it gets.
    private static let recordedLabels: Set<String> = [
        "helm.sh/chart", "app.kubernetes.io/version", "app.kubernetes.io/managed-by",
    ]

    static func of(_ object: JSONValue, kind: TargetKind) -> JSONValue {
        var metadata = JSONObject()
        for (field, ignored) in [("labels", kind == .pod ? [] : recordedLabels), ("annotations", recordedAnnotations)] {
            var members = object[path: "metadata", field]?.objectValue ?? [:]
            members.removeAll { ignored.contains($0.key) }
            metadata[field] = .object(members)
        }
        for field in ["finalizers", "ownerReferences"] { metadata[field] = object[path: "metadata", field] ?? [] }
        var content = object.objectValue ?? [:]
        for field in ["apiVersion", "kind", "status"] { content[field] = nil }
        content["metadata"] = .object(metadata)
        if kind == .configMap, content["data"] == nil { content["data"] = [:] }
        // The API server shows a role without rules in several ways.
        if kind.name == "Role", [.null, []].contains(content["rules"]) { content["rules"] = nil }
        // Neither the values of a Secret nor their digests may reach a status, a message or the journal.
        if kind == .secret {
            content["spec"] = ["keys": (content["data"]?.objectValue?.keys ?? []).sorted().json]
            (content["data"], content["stringData"]) = (nil, nil)
        }
        // Only some versions of Kubernetes write it.
        content["spec"]?["template"]?["metadata"]?["creationTimestamp"] = nil
        return .object(content)
    }

    /// The content of a new object, without the values that the API server invents for it.
    package static func of(new object: JSONValue, kind: TargetKind) -> JSONValue {
        var object = object
        if let spec = object["spec"] { object["spec"] = withoutInventedValues(spec, of: kind) }
        if kind == .job, object[path: "spec", "manualSelector"] != true {
            object["spec"] = object["spec"].map(JobTemplate.judged)
            for name in ["controller-uid", "job-name"] {
                for key in [name, "batch.kubernetes.io/" + name] { object["metadata"]?["labels"]?[key] = nil }
            }
        }
        // Charts put the digest of a random password there, to restart the pods when it changes.
        for (key, _) in object[path: "spec", "template", "metadata", "annotations"]?.objectValue ?? [:]
        where key.hasPrefix("checksum/") {
            object["spec"]?["template"]?["metadata"]?["annotations"]?[key] = anyValue
        }
        return of(withAnyRollValue(object), kind: kind)
    }

    /// The content of a deleted object that its manifest creates again: without what the cluster has added since its creation.
    static func recreation(ofStored stored: JSONValue, kind: TargetKind) -> JSONValue {
        var content: JSONValue = kind == .secret ? stored : of(new: stored, kind: kind)
        // These stay in a new object, where they would choose a node or a volume.
        if kind == .pod { content["spec"]?["nodeName"] = nil }
        if kind.name == "PersistentVolumeClaim" {
            content["spec"]?["volumeName"] = nil
            for (key, _) in content[path: "metadata", "annotations"]?.objectValue ?? [:]
            where ["pv.kubernetes.io/", "volume.kubernetes.io/", "volume.beta.kubernetes.io/storage-provisioner"]
                .contains(where: key.hasPrefix)
            {
                content["metadata"]?["annotations"]?[key] = nil
            }
        }
        return recreation(of: content)
    }

    /// The content of a new object, for a comparison with that of a deleted one. It has no replicas.
    static func recreation(of new: JSONValue) -> JSONValue {
        var content: JSONValue = setting(restartTime: nil, in: new)
        if content[path: "spec", "template", "metadata", "annotations"] == [:] {
            content["spec"]?["template"]?["metadata"]?["annotations"] = nil
        }
        content["spec"]?["replicas"] = nil
        let finalizers: [JSONValue] = content[path: "metadata", "finalizers"]?.arrayValue ?? []
        content["metadata"]?["finalizers"] = .array(
            finalizers.filter { $0 != "service.kubernetes.io/load-balancer-cleanup" })
        return content
    }

    /// The spec of a new object, without the values that would differ in each dry run.
    package static func withoutInventedValues(_ spec: JSONValue, of kind: TargetKind) -> JSONValue {
        if kind == .pod { return withPlainTokenVolume(spec) }
        guard kind == .service else { return spec }
        var spec = spec
        for field in ["clusterIP", "clusterIPs", "healthCheckNodePort"] { spec[field] = nil }
        spec["ports"] = spec["ports"]?.arrayValue.map { .array($0.map { $0.merging(patch: ["nodePort": .null]) }) }
        return spec
    }

    /// A spec with only those node ports that one of the `known` specs has. A dry run allocates other ones than the write.
    package static func withoutNodePorts(_ spec: JSONValue, of kind: TargetKind, otherThanIn known: [JSONValue])
        -> JSONValue
    {
        guard kind == .service, let ports = spec["ports"]?.arrayValue else { return spec }
        let kept: Set<JSONValue?> = Set(known.flatMap { $0["ports"]?.arrayValue ?? [] }.map { $0["nodePort"] })
        var spec: JSONValue = spec
        spec["ports"] = .array(
            ports.map { kept.contains($0["nodePort"]) ? $0 : $0.merging(patch: ["nodePort": .null]) })
        return spec
    }

    /// The volume with the token of the service account has a random suffix. Its content stays in the plan.
    private static func withPlainTokenVolume(_ pod: JSONValue) -> JSONValue {
        let plain = "kube-api-access"
        let names = (pod["volumes"]?.arrayValue ?? []).compactMap { $0["name"]?.stringValue }.filter {
            $0.hasPrefix(plain)
        }
        guard names.count == 1 else { return pod }
        func renamed(_ list: JSONValue?) -> JSONValue? {
            list?.arrayValue.map { items in
                .array(items.map { $0["name"] == .string(names[0]) ? $0.merging(patch: ["name": .string(plain)]) : $0 })
            }
        }
        var pod = pod
        pod["volumes"] = renamed(pod["volumes"])
        for field in ["containers", "initContainers"] {
            pod[field] = pod[field]?.arrayValue.map { containers in
                .array(containers.map { $0.merging(patch: ["volumeMounts": renamed($0["volumeMounts"]) ?? .null]) })
            }
        }
        return pod
    }

    static func rollValue(of content: JSONValue) -> JSONValue? {
        (content[path: "spec", "jobTemplate"] ?? content)[path: "spec", "template", "metadata", "annotations"]?[
            rollAnnotation]
    }

    /// With a placeholder for the random value of a chart, if it has one.
    static func withAnyRollValue(_ content: JSONValue) -> JSONValue {
        guard rollValue(of: content) != nil else { return content }
        let patch: JSONValue = [
            "spec": ["template": ["metadata": ["annotations": .object([rollAnnotation: anyValue])]]]
        ]
        return content.merging(
            patch: content[path: "spec", "jobTemplate"] == nil ? patch : ["spec": ["jobTemplate": patch]])
    }

    static func restartTime(of content: JSONValue) -> JSONValue? {
        content[path: "spec", "template", "metadata", "annotations", restartAnnotation]
    }

    static func setting(restartTime time: JSONValue?, in content: JSONValue) -> JSONValue {
        var content = content
        content["spec"]?["template"]?["metadata"]?["annotations"]?[restartAnnotation] = time
        return content
    }
}

extension JSONValue {
    /// For a whole object.
    package var helmRelease: String? {
        self[path: "metadata", "annotations", WrittenContent.releaseAnnotation]?.stringValue
    }
    package var isHelmHook: Bool { self[path: "metadata", "annotations", WrittenContent.hookAnnotation] != nil }
}
