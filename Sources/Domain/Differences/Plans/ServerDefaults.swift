import InterlockAPI
import JSON

/// What Kubernetes puts into a new object, and Interlock into the Job of a task. Only these values at these places count,
/// whoever set them.
struct ServerDefaults {
    private typealias Places = [String: JSONObject]

    private let places: Places
    private var isOfPod: Bool = false

    /// For the spec of a Job that a task runs.
    static let ofTaskJob = ServerDefaults(
        places: pod(at: "/template/spec", restarts: "Never", messages: "FallbackToLogsOnError").merging([
            "": job(retries: 0)
        ]) { $1 })

    private init(places: Places) { self.places = places }

    /// For the whole content of a direct write.
    init(for kind: TargetKind) {
        let name: String = kind.rawValue
        let path: String? =
            name == "Pod"
            ? "/spec"
            : name == "CronJob.batch"
                ? "/spec/jobTemplate/spec/template/spec"
                : ["apps", "batch"].contains(kind.group) ? "/spec/template/spec" : nil
        places =
            (path.map { Self.pod(at: $0, restarts: "Always", messages: "File").merging(Self.details(at: $0)) { $1 } }
            ?? [:]).merging(Self.kinds[name] ?? [:]) { $1 }
        isOfPod = name == "Pod"
    }

    /// The elements that admission plugins add to the lists of every pod.
    private static let elements: [String: [JSONValue]] = {
        let tolerations: [JSONValue] = ["not-ready", "unreachable"].map {
            [
                "key": .string("node.kubernetes.io/\($0)"), "operator": "Exists", "effect": "NoExecute",
                "tolerationSeconds": 300,
            ]
        }
        let mount: JSONValue = [
            "name": "kube-api-access", "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount", "readOnly": true,
        ]
        let namespace: JSONValue = [
            "path": "namespace", "fieldRef": ["apiVersion": "v1", "fieldPath": "metadata.namespace"],
        ]
        let sources: JSONValue = [
            ["serviceAccountToken": ["expirationSeconds": 3_607, "path": "token"]],
            ["configMap": ["name": "kube-root-ca.crt", "items": [["key": "ca.crt", "path": "ca.crt"]]]],
            ["downwardAPI": ["items": [namespace]]],
        ]
        return [
            "/spec/tolerations": tolerations, "/spec/containers/volumeMounts": [mount],
            "/spec/initContainers/volumeMounts": [mount],
            "/spec/volumes": [["name": "kube-api-access", "projected": ["defaultMode": 420, "sources": sources]]],
        ]
    }()

    private static let kinds: [String: Places] = [
        "Job.batch": ["/spec": job(retries: 6)],
        "CronJob.batch": ["/spec": ["failedJobsHistoryLimit": 1, "successfulJobsHistoryLimit": 3, "suspend": false]],
        "Deployment.apps": [
            "/spec": ["progressDeadlineSeconds": 600, "revisionHistoryLimit": 10],
            "/spec/strategy": ["type": "RollingUpdate"],
            "/spec/strategy/rollingUpdate": ["maxSurge": "25%", "maxUnavailable": "25%"],
        ],
        "StatefulSet.apps": [
            "/spec": ["podManagementPolicy": "OrderedReady", "revisionHistoryLimit": 10, "serviceName": ""],
            "/spec/volumeClaimTemplates": ["apiVersion": "v1", "kind": "PersistentVolumeClaim"],
            "/spec/updateStrategy": ["type": "RollingUpdate"],
            "/spec/updateStrategy/rollingUpdate": ["partition": 0, "maxUnavailable": 1],
            "/spec/volumeClaimTemplates/spec": ["volumeMode": "Filesystem"],
            "/spec/volumeClaimTemplates/status": ["phase": "Pending"],
            "/spec/persistentVolumeClaimRetentionPolicy": ["whenDeleted": "Retain", "whenScaled": "Retain"],
        ],
        "DaemonSet.apps": [
            "/spec": ["revisionHistoryLimit": 10], "/spec/updateStrategy": ["type": "RollingUpdate"],
            "/spec/updateStrategy/rollingUpdate": ["maxSurge": 0, "maxUnavailable": 1],
        ],
        "Service": [
            "/spec": [
                "internalTrafficPolicy": "Cluster", "ipFamilyPolicy": "SingleStack", "sessionAffinity": "None",
                "externalTrafficPolicy": "Cluster", "ipFamilies": ["IPv4"], "allocateLoadBalancerNodePorts": true,
            ], "/spec/ports": ["protocol": "TCP", "targetPort": 0, "nodePort": 0],
            "/spec/sessionAffinityConfig/clientIP": ["timeoutSeconds": 10_800],
        ],
        "PersistentVolumeClaim": [
            "/metadata": ["finalizers": ["kubernetes.io/pvc-protection"]], "/spec": ["volumeMode": "Filesystem"],
        ],
        "NetworkPolicy.networking.k8s.io": [
            "/spec": ["policyTypes": []], "/spec/ingress/ports": ["protocol": "TCP"],
            "/spec/egress/ports": ["protocol": "TCP"],
        ],
        "HorizontalPodAutoscaler.autoscaling": [
            "/spec/behavior/scaleUp": [
                "selectPolicy": "Max", "stabilizationWindowSeconds": 0,
                "policies": [
                    ["periodSeconds": 15, "type": "Pods", "value": 4],
                    ["periodSeconds": 15, "type": "Percent", "value": 100],
                ],
            ],
            "/spec/behavior/scaleDown": [
                "selectPolicy": "Max", "policies": [["periodSeconds": 15, "type": "Percent", "value": 100]],
            ],
        ],
    ]

