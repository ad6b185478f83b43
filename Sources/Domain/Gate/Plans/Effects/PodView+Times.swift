import JSON
import KubeCore

/// When a pod started, became ready and crashed.
extension PodView {
    var createdAt: Timestamp? { Self.time(object[path: "metadata", "creationTimestamp"]) }

    var readinessChangedAt: Timestamp? {
        let conditions: [JSONValue] = object[path: "status", "conditions"]?.arrayValue ?? []
        return Self.time(conditions.first { $0["type"] == "Ready" }?["lastTransitionTime"])
    }

    /// When a node is lost, Kubernetes changes only the condition `Ready` of its pods.
    var hasReadyContainers: Bool { isReady || object.isTrue(condition: "ContainersReady") }

    /// When its last container started; nil unless all are running.
    var runningSince: Timestamp? {
        let statuses: [JSONValue] = object[path: "status", "containerStatuses"]?.arrayValue ?? []
        let times: [Timestamp] = statuses.compactMap { Self.time($0[path: "state", "running", "startedAt"]) }
        return times.count == statuses.count ? times.max() : nil
    }

    var timeToReady: Duration? {
        guard isReady, let start = runningSince, let end = readinessChangedAt else { return nil }
        return max(.zero, end - start)
    }

    /// The latest end of each container that should keep running, unless its node caused it by a reboot.
    var crashes: [(at: Timestamp, restarts: Int, cause: String, length: Duration)] {
        let names: [JSONValue?] = (spec["initContainers"]?.arrayValue ?? []).filter { $0["restartPolicy"] == nil }
            .map { $0["name"] }
        return containers.compactMap { container in
            guard let end = container[path: "state", "terminated"] ?? container[path: "lastState", "terminated"],
                let time = Self.time(end["finishedAt"]), end["reason"]?.stringValue?.hasSuffix("Unknown") != true,
                end["exitCode"] != 0 || !names.contains(container["name"])
            else { return nil }
            // The message can quote the command or the log.
            let cause: String =
                end["reason"] == "OOMKilled" ? "OOMKilled" : "exit code \(end["exitCode"]?.integerValue ?? 0)"
            return (
                time, container["restartCount"].podCount ?? 0, cause,
                time - (Self.time(end["startedAt"]) ?? createdAt ?? time)
            )
        }
    }

    /// Whether it has failed to be scheduled, to start, or to keep running.
    var isStuck: Bool {
        let reasons: [String] = containers.compactMap { $0[path: "state", "waiting", "reason"]?.stringValue }
        return object["status"]?["conditions"]?.arrayValue?.contains { $0["reason"] == "Unschedulable" } == true
            || !crashes.isEmpty || reasons.contains { !["ContainerCreating", "PodInitializing"].contains($0) }
    }

    static func time(_ value: JSONValue?) -> Timestamp? {
        value?.stringValue.flatMap(Timestamp.init(parsing:))
    }

    /// When its running containers stopped being ready. A pod that was never ready has a time from around their start instead.
    var lostReadinessAt: Timestamp? {
        guard !hasReadyContainers, let start = runningSince, let change = readinessChangedAt else { return nil }
        return change - start >= .seconds(10) ? change : nil
    }

    /// From its creation, as for its first start; nil if no container has crashed.
    var timeToCrash: Duration? {
        let condition: JSONValue? = object[path: "status", "conditions"]?.arrayValue?.first {
            $0["type"] == "Initialized"
        }
        let preparation: Duration? = Self.time(condition?["lastTransitionTime"]).map { $0 - (createdAt ?? $0) }
        return crashes.map(\.length).max().map { $0 + (preparation ?? .zero) }
    }
}
