import Gate
import InterlockAPI
import JSON
import KubeCore
import Logging
import Providers

extension TaskReconciler {
    /// Runs the Job of a change: creates it once, waits for its end, and records its result.
    func runJob(_ step: inout TaskStep) async throws {
        let task = step.task
        let name = Self.jobName(of: step.change, task)
        let reference = ResourceReference(
            kind: .job, key: ObjectKey(namespace: task.metadata.namespace, name: name))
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
            price(&result, of: step)
            step.record(result)
        }
        let title = step.admitted.title
        var action = JobMachine.action(title, step: step.status, job: job, pods: pods, owner: task.metadata.uid)
        let limit = step.change.timeout ?? Self.longest(step.change)
        let waiting: String? =
            switch action {
            case .wait(let message): message
            // This failure deletes the Job, and is decided again if the task's status could not be written then.
            case .fail where job == nil: step.status.message
            default: nil
            }
        if let message = waiting, let start = step.status.startedAt, start + limit.duration <= step.now {
            action = .fail(
                "\(title) had no result within \(limit), so the changes stay until a person decides; it \(message)")
        }
        guard step.record(action) else { return }
        let spec = targets(of: task).jobSpec(of: step.change)
        guard ContentDigest.sha256(.object(spec)) == step.admitted.after else {
            step.replan("\(title) would differ from the admitted plan; the task is planned again")
            return
        }
        guard try await mayStart(&step, nil, after: .object(spec)) else { return }
        step.countAttempt()
        _ = try await context.client.apply(
            reference, manifest(of: step, named: name, spec), as: TaskFieldManager.name(of: task.key),
            mode: ApplyMode(isForced: true))
        step.record(JobResult(name: name))
        step.wait("waits for \(title): it is created")
    }

    /// None if the controller's role is older than this version: the Job goes on, and its cause is not known.
    private func events(of job: JSONValue, in namespace: String) async throws -> [JSONValue] {
        do {
            let uid = job[path: "metadata", "uid"]?.stringValue ?? ""
            return try await context.client.events(regarding: uid, in: namespace)
        } catch let status as Status where status.code == 403 {
            return []
        }
    }

    /// Whether the Job has ended, or may run out of time before the next look. Its pods are then deleted with their logs.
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
        } catch let status as Status where status.code == 403 {
            return "(the controller needs the verb get on pods/log to show the last lines)"
        } catch {
            context.logger.info("the log of a Job cannot be read", metadata: ["pod": "\(pod)", "error": "\(error)"])
            return nil
        }
    }

    /// The same for each attempt, so that a restarted controller finds the Job instead of running it twice.
    static func jobName(of change: TaskChange, _ task: AgentTask) -> String {
        let id: JSONValue = [
            .string(task.metadata.uid), .string(task.status.session?.id ?? ""), .string(change.name),
        ]
        return "\(change.target.name.prefix(50))-\(ContentDigest.sha256(id).suffix(10))"
    }

    private func manifest(of step: TaskStep, named name: String, _ spec: JSONObject) -> JSONValue {
        let (task, metadata) = (step.task, step.task.metadata)
        return TargetAccess.job(
            named: name, in: metadata.namespace,
            JobTemplate.identified(spec, by: "\(metadata.uid)/\(step.change.name)"),
            [
                "annotations": [
                    InterlockKey.task: .string(task.key.description), InterlockKey.plan: .string(step.admission.digest),
                ],
                // The garbage collector deletes the Job with its task.
                "ownerReferences": [
                    [
                        "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
                        "name": .string(metadata.name), "uid": .string(metadata.uid),
                    ]
                ],
            ])
    }

    /// The time of the Job itself, and an hour in which its nodes start.
    private static func longest(_ change: TaskChange) -> DurationString {
        let seconds = JobTemplate.prepared(change.spec ?? [:], on: nil)["activeDeadlineSeconds"]?.integerValue ?? 0
        return .seconds(min(max(0, seconds), 1 << 31) + 3_600)
    }

    private func price(_ result: inout JobResult, of step: TaskStep) {
        guard let start = result.startedAt, let end = result.endedAt, result.cost == nil else { return }
        let metadata = step.task.metadata
        let cost = Gate.cost(
            ofJob: step.change.spec ?? [:], on: step.change.pool, in: metadata.namespace,
            running: max(end - start, .zero),
            admission.lock.assumed.gateContext(for: metadata.uid, at: step.now))
        (result.cost, result.currency) = (cost?.amount, cost?.currency)
    }

    /// Deletes the Jobs of a task that failed, because nobody waits for them any more.
    func stopJobs(of task: AgentTask, _ status: AgentTaskStatus) async throws {
        for step in status.steps {
            guard let job = step.job, job.endedAt == nil, !job.name.isEmpty else { continue }
            let reference = ResourceReference(
                kind: .job, key: ObjectKey(namespace: task.metadata.namespace, name: job.name))
            guard let uid = try await context.client.get(reference)?[path: "metadata", "uid"]?.stringValue else {
                continue
            }
            try await context.client.delete(reference, uid: uid, resourceVersion: nil)
        }
    }
}