    private static func job(retries: JSONValue) -> JSONObject {
        [
            "backoffLimit": retries, "completionMode": "NonIndexed", "completions": 1, "manualSelector": false,
            "parallelism": 1,
            "podReplacementPolicy": "TerminatingOrFailed", "suspend": false,
        ]
    }

    private static func pod(at path: String, restarts: JSONValue, messages: JSONValue) -> Places {
        let pod: JSONObject = [
            "dnsPolicy": "ClusterFirst", "restartPolicy": restarts, "schedulerName": "default-scheduler",
            "securityContext": [:],
            "terminationGracePeriodSeconds": 30, "enableServiceLinks": true, "preemptionPolicy": "PreemptLowerPriority",
            "priority": 0, "serviceAccount": "",
        ]
        let container: JSONObject = [
            "imagePullPolicy": "IfNotPresent", "resources": [:], "terminationMessagePath": "/dev/termination-log",
            "terminationMessagePolicy": messages,
        ]
        return [path: pod, path + "/containers": container, path + "/initContainers": container]
    }

    private static func details(at path: String) -> Places {
        var places: Places = ["\(path)/containers/ports": ["protocol": "TCP"]]
        for volume in ["secret", "configMap", "projected", "downwardAPI"] {
            places["\(path)/volumes/\(volume)"] = ["defaultMode": 420]
        }
        for probe in ["liveness", "readiness", "startup"].map({ "\(path)/containers/\($0)Probe" }) {
            places[probe] = ["failureThreshold": 3, "periodSeconds": 10, "successThreshold": 1, "timeoutSeconds": 1]
            places[probe + "/httpGet"] = ["path": "/", "scheme": "HTTP"]
            places[probe + "/grpc"] = ["service": ""]
        }
        places["\(path)/containers/env/valueFrom/fieldRef"] = ["apiVersion": "v1"]
        places["\(path)/volumes/projected/sources/serviceAccountToken"] = ["expirationSeconds": 3_600]
        return places
    }

    /// A new or deleted object as its author would have written it.
    func removed(from content: Comparison) -> Comparison {
        Self.pruned(marked(in: isOfPod ? Self.withoutElements(content) ?? content : content))
    }

    /// An update, with each part that it adds or removes as a whole as its author would have written it. A single default that
    /// comes or goes stays, because it can be the change itself.
    func removed(fromPartsOf content: Comparison, at path: String = "") -> Comparison {
        guard content.mark != .added, content.mark != .removed else {
            let part: Comparison = marked(in: content, at: path)
            return part.isDefault ? content : Self.pruned(part)
        }
        var result: Comparison = content
        switch content.content {
        case .leaf, .note: break
        case .items(let items): result.content = .items(items.map { removed(fromPartsOf: $0, at: path) })
        case .members(var members):
            for (index, member) in members.enumerated() where !member.key.contains("/") {
                members[index].value = removed(fromPartsOf: member.value, at: "\(path)/\(member.key)")
            }
            result.content = .members(members)
        }
        return result
    }

