import Gate
import InterlockAPI
import JSON
import KubeCore
import Logging
import Planning
import Providers

extension TaskReconciler {
    /// Runs the Job of a change: creates it once, waits for its end, and records its result.
    func runJob(_ step: inout TaskStep) async throws {
        let task = step.task
        guard let name = step.status.job?.name else {
            // Record the Job's name in the status before creating it, so that a crash or an edit cannot orphan it.
            let session = step.update.status.session?.id ?? ""
            step.record(
                JobResult(name: TargetAccess.jobName(of: step.change, task: task.metadata.uid, session: session)))
            return step.continueSoon()
        }
        let reference = targets(of: task).jobReference(named: name)
        let job = try await context.client.get(reference)
        var pods: [JSONValue] = []
        if let job {
            pods = try await context.client.list(
                .pod, in: reference.key.namespace, labelled: "batch.kubernetes.io/job-name=\(name)")
            var result = JobMachine.result(
                of: job, pods, step.status.job ?? JobResult(name: name),
                events: pods.isEmpty ? try await events(of: job, in: reference.key.namespace) : [])
            if result.message == nil, Self.isEnding(job, result, of: step) {
                let own = JobMachine.ownPods(among: pods, of: job, task: task.metadata.uid)
                result.message = await lastLines(of: own, in: reference.key.namespace)
            }
            try await price(&result, of: step, spec: job["spec"])
            step.record(result)
        }
        let title = step.admitted.title
        var action = JobMachine.action(title, step: step.status, job: job, pods: pods, owner: task.metadata.uid)
        if case .wait = action, job?[path: "spec", "suspend"] == true,
            let end = context.cluster.workloadLeases.last(where: {
                $0.uid == job?[path: "metadata", "uid"]?.stringValue
            }), end.endedAt != nil, end.stoppedAt != nil
        {
            action = .fail("\(title) did not finish: \(end.message ?? end.cause ?? "its time is over")")
        }
        let limit = step.change.timeout ?? Self.longest(step.change)
        let waiting: String? =
            switch action {
            case .wait(let message): message
            // The timeout below deletes the Job. If the status write failed at that point, the Job is now missing, and
            // the failure must still be reported as a timeout.
            case .fail where job == nil: step.status.message
            default: nil
            }
        if let message = waiting, let start = step.status.startedAt, start + limit.duration <= step.now {
            action = .fail(
                "\(title) had no result within \(limit), so the changes remain in place until a user intervenes; last status: \(message)"
            )
        }
        guard step.record(action) else { return }
        if let other = step.update.status.endingJobs.first {
            step.hold("Job \(other) from an earlier run has not finished yet")
            return
        }
        let result = try await gate.perform(.job(step.change, step.admitted, name: name), for: task, at: step.now)
        try step.record(result, written: "waiting for \(title): it was created")
    }

    /// Empty if the controller's role predates the permission to list events. The Job continues, but its cause is
    /// unknown.
    private func events(of job: JSONValue, in namespace: String) async throws -> [JSONValue] {
        do {
            let uid = job[path: "metadata", "uid"]?.stringValue ?? ""
            return try await context.client.events(regarding: uid, in: namespace)
        } catch let status as Status where status.hasCode(.forbidden) {
            return []
        }
    }

    /// Whether the Job has finished, or may exceed its deadline before the next poll, which deletes its pods and their
    /// logs.
    private static func isEnding(_ job: JSONValue, _ result: JobResult, of step: TaskStep) -> Bool {
        if result.endedAt != nil { return true }
        let seconds = job[path: "spec", "activeDeadlineSeconds"]?.integerValue.map { min(max(0, $0), 1 << 31) }
        let ends = [
            seconds.flatMap { seconds in result.startedAt.map { $0 + .seconds(seconds) } },
            step.change.timeout.flatMap { limit in step.status.startedAt.map { $0 + limit.duration } },
        ]
        return ends.compactMap(\.self).contains { $0 <= step.now + .seconds(7) }
    }

    /// What the last container printed. A log that cannot be read fails no Job; the text then says why it is missing.
    private func lastLines(of pods: [JSONValue], in namespace: String) async -> String? {
        guard let (pod, status) = JobMachine.lastContainer(of: pods), let name = status["name"]?.stringValue else {
            return nil
        }
        do {
            let key = ObjectKey(namespace: namespace, name: pod)
            return JobMachine.lastLines(of: try await context.client.lastLines(ofPod: key, container: name))
        } catch let status as Status where status.hasCode(.forbidden) {
            return "(the controller needs permission to get pods/log to show the last lines)"
        } catch {
            context.logger.info("the log of a Job cannot be read", metadata: ["pod": "\(pod)", "error": "\(error)"])
            return nil
        }
    }

    /// The Job's own time limit, plus an hour for its nodes to start.
    private static func longest(_ change: TaskChange) -> DurationString {
        let seconds = JobTemplate.prepared(change.spec ?? [:], on: nil)["activeDeadlineSeconds"]?.integerValue ?? 0
        return .seconds(min(max(0, seconds), 1 << 31) + 3_600)
    }

    private func price(_ result: inout JobResult, of step: TaskStep, spec: JSONValue?) async throws {
        guard let start = result.ranFrom, let end = result.endedAt, result.cost == nil else { return }
        let metadata = step.task.metadata
        let change = try await targets(of: step.task).workloads.described(
            TargetChange(step.change, live: nil, after: spec))
        do throws(NotReady) {
            let cost = try context.cluster.lastKnownSnapshot(at: step.now)
                .cost(ofJob: change, in: metadata.namespace, running: max(end - start, .zero))
            result.cost = cost?.amount
            result.currency = cost?.currency
        } catch {
            // The amount is only shown, so the task goes on without it if the nodes cannot be read.
            if error.isBeingListed { throw error }
        }
    }

    /// Deletes the Jobs that the task no longer waits for, unless a person keeps them. Returns when to look again; nil if all are gone.
    func endJobs(of task: AgentTask, in status: inout AgentTaskStatus, now: Timestamp) async throws -> Duration? {
        var next: Duration?
        for name in status.endingJobs {
            let reference = targets(of: task).jobReference(named: name)
            let job: JSONValue? = try await context.client.get(reference)
            if job.map(JobMachine.isKept) == true {
                next = next ?? .seconds(30)
            } else if let job, JobMachine.isOwned(job, by: task.metadata.uid),
                !job.hasKeepAnnotation,
                let uid = job[path: "metadata", "uid"]?.stringValue,
                try await gate.perform(.end(reference, uid: uid), for: task, at: now) != .written
            {
                next = next ?? .seconds(30)
            } else if try await hasRunningPods(job: reference.key) {
                next = .seconds(2)
            } else {
                status.endingJobs.removeAll { $0 == name }
            }
        }
        return next
    }

    /// A pod keeps its GPUs until its grace period has passed.
    private func hasRunningPods(job: ObjectKey) async throws -> Bool {
        try await context.client.list(.pod, in: job.namespace, labelled: "batch.kubernetes.io/job-name=\(job.name)")
            .contains { pod in
                pod.owners.contains { $0.name == job.name } && !pod.hasPodEnded
            }
    }
}
