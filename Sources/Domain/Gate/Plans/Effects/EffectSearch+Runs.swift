import InterlockAPI
import JSON
import KubeCore

/// Recognizes a new Job as a run of a CronJob. A task cannot give its Job an owner, so one without can be a run of any.
extension EffectSearch {
    /// Kubernetes applies the concurrency policy of a CronJob only to the Jobs that its schedule starts.
    mutating func searchOverlap() {
        for cronJob in change.candidateCronJobs where cronJob[path: "spec", "concurrencyPolicy"] ?? "Allow" != "Allow" {
            // The work of a grant is its agent's to lose.
            if change.state.grantedUIDs?.contains(cronJob.objectUID) == true { continue }
            guard change.ownerOfNewJob != nil || change.hasSpec(of: cronJob), let jobs = answer(to: .jobs) else {
                continue
            }
            if let overlap = overlap(withRunsOf: cronJob, among: jobs) {
                let name: String = Self.list([Self.name(of: cronJob)])
                add(.workLost, "\(overlap) of CronJob \(name), which allows no concurrent runs")
            } else if change.direct == nil || !jobs.contains(where: { Self.name(of: $0) == change.target }) {
                // Otherwise, the API server will refuse the name.
                noteRun(of: cronJob, after: jobs)
            }
        }
    }

    /// How a further run meets an earlier one; nil if it meets none.
    func overlap(withRunsOf cronJob: JSONValue, among jobs: [JSONValue]) -> String? {
        let own: [JSONValue] = Self.runs(of: cronJob, among: jobs)
        if own.contains(where: { !$0.isFinishedJob }) { return "overlaps with an unfinished run" }
        return hasUnlistedRun(of: cronJob, beside: own) ? "can overlap with a just requested run" : nil
    }

    /// Whether another request has started one that the list does not show yet.
    private func hasUnlistedRun(of cronJob: JSONValue, beside listed: [JSONValue]) -> Bool {
        change.state.otherTransitions.contains { transition in
            guard let run = transition.run else { return false }
            // A write of a Job with the same name, or of the same content, only repeats that request.
            let isRepeat: Bool =
                transition.isAbout(change) && (change.kind == .job ? change.direct != nil : run.content == change.after)
            return !isRepeat && run.cronJobUID == cronJob.objectUID
                && run.earlierJobs.isSuperset(of: listed.map(\.objectUID))
        }
    }

    mutating func noteRun(of cronJob: JSONValue, after jobs: [JSONValue]) {
        let run = PodTransition.Run(
            cronJobUID: cronJob.objectUID, earlierJobs: Set(jobs.map(\.objectUID)),
            content: change.kind == .job ? nil : change.after)
        runs.append(PodTransition(kind: change.kind.name, name: change.target, remaining: .max, run: run))
    }

    /// Whether the action `Repair` covers it. A suspended CronJob is often a template that only a person should start.
    mutating func isRunOfCronJob() -> Bool {
        let cronJobs: [JSONValue] = change.cronJobsOfRun.filter(hasMetadata)
        if cronJobs.contains(where: { $0[path: "spec", "suspend"] != true }) { return true }
        runObstacle = cronJobs.first.map { "CronJob \(Self.name(of: $0)) is suspended" }
        return false
    }

    /// The status of a CronJob does not list the Jobs that were started by hand, and it does not own those of tasks.
    static func runs(of cronJob: JSONValue, among jobs: [JSONValue]) -> [JSONValue] {
        // Without the tags, because the CronJob can have got a new release since a run began.
        func programs(of object: JSONValue) -> [[JSONValue?]] {
            PodView.template(in: object["spec"]).containerSpecs.map {
                [.string(AllowanceBounds.repository(of: $0["image"])), $0["command"], $0["args"]]
            }
        }
        let labels: [String: String] = PodView.template(in: cronJob["spec"]).labels
        func resembles(_ job: JSONValue) -> Bool {
            let own: [String: String] = PodView.template(in: job["spec"]).labels
            return job.owners.allSatisfy { $0.kind != TargetKind.cronJob.name }
                && programs(of: job) == programs(of: cronJob) && labels.allSatisfy { own[$0.key] == $0.value }
        }
        return jobs.filter { job in job.owners.contains { $0.uid == cronJob.objectUID } || resembles(job) }
    }

    private func hasMetadata(of cronJob: JSONValue) -> Bool {
        // A Job without labels gets those of its pods.
        let sources: [JSONValue?] = [
            cronJob[path: "spec", "jobTemplate"], PodView.template(in: cronJob["spec"]).object,
        ]
        let hasQueue: Bool = sources[0]?[path: "metadata", "labels", Queues.label] != nil
        return (change.direct?.otherFields ?? []).allSatisfy { field in
            // Kueue puts every Job without a queue into the one named `default`.
            if !hasQueue, FieldPath(field.path).steps == ["metadata", "labels", Queues.label], field.to == "default" {
                return true
            }
            return UnderstoodFields.isStartOfCronJob(field, decoded) || field.path == PlannedLease.annotationPath
                || sources.contains { source in FieldPath(field.path).steps.reduce(source) { $0?[$1] } == field.to }
        }
    }
}

extension TargetChange {
    /// What the API server sets in a Job, but not in the template of a CronJob. Kueue suspends a new Job.
    private static let jobDefaults: [String: [JSONValue]] = [
        "/backoffLimit": [6, 2_147_483_647], "/completionMode": ["NonIndexed"], "/completions": [1],
        "/manualSelector": [false], "/parallelism": [1],
        "/podReplacementPolicy": ["TerminatingOrFailed", "Failed"], "/suspend": [false, true],
    ]

    /// The CronJobs whose template a new Job has.
    var cronJobsOfRun: [JSONValue] { candidateCronJobs.filter(hasSpec) }

    fileprivate var ownerOfNewJob: JSONValue? {
        direct?.otherFields.first {
            $0.path.hasPrefix("/metadata/ownerReferences/") && $0.path.hasSuffix("/name")
        }?.to
    }

    fileprivate var candidateCronJobs: [JSONValue] {
        guard kind == .job else { return [] }
        let owner: JSONValue? = ownerOfNewJob
        return state.neighbors.objects(of: .cronJob).filter {
            owner == nil || $0[path: "metadata", "name"] == owner
        }
    }

    fileprivate func hasSpec(of cronJob: JSONValue) -> Bool {
        guard let template = cronJob[path: "spec", "jobTemplate"] else { return false }
        let original: JSONValue? = WrittenContent.of(new: template, kind: .job)["spec"]
        var written: JSONValue? = original
        let isOfTask: Bool = operation == .run && direct == nil
        if isOfTask { written = written?.objectValue.map { .object(JobTemplate.prepared($0, on: nil)) } }
        return JSONDifference.between(before: written, after: after).allSatisfy {
            // Where the author has left it out, a task and the API server fill in different values.
            if isOfTask, $0.path.hasSuffix("/terminationMessagePolicy") { return true }
            // A policy can require an end that the template does not have.
            return original?[String($0.path.dropFirst())] == nil
                && ($0.path == "/activeDeadlineSeconds" || Self.jobDefaults[$0.path]?.contains($0.to ?? .null) == true)
        }
    }
}