    /// Nil for a list that has no other elements.
    private static func withoutElements(_ content: Comparison, at path: String = "") -> Comparison? {
        guard elements.keys.contains(where: { $0.hasPrefix(path) }) else { return content }
        var result: Comparison = content
        switch content.content {
        case .leaf, .note: break
        case .items(let items):
            let own: [Comparison] = items.filter { elements[path]?.contains($0.wholeValue ?? .null) != true }
            guard !own.isEmpty else { return nil }
            result.content = .items(own.compactMap { withoutElements($0, at: path) })
        case .members(let members):
            result.content = .members(
                members.compactMap { member in
                    guard !member.key.contains("/") else { return member }
                    return withoutElements(member.value, at: "\(path)/\(member.key)").map {
                        Comparison.Member(key: member.key, value: $0)
                    }
                })
        }
        return result
    }

    private static func pruned(_ content: Comparison) -> Comparison {
        var result: Comparison = content
        switch content.content {
        case .items(let items): result.content = .items(items.map(pruned))
        case .members(let members) where !content.isDefault:
            result.content = .members(
                members.filter { !$0.value.isDefault }.map { member in
                    var member = member
                    member.value = pruned(member.value)
                    return member
                })
        default: break
        }
        return result
    }

    /// The default of a field, which can follow from the fields beside it.
    private static func value(of field: String, usually usual: JSONValue, in object: Comparison) -> JSONValue {
        guard case .members(let members) = object.content else { return usual }
        func other(_ key: String) -> Comparison? { members.first { $0.key == key }?.value }
        switch field {
        case "targetPort": return other("port")?.wholeValue ?? usual
        case "serviceAccount": return other("serviceAccountName")?.wholeValue ?? usual
        case "imagePullPolicy":
            guard let name = other("image")?.wholeValue?.stringValue?.split(separator: "/").last else { return usual }
            return !name.contains(":") || name.hasSuffix(":latest") ? "Always" : usual
        // Without rules, it is all that tells a reader that the policy denies traffic.
        case "policyTypes" where other("ingress") != nil:
            return other("egress") == nil ? ["Ingress"] : ["Ingress", "Egress"]
        default: return usual
        }
    }

    /// The content with its defaults marked, and last in their objects, where they fold together.
    func marked(in content: Comparison, at path: String = "") -> Comparison {
        guard places.keys.contains(where: { $0.hasPrefix(path) }) else { return content }
        var result: Comparison = content
        switch content.content {
        case .leaf, .note: break
        case .items(let items): result.content = .items(items.map { marked(in: $0, at: path) })
        case .members(var members):
            for (index, member) in members.enumerated() where !member.key.contains("/") {
                members[index].value = marked(in: member.value, at: "\(path)/\(member.key)")
                guard let usual = places[path]?[member.key] else { continue }
                members[index].value.isDefault =
                    member.value.wholeValue == Self.value(of: member.key, usually: usual, in: content)
            }
            result.content = .members(members.filter { !$0.value.isDefault } + members.filter(\.value.isDefault))
            result.isDefault = !members.isEmpty && members.allSatisfy(\.value.isDefault)
        }
        return result
    }
}

extension Comparison {
    /// Nil unless it is added or removed, and all of it is shown.
    fileprivate var wholeValue: JSONValue? {
        switch content {
        case .note: return nil
        case .leaf(let before, let after):
            guard before == nil || after == nil, let value = before ?? after, value == Value(json: value.json) else {
                return nil
            }
            return value.json
        case .items(let items):
            let values: [JSONValue] = items.compactMap(\.wholeValue)
            return values.count == items.count ? .array(values) : nil
        case .members(let members):
            var object = JSONObject()
            for member in members { object[member.key] = member.value.wholeValue }
            return object.count == members.count ? .object(object) : nil
        }
    }
}
