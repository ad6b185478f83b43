import InterlockAPI
import JSON
import KubeCore

/// Why a pod is failing, as opposed to still starting. It quotes no message, because those can contain secrets.
enum PodFailure: Sendable, Hashable {
    case image(reason: String)
    case start(reason: String)
    case crash(cause: String)
    case lostReadiness
    case neverReady
    /// It takes much longer than the earlier pods did, which can be harmless.
    case slowStart
    case unschedulable

    /// How long a new pod may take to become ready, unless there is a sign that it never will.
    static let longestStart: Duration = .seconds(900)
    /// An autoscaler needs minutes for a new node.
    static let longestScheduling: Duration = .seconds(480)
    private static let margin: Duration = .seconds(30)

    /// What is known about the writes before the pod was read.
    struct Background {
        let since: Timestamp
        let aspects: Set<WriteObservation.Aspect>
        /// How long the earlier pods took to become ready.
        let usualStart: Duration?
        /// Whether no pod of the workload is ready.
        let isDown: Bool
        let hasNewConfiguration: Bool
        let missingConfigMaps: [String]
        /// Errors from events, by the UIDs of pods.
        let refusals: [String: String]

        var changesProbe: Bool { !aspects.isDisjoint(with: [.changedProbe, .newProbe]) }
    }

    /// Follows `1 pod`.
    var text: String {
        switch self {
        case .image(let reason): "cannot pull an image (\(reason))"
        case .start(let reason): "cannot start a container (\(reason))"
        case .crash(let cause): "restarted (\(cause))"
        case .lostReadiness: "stopped being ready"
        case .neverReady: "did not become ready"
        case .slowStart: "did not become ready in the expected time"
        case .unschedulable: "cannot be scheduled"
        }
    }

    /// Whether the pod has failed before its program could run, or without it ever being ready.
    var isAtStart: Bool {
        switch self {
        case .image, .unschedulable, .neverReady, .slowStart: true
        case .start(let reason): reason != "CrashLoopBackOff"
        case .crash, .lostReadiness: false
        }
    }

    /// Whether a ConfigMap or a Service can have a part in it.
    var dependsOnConfiguration: Bool {
        switch self {
        case .image, .unschedulable: false
        case .start, .crash, .lostReadiness, .neverReady, .slowStart: true
        }
    }

    init?(of pod: PodView, _ background: Background, at now: Timestamp) {
        guard pod.isActive, !pod.object.isTrue(condition: "DisruptionTarget") else { return nil }
        let reasons: [String] = pod.containers.compactMap { $0[path: "state", "waiting", "reason"]?.stringValue }
        let crash = pod.crashes.first { $0.at >= background.since }
        let isNew: Bool = pod.createdAt ?? now >= background.since
        // A container that waits for something else fails quickly, and then works.
        let tolerated: Int = crash?.cause == "OOMKilled" ? 0 : crash?.length ?? .zero >= Self.margin ? 1 : 2
        if let reason = reasons.first(where: Self.imageReasons.contains) {
            self = .image(reason: reason)
        } else if let reason = reasons.first(where: Self.startReasons.contains) {
            self = .start(reason: reason)
        } else if let crash, !pod.hasReadyContainers || background.changesProbe || (isNew && crash.restarts > tolerated)
        {
            self = .crash(cause: crash.cause)
        } else if reasons.contains("CrashLoopBackOff") {
            self = .start(reason: "CrashLoopBackOff")
        } else if !pod.hasReadyContainers, let failure = Self.failure(ofUnready: pod, background, at: now) {
            self = failure
        } else {
            return nil
        }
    }

    private static let imageReasons: Set<String> = [
        "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull",
    ]
    private static let startReasons: Set<String> = [
        "CreateContainerConfigError", "CreateContainerError", "RunContainerError", "PostStartHookError",
    ]

    private static func failure(ofUnready pod: PodView, _ background: Background, at now: Timestamp)
        -> PodFailure?
    {
        let age: Duration = now - max(pod.createdAt ?? now, background.since)
        guard pod.spec["nodeName"] != nil else {
            let lacksClaim: Bool = (pod.object[path: "status", "conditions"]?.arrayValue ?? []).contains {
                $0["message"]?.stringValue?.contains(#/persistentvolumeclaim "\S+" not found/#) == true
            }
            if lacksClaim, background.aspects.contains(.template) {
                return .start(reason: "a volume names a missing claim")
            }
            // Otherwise the cluster has no room, as after a scale-up or the loss of a node.
            return background.aspects.contains(.placement) && age >= longestScheduling ? .unschedulable : nil
        }
        guard let start = pod.runningSince else {
            // Only an event says that the kubelet is waiting for a volume.
            let needed: [String] = (pod.spec["volumes"]?.arrayValue ?? []).compactMap { $0["configMap"] }
                .filter { $0["optional"] != true }.compactMap { $0["name"]?.stringValue }
            if let name = needed.first(where: background.missingConfigMaps.contains) {
                return .start(reason: "the ConfigMap \(name) does not exist")
            }
            if let reason = background.refusals[pod.uid ?? ""] { return .start(reason: reason) }
            return age >= longestStart ? .neverReady : nil
        }
        // The kubelet restarts a container that exceeds the time of its startup probe.
        let statuses: [JSONValue] = pod.object[path: "status", "containerStatuses"]?.arrayValue ?? []
        if statuses.contains(where: { $0["started"] == false }) { return nil }
        if let change = pod.lostReadinessAt, change >= background.since {
            return now - change >= margin ? .lostReadiness : nil
        }
        return failure(ofStarting: pod, after: now - start, background)
    }

    /// A failing readiness probe looks the same for a broken server as for one that loads a model.
    private static func failure(ofStarting pod: PodView, after time: Duration, _ background: Background) -> PodFailure?
    {
        let containers: [JSONValue] = pod.spec["containers"]?.arrayValue ?? []
        let delay: Int = containers.compactMap { $0[path: "readinessProbe", "initialDelaySeconds"].podCount }.max() ?? 0
        let usual: Duration = (background.usualStart ?? .zero) * 2 + .seconds(delay) + margin
        let mayLoadModel: Bool = !PodDevices(pod: pod.spec).isEmpty
        // Earlier pods without a probe were ready immediately, however long they loaded.
        let isUsualKnown: Bool = background.usualStart != nil && !background.aspects.contains(.newProbe)
        let isOnlyProbe: Bool = background.changesProbe && !background.aspects.contains(.program)
        guard time >= usual else { return nil }
        if time >= longestStart || (isOnlyProbe && isUsualKnown) { return .neverReady }
        let isOnlyConfiguration: Bool = background.hasNewConfiguration && !background.aspects.contains(.program)
        let isSuspect: Bool = isOnlyProbe || (isUsualKnown && (background.isDown || isOnlyConfiguration))
        return isSuspect && !mayLoadModel ? .slowStart : nil
    }
}
