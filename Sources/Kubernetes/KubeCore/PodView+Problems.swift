import JSON

/// What the status of a pod says about why it does not run.
extension PodView {
    /// The statuses of its containers, init containers first.
    package var containers: [JSONValue] {
        ["initContainerStatuses", "containerStatuses"].flatMap { object[path: "status", $0]?.arrayValue ?? [] }
    }

    /// The statuses that can have the result of a Job: without sidecars, which are stopped after it, and without init containers
    /// that only prepared it.
    package var programs: [JSONValue] {
        let sidecars = (object[path: "spec", "initContainers"]?.arrayValue ?? [])
            .filter { $0["restartPolicy"] == "Always" }.compactMap { $0["name"] }
        let failed = (object[path: "status", "initContainerStatuses"]?.arrayValue ?? []).filter { status in
            !sidecars.contains(status["name"] ?? .null) && status[path: "state", "terminated", "exitCode"] ?? 0 != 0
        }
        return failed + (object[path: "status", "containerStatuses"]?.arrayValue ?? [])
    }

    /// Why a container cannot start or was killed, or why no node takes the pod; nil if nothing is known to be wrong.
    package var problem: String? {
        for container in containers {
            if let waiting = container[path: "state", "waiting"],
                !["ContainerCreating", "PodInitializing"].contains(waiting["reason"]?.stringValue ?? "")
            {
                // CrashLoopBackOff alone does not say why the container ended.
                let parts = [Self.text(of: waiting), Self.abnormalEnd(container[path: "lastState", "terminated"])]
                return parts.compactMap(\.self).joined(separator: "; before that: ")
            }
            if let end = Self.abnormalEnd(container[path: "state", "terminated"]) { return end }
        }
        // A pod that its node evicted or refused.
        if let status = object["status"], status["reason"]?.stringValue != nil { return Self.text(of: status) }
        return object.condition("PodScheduled", is: .no)?.message
    }

    /// Nil for a program that ended by itself: its exit code says that.
    private static func abnormalEnd(_ terminated: JSONValue?) -> String? {
        guard let reason = terminated?["reason"]?.stringValue, !["Completed", "Error"].contains(reason) else {
            return nil
        }
        return reason == "OOMKilled" ? "OOMKilled: it needed more memory than its limit" : reason
    }

    private static func text(of state: JSONValue) -> String {
        let parts = [state["reason"]?.stringValue, state["message"]?.stringValue]
        return String(parts.compactMap(\.self).joined(separator: ": ").prefix(512))
    }
}
