import Gate
import InterlockAPI
import JSON
import KubeCore

/// A task's Job as a pure state machine: create it once, then wait for it to finish.
enum JobMachine {
    /// - Parameters:
    ///   - step: with what is known of the Job's result.
    ///   - job: the Job; nil if it does not exist.
    ///   - pods: those of the Job.
    static func action(_ title: String, step: StepStatus, job: JSONValue?, pods: [JSONValue], owner uid: String)
        -> StepAction
    {
        guard let job else {
            return step.phase == .waiting ? .fail("\(title) was deleted before it finished") : .start
        }
        guard isOwned(job, by: uid) else {
            return .fail("another Job has the name of \(title); delete it, and edit the task to start it again")
        }
        if job.isTrue(condition: "Complete") { return .done }
        let result = result(of: job, pods, step.job ?? JobResult())
        if let failure = job.condition("Failed", is: .yes) {
            let cause = result.reason.map { ": \($0)" } ?? ""
            let reason = result.ranFrom == nil ? "; it never started\(cause)" : result.reason.map { "; \($0)" } ?? ""
            let exit = result.exitCode.map { "; exit code \($0)" } ?? ""
            let lines = result.message.map { ": \($0)" } ?? ""
            return .fail("\(title) failed: \(failure.message ?? "")\(reason)\(exit)\(lines)")
        }
        if job[path: "spec", "suspend"]?.boolValue == true {
            return .wait("waiting for \(title): it is suspended, as is normal for a queued Job")
        }
        // Report why the pod is waiting: an image that cannot be pulled does not fail the Job, which would wait
        // indefinitely.
        let state =
            pods.isEmpty ? "it has no pod yet" : result.ranFrom == nil ? "its pod has not started" : "it is running"
        return .wait("waiting for \(title): \(result.reason ?? state)")
    }

    /// The result so far. Kubernetes deletes the pods of a Job that exceeds its deadline, so details seen earlier are
    /// kept.
    ///
    /// - Parameter events: those of the Job, if it has no pods.
    static func result(of job: JSONValue, _ pods: [JSONValue], _ earlier: JobResult, events: [JSONValue] = [])
        -> JobResult
    {
        var result = earlier
        func time(_ value: JSONValue?) -> Timestamp? { value?.stringValue.flatMap(Timestamp.init(parsing:)) }
        result.startedAt = time(job[path: "status", "startTime"]) ?? earlier.startedAt
        let end = job.jobEnd
        result.endedAt = end.flatMap { time(job[path: "status", "completionTime"]) ?? $0.lastTransitionTime }
        // A pod that is being deleted no longer shows why it did not start.
        let current = pods.filter { $0[path: "metadata", "deletionTimestamp"] == nil }.map(PodView.init)
        if !current.isEmpty {
            result.reason = job.isTrue(condition: "Complete") ? nil : current.lazy.compactMap(\.problem).first
        } else if pods.isEmpty, job[path: "status", "failed"] == nil, let refusal = refusal(in: events) {
            result.reason = refusal
        }
        let programs = pods.map(PodView.init).flatMap(\.programs).filter(hasStarted)
        if result.ranFrom == nil, !programs.isEmpty || job.isTrue(condition: "Complete") {
            let starts = programs.compactMap { program in
                time(
                    program[path: "state", "running", "startedAt"] ?? program[path: "state", "terminated", "startedAt"])
            }
            result.ranFrom = starts.min() ?? result.startedAt ?? result.endedAt
        }
        guard let last = lastContainer(of: pods)?.status[path: "state", "terminated"] else { return result }
        result.exitCode = last["exitCode"]?.integerValue.map { Int(clamping: $0) }
        result.message = last["message"]?.stringValue.flatMap(lastLines) ?? earlier.message
        return result
    }

    /// The pods whose logs the task may show. Pods are found by a label, which an unrelated pod can also have.
    static func ownPods(among pods: [JSONValue], of job: JSONValue, task uid: String) -> [JSONValue] {
        guard isOwned(job, by: uid), let jobUID = job[path: "metadata", "uid"]?.stringValue else { return [] }
        return pods.filter { isOwned($0, by: jobUID) }
    }

    /// Whether a person keeps a Job that has not finished.
    static func isKept(_ job: JSONValue) -> Bool {
        job.hasKeepAnnotation && job.jobEnd == nil
    }

    static func isOwned(_ object: JSONValue, by uid: String) -> Bool {
        object.owners.contains { $0.uid == uid }
    }

    /// The container that has the result: one that runs, or else the last that failed, or the last that ended. Nil if none has
    /// started.
    static func lastContainer(of pods: [JSONValue]) -> (pod: String, status: JSONValue)? {
        let all = pods.map(PodView.init).flatMap { pod in
            pod.programs.filter(hasStarted).map { (pod: pod.name, status: $0) }
        }
        func end(_ status: JSONValue) -> String { status[path: "state", "terminated", "finishedAt"]?.stringValue ?? "" }
        if let running = all.first(where: { $0.status[path: "state", "running"] != nil }) { return running }
        guard let last = all.max(by: { end($0.status) < end($1.status) }) else { return nil }
        // Only in the same pod: an earlier one may have failed before this one completed.
        return all.last { $0.pod == last.pod && $0.status[path: "state", "terminated", "exitCode"] != 0 } ?? last
    }

    private static func hasStarted(_ container: JSONValue) -> Bool {
        let terminated = container[path: "state", "terminated"]
        // Kubernetes reports a synthetic termination for a container that was stopped before it started.
        return container[path: "state", "running"] != nil
            || (terminated != nil && terminated?["reason"] != "ContainerStatusUnknown")
    }

    /// The end of a text, truncated to fit in a status; nil if it is blank.
    static func lastLines(of text: String) -> String? {
        var text = text[...]
        while text.last?.isWhitespace == true { text.removeLast() }
        text = text.drop(while: \.isWhitespace)
        return text.isEmpty ? nil : String(text.suffix(1_024))
    }

    /// Why the API server refused the Job's pod, as for a quota. Kubernetes says this only in events.
    private static func refusal(in events: [JSONValue]) -> String? {
        func time(_ event: JSONValue) -> String { event[path: "metadata", "creationTimestamp"]?.stringValue ?? "" }
        let last = events.filter { $0["reason"] == "FailedCreate" }.max { time($0) < time($1) }
        guard let note = last?["note"]?.stringValue else { return nil }
        // Drop the prefix with the pod's name, which differs for each attempt.
        let cause = note.firstRange(of: " is forbidden: ").map { note[$0.upperBound...] } ?? note[...]
        return "its pod was rejected: \(cause.prefix(512))"
    }
}
