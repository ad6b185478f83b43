import InterlockAPI
import JSON
import KubeCore

extension WriteObservation {
    /// How long the workloads behind a write are observed.
    package static let time: Duration = .seconds(600)
    /// The same while pods are still starting.
    package static let longestTime: Duration = .seconds(1_800)

    /// Nil for a kind that has no workloads behind it.
    ///
    /// - Parameters:
    ///   - stored: the target before the update. Its status is the baseline, so that no request is needed for one.
    ///   - result: the target after it; nil if only its replicas change.
    init?(of fields: [ChangedField], to stored: JSONValue, kind: TargetKind, result: JSONValue?) {
        let isWorkload: Bool = WorkloadReading.kinds.contains(kind)
        guard isWorkload || kind == .configMap || kind == .service else { return nil }
        self.init()
        guard fields.contains(where: { $0.steps.first != "metadata" }) else {
            self.result = .noRegression
            message = "it changes no pod"
            return
        }
        if kind == .service { selector = stored[path: "spec", "selector"].texts }
        guard isWorkload else { return }
        aspects = fields.flatMap(Self.aspects).withoutRepetition
        var workload: ObservedWorkload = WorkloadReading(kind, stored).baseline
        workload.template = WorkloadReading(kind, result ?? stored).template
        workloads = [workload]
    }

    /// For a new workload. It has no earlier state, so its pods cannot regress. A new ConfigMap can already have readers.
    init?(creating object: JSONValue, kind: TargetKind) {
        guard WorkloadReading.kinds.contains(kind) || kind == .configMap else { return nil }
        self.init()
        if kind != .configMap { workloads = [WorkloadReading(kind, object).baseline] }
    }

    /// For a deletion, which can be the first step of a change: a workload or a Service is created again, or a pod with a new ConfigMap.
    init?(deleting object: JSONValue, kind: TargetKind) {
        self.init()
        let pod = PodView(object)
        if WorkloadReading.kinds.contains(kind) {
            workloads = [WorkloadReading(kind, object).baseline]
        } else if kind == .pod, let owner = WorkloadReading.kinds.first(where: { $0.name == pod.workload?.kind }) {
            var workload = ObservedWorkload()
            workload.kind = owner
            workload.name = pod.workload?.name ?? ""
            workload.ready = pod.isReady ? 1 : 0
            workload.failing = 1 - workload.ready
            workload.startSeconds = [pod].shortestStart
            workloads = [workload]
        } else if kind == .service {
            selector = object[path: "spec", "selector"].texts
        } else if kind != .configMap {
            return nil
        }
    }

    private static func aspects(of field: ChangedField) -> [Aspect] {
        guard field.steps.starts(with: ["spec", "template"]) else { return [] }
        if field.steps.last == WrittenContent.restartAnnotation { return [.restart] }
        let steps: Set<String> = Set(field.steps)
        if let probe = field.steps.firstIndex(where: { $0.hasSuffix("Probe") }) {
            return [.template, probe == field.steps.count - 1 && field.before == nil ? .newProbe : .changedProbe]
        }
        let addsClaim: Bool = (field.after?.arrayValue ?? [field.after ?? [:]]).contains {
            $0["persistentVolumeClaim"] != nil
        }
        if addsClaim
            || !steps.isDisjoint(with: [
                "resources", "nodeSelector", "affinity", "tolerations", "topologySpreadConstraints",
                "persistentVolumeClaim",
                "schedulerName", "schedulingGates", "runtimeClassName", "resourceClaims", "hostPort", "hostNetwork",
            ])
        {
            return [.template, .placement]
        }
        return steps.isDisjoint(with: ["image", "command", "args", "env", "envFrom"])
            ? [.template] : [.template, .program]
    }
}

extension RecordedWrite {
    /// The observation as it is at a time. No controller may be left to end it.
    package func observation(at now: Timestamp) -> WriteObservation? {
        guard var observation, observation.result == .observing,
            now > at + WriteObservation.longestTime + .seconds(60)
        else { return self.observation }
        observation.result = .unknown
        observation.message = "no controller finished the observation"
        return observation
    }
}
