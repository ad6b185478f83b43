import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    mutating func searchRepair() -> Repair? {
        guard change.before != nil else { return isRunOfCronJob() ? .run : nil }
        guard change.changesTemplate, change.revisionQuery != nil, let live = livePods() else {
            return nil
        }
        let ready = Set(live.pods.filter(\.isReady).map(\.revision))
        // A pod that is only known from the status has no revision, and counts as one of the present template.
        if !ready.contains(""), revisions().isLastReady(after: change, ready: ready, hasReplicas: live.replicas > 0) {
            return .revision
        }
        return ready.isEmpty && change.kind != .daemonSet && !Repair.move.fields(of: decoded).isEmpty ? .move : nil
    }

    /// The status of a CronJob does not list the Jobs that were started by hand, and it does not own those of tasks.
    private mutating func hasUnfinishedJob(_ cronJob: JSONValue) -> Bool {
        func programs(of object: JSONValue) -> [[JSONValue?]] {
            PodView.template(in: object["spec"]).containerSpecs.map { [$0["image"], $0["command"], $0["args"]] }
        }
        return answer(to: .jobs)?.contains { job in
            !job.isFinishedJob
                && (job.owners.contains { $0.uid == cronJob.objectUID }
                    || (job.owners.allSatisfy { $0.kind != TargetKind.cronJob.name }
                        && programs(of: job) == programs(of: cronJob)))
        } ?? true
    }

    /// A task cannot give its Job an owner, so a Job without one can be a run of any CronJob.
    private mutating func isRunOfCronJob() -> Bool {
        guard change.kind == .job else { return false }
        let owner: JSONValue? = change.direct?.otherFields.first {
            $0.path.hasPrefix("/metadata/ownerReferences/") && $0.path.hasSuffix("/name")
        }?.to
        let cronJobs: [JSONValue] =
            owner == nil
            ? change.state.neighbors.objects(of: .cronJob)
            : (answer(to: .cronJobs) ?? []).filter { $0[path: "metadata", "name"] == owner }
        return cronJobs.contains { cronJob in
            // A suspended CronJob is often a template that only a person should start, and one that forbids overlaps means it.
            guard let spec = cronJob["spec"], hasTemplate(of: spec) else { return false }
            if spec["suspend"] == true {
                runObstacle = "CronJob \(Self.name(of: cronJob)) is suspended"
            } else if spec["concurrencyPolicy"] ?? "Allow" != "Allow", hasUnfinishedJob(cronJob) {
                runObstacle = "CronJob \(Self.name(of: cronJob)) allows no concurrent runs, and one has not finished"
            } else {
                return true
            }
            return false
        }
    }

    /// - Parameter spec: of a CronJob.
    private func hasTemplate(of spec: JSONValue) -> Bool {
        guard let template = spec["jobTemplate"] else { return false }
        let others: [FieldDifference] = change.direct?.otherFields ?? []
        let original: JSONValue? = WrittenContent.of(new: template, kind: .job)["spec"]
        var written: JSONValue? = original
        let isOfTask: Bool = change.operation == .run && change.direct == nil
        if isOfTask { written = written?.objectValue.map { .object(JobTemplate.prepared($0, on: nil)) } }
        let hasSameSpec: Bool = JSONDifference.between(before: written, after: change.after).allSatisfy {
            // Where the author has left it out, a task and the API server fill in different values.
            if isOfTask, $0.path.hasSuffix("/terminationMessagePolicy") { return true }
            // A policy can require an end that the template does not have.
            return original?[String($0.path.dropFirst())] == nil
                && ($0.path == "/activeDeadlineSeconds"
                    || Repair.jobDefaults[$0.path]?.contains($0.to ?? .null) == true)
        }
        // A Job without labels gets those of its pods.
        let sources: [JSONValue] = [template, PodView.template(in: spec).object]
        return hasSameSpec
            && others.allSatisfy { field in
                UnderstoodFields.isStartOfCronJob(field, decoded) || field.path == PlannedLease.annotationPath
                    || sources.contains { source in
                        FieldPath(field.path).steps.reduce(Optional(source)) { $0?[$1] } == field.to
                    }
            }
    }
}

extension Repair {
    /// What the API server sets in a Job, but not in the template of a CronJob. Kueue suspends a new Job.
    fileprivate static let jobDefaults: [String: [JSONValue]] = [
        "/backoffLimit": [6, 2_147_483_647], "/completionMode": ["NonIndexed"], "/completions": [1],
        "/manualSelector": [false], "/parallelism": [1],
        "/podReplacementPolicy": ["TerminatingOrFailed", "Failed"], "/suspend": [false, true],
    ]

    private static let placement: [HarmlessField] = [
        HarmlessField("nodeSelector/** affinity/nodeAffinity/**"),
        HarmlessField("affinity nodeName") { $0 == nil || $0 == [:] },
    ].map { $0.below("template/spec") }

    func fields(of decoded: DecodedChange) -> [FieldDifference] {
        switch self {
        case .run: return decoded.differences
        case .revision:
            return decoded.contentDifferences.filter { $0.path.hasPrefix("/spec/template/") }
                + decoded.change.restoredAnnotations
        case .move:
            let (old, new) = (Self.tolerations(in: decoded.change.before), Self.tolerations(in: decoded.change.after))
            // Such pods could be moved to the control plane.
            guard new.allSatisfy({ $0["key"]?.stringValue?.hasPrefix("node-role.kubernetes.io/") == false }) else {
                return []
            }
            let isTolerable: Bool = new.allSatisfy {
                old.contains($0) || AcceleratorResources.taintKeys.contains($0["key"]?.stringValue ?? "")
            }
            let known: [HarmlessField] =
                Self.placement + (isTolerable ? [HarmlessField("template/spec/tolerations/**")] : [])
            return decoded.contentDifferences.filter { known.unlisted(among: [$0]).isEmpty }
        }
    }

    private static func tolerations(in spec: JSONValue?) -> [JSONValue] {
        PodView.template(in: spec).spec["tolerations"]?.arrayValue ?? []
    }
}
