import InterlockAPI
import JSON
import KubeCore
import Text

extension EffectSearch {
    /// Labels that differ between the pods of one workload.
    static let ownLabels: Set<String> = [
        "pod-template-hash", "controller-revision-hash", "statefulset.kubernetes.io/pod-name",
        "apps.kubernetes.io/pod-index", "pod-template-generation",
    ]

    // MARK: Pods

    mutating func searchPod() {
        // The kubelet stops a container to give it another image.
        let isRestart: Bool = decoded.contentDifferences.contains {
            $0.path.hasPrefix("/spec/containers/") && $0.path.hasSuffix("/image")
        }
        guard isDeletion || isRestart || hasEarlierDeadline, let status = status() else { return }
        let pod = PodView(["status": status])
        guard pod.isWorking else { return isDeletion ? markAsCleanup() : () }
        guard let owner = change.state.owner, AllowedAction.replacingOwners.contains(owner) else {
            // A Job or an operator may start another one.
            let remark: String = change.state.owner == nil ? " that nothing replaces" : " and its unfinished work"
            let stop: String = "\(isDeletion ? "stops" : "can stop") a running pod\(remark)"
            add(.workLost, isRestart && !isDeletion ? "restarts a running container" : stop, isOwnWork: true)
            judgeBudgets(of: pod.isReady ? [PodTurnover.Pod(labels: change.labels)] : [])
            return pod.isReady ? searchEmptiedServices(isCertain: isDeletion) : ()
        }
        guard pod.isReady else { return }
        let labels: [String: String] = change.labels.filter { !Self.ownLabels.contains($0.key) }
        // A pod can have labels that its workload does not select by, such as that of a leader.
        let isAlone: Bool = answer(to: .pods(labels))?.count { PodView($0).isServing } == 1
        let (others, lasting, isSynced): ([PodTurnover.Pod], Int, Bool) = siblings(labelled: isAlone ? [:] : labels)
        guard unasked.isEmpty else { return _ = answer(to: .budgets) }
        let own = PodTurnover.Pod(labels: change.labels)
        judge(
            PodLoss(
                cause: .deletion, kind: owner, pods: others + [own],
                turnover: PodTurnover(stopping: [own], remaining: lasting == 0 ? 0 : others.count),
                baseline: PodTurnover(stopping: [], remaining: others.count + 1),
                isCertain: lasting > 0 || others.isEmpty, isAfterSync: isSynced))
    }

    /// The other ready pods of the target's workload, and how many of them no autoscaler or sync tool can remove before the target is back.
    private mutating func siblings(labelled labels: [String: String]) -> (
        all: [PodTurnover.Pod], lasting: Int, isSynced: Bool
    ) {
        let alike: [PodView] = pods(labelled: labels)
        guard let own = alike.first(where: isOfTarget), let workload = own.workload else { return ([], 0, false) }
        let all: [PodTurnover.Pod] = alike.filter {
            $0.isServing && !isOfTarget($0) && $0.workload ?? ("", "") == workload
        }
        .map(PodTurnover.Pod.init)
        // Other workloads remove their unready pods first, or wait for them.
        guard workload.kind == TargetKind.statefulSet.name, !all.isEmpty else { return (all, all.count, false) }
        let minimum: Int? = autoscalers().first { ($0.kind, $0.name) == workload }?.range.lowerBound
        guard let spec = answer(to: .all(.statefulSet))?.first(where: { Self.name(of: $0) == workload.name })?["spec"],
            let least = minimum ?? change.syncedReplicas(of: .statefulSet, workload.name),
            spec["podManagementPolicy"] == "Parallel", all.allSatisfy({ $0.ordinal > own.ordinal })
        else { return (all, all.count, false) }
        let end: Int = (spec[path: "ordinals", "start"].podCount ?? 0) + least
        return (all, all.count { $0.ordinal < end }, minimum == nil)
    }

    // MARK: Jobs

    mutating func searchJob() {
        let isSuspended: Bool = change.after?["suspend"] == true && change.before?["suspend"] != true
        guard isDeletion || isSuspended || hasEarlierDeadline || lowers("parallelism"), let status = status() else {
            return
        }
        let isFinished: Bool = Optional(status).hasCondition("Complete") || Optional(status).hasCondition("Failed")
        if isFinished { return isDeletion ? markAsCleanup() : () }
        let selector: [String: String] = change.before?[path: "selector", "matchLabels"].texts ?? [:]
        guard let all = selector.isEmpty ? [] : answer(to: .pods(selector))?.map(PodView.init) else { return }
        let working: Int = all.count { $0.isWorking }
        if working > 0 {
            let stopsAll: Bool = isDeletion || isSuspended || change.after?["parallelism"] == 0
            let verb: String = stopsAll ? "stops" : hasEarlierDeadline ? "can stop" : "can stop a part of"
            add(.workLost, "\(verb) a running Job with \(NumberText.count(working, "pod"))", isOwnWork: true)
            judgeBudgets(
                of: all.filter(\.isServing).map(PodTurnover.Pod.init),
                keeping: isDeletion || isSuspended || hasEarlierDeadline
                    ? 0 : change.after?["parallelism"].podCount ?? 0)
            if change.isResumedWhileStopping {
                transition = transition ?? PodTransition(kind: change.kind.name, name: change.target, remaining: .max)
                transition?.restored = working
            }
            if stopsAll || hasEarlierDeadline, all.contains(where: \.isServing) {
                searchEmptiedServices(isCertain: stopsAll)
            }
        } else if isDeletion, all.allSatisfy(\.isUnstarted), status["succeeded"] == nil, status["failed"] == nil,
            change.before?["suspend"] != true
        {
            // A suspended Job is left out, because it can hold a place in a queue.
            markAsCleanup()
        }
    }

    /// Kubernetes counts a deadline from the start, so it may have passed already.
    var hasEarlierDeadline: Bool { lowers("activeDeadlineSeconds") }

    /// For a number in the spec that sets no limit if it is missing.
    func lowers(_ field: String) -> Bool {
        change.after?[field]?.integerValue ?? .max < change.before?[field]?.integerValue ?? .max
    }

    /// The deletion of a CronJob takes all its Jobs with it, including those of people.
    mutating func searchJobsOfCronJob() {
        guard let uid = change.targetUID else { return }
        // A run can start between an approval and its write, so the approver of an idle schedule must read of it too.
        if !change.runningJobs.isEmpty {
            add(.workLost, "stops its running Job \(Self.list(change.runningJobs))", isOwnWork: true)
        } else if change.before?["suspend"] != true {
            add(.workLost, "stops any Job that its schedule starts in the meantime", isOwnWork: true)
        }
        let jobs: [JSONValue] = answer(to: .jobs) ?? []
        let others: [JSONValue] = jobs.filter { job in
            !job.isFinishedJob && job.owners.contains { $0.uid == uid }
                && !WorkloadID(.cronJob, change.target).includes(job)
                && change.state.grantedUIDs?.contains(job.objectUID) != true
        }
        if !others.isEmpty {
            let budgets: [JSONValue] = answer(to: .budgets) ?? []
            let isHeld: Bool = others.contains { job in
                job.hasKeepAnnotation
                    || budgets.contains {
                        $0[path: "spec", "selector"].selects(PodView.template(in: job["spec"]).labels)
                    }
            }
            add(
                .workLost,
                "deletes unfinished Jobs that were started by hand or are kept: \(Self.list(others.map(Self.name)))",
                dependents: others.map { "Job \(Self.name(of: $0))" },
                jobUIDs: isHeld ? [] : others.map(\.objectUID))
        }
        // A grant accepts no loss from this deletion, but no budget holds the work of a grant.
        guard !change.runningJobs.isEmpty, change.state.grantedUIDs?.contains(uid) != true else { return }
        let all: [PodView] = pods(labelled: PodView.template(in: change.before).labels)
        judgeBudgets(of: all.filter { $0.isServing && isOfTarget($0) }.map(PodTurnover.Pod.init))
    }

    /// With the policy `Replace`, the next start of a schedule deletes the Job that still runs.
    mutating func searchCronJob() {
        guard change.after?["concurrencyPolicy"] == "Replace" else { return }
        if !change.runningJobs.isEmpty, change.canStartRunEarlier || change.before?["concurrencyPolicy"] != "Replace" {
            return add(.workLost, "can replace its running Job")
        }
        /// A run without a deadline is taken to last a week. Nil if the schedule cannot be read.
        func startsWithinRun(_ spec: JSONValue?) -> Int? {
            let seconds: Int64 = spec?[path: "jobTemplate", "spec", "activeDeadlineSeconds"]?.integerValue ?? .max
            do {
                let schedule = try CronSchedule(spec?["schedule"]?.stringValue ?? "", dialect: .cronJob)
                return Duty(schedule, deadline: .seconds(min(max(1, seconds), 604_800)), overlaps: true).concurrentRuns
            } catch { return nil }
        }
        if change.before?["schedule"] != change.after?["schedule"],
            startsWithinRun(change.after) ?? .max > startsWithinRun(change.before) ?? 0
        {
            add(.workLost, "gives each run less time until the next one replaces it")
        }
    }

    // MARK: Workloads with replicas

    mutating func searchWorkload() {
        guard isDeletion || change.before != change.after || change.lowersMinimum else { return }
        guard let live = livePods() else {
            // A file says nothing about pods. The assumption is only worth a note if they would matter.
            let assumed = LivePods(ready: change.before?["replicas"].podCount ?? 2, of: change)
            if losses(of: assumed, under: nil).contains(where: { outage(in: $0) != nil }) { _ = status() }
            return
        }
        searchLargerPods(among: live.pods)
        // Also if it stops no ready pod, its rollout takes room, and its strategy applies to a concurrent restart.
        if change.through == nil, change.widenedRollout != nil || change.loosensRollout {
            transition = PodTransition(
                kind: change.kind.name, name: change.target, remaining: .max, spec: change.after,
                generation: change.state.generation, rollout: change.widenedRollout)
        }
        defer { if found.isEmpty { searchLateShortage(of: live) } }
        guard live.ready > 0 else { return searchLateScaleDown(of: live) }
        let earlier: Int = found.count
        let range: ClosedRange<Int>? = live.hasOutdated ? autoscaledRange() : nil
        var possible: [PodLoss] = losses(of: live, under: range)
        // A restart has been judged with its ConfigMap, so it matters only beside a change that lets more pods stop.
        if change.awaitsRestart,
            change.loosensRollout || possible.contains(where: { $0.turnover.remaining < $0.baseline.remaining }),
            let restarted = livePods(isRestarted: true)
        {
            possible = losses(of: restarted, under: range)
        }
        if change.through == nil, live.hasOutdated, let size = change.restoredReplicas,
            size > 0, size < change.after?["replicas"].podCount ?? 0,
            var loss = losses(of: live, under: size...size).last
        {
            loss.isAfterSync = true
            possible.append(loss)
        }
        if let loss = lossInSync(of: live), possible.allSatisfy({ loss.turnover.remaining < $0.turnover.remaining }),
            change.changesTemplate || loss.turnover.remaining < loss.baseline.remaining
        {
            possible.append(loss)
        }
        // One loss is enough, unless the next one is an outage.
        for loss in possible where found.count == earlier || (loss.stopsAll && !hasOutage) {
            judge(loss)
        }
    }

    /// The pods that a rollout repairs first can become ready before a scale-down acts, which need not spare them. A StatefulSet
    /// both repairs and removes its highest ordinals first.
    private mutating func searchLateScaleDown(of live: LivePods) {
        if live.awaitsNewPods, change.through == nil, !change.changesTemplate, lowers("replicas") {
            return add(.workLost, "can stop the first pods of its rollout as they become ready", isOwnWork: true)
        }
        guard change.kind == .statefulSet, live.hasOutdated else { return }
        let written: Int? = change.after?["replicas"].podCount
        let (size, most): (Int?, Int?) =
            change.through == nil ? (written, autoscaledRange()?.upperBound) : (live.replicas, written)
        guard let size, let most, size > most else { return }
        add(.workLost, "can lose its first ready pods, because it has more replicas than its autoscaler allows")
    }

    /// An autoscaler uses its new range later, when the pods that it removes can have become ready.
    private mutating func searchLateShortage(of live: LivePods) {
        guard change.through != nil, live.ready < live.replicas else { return }
        for var loss in losses(of: LivePods(ready: min(live.replicas, 1 << 12), of: change), under: nil)
        where found.isEmpty && loss.turnover.remaining < loss.baseline.remaining {
            loss.isCertain = false
            for budget in answer(to: .budgets) ?? [] { judge(loss, against: budget, newLabels: nil) }
        }
    }

    /// The size and the price of a change are those of its template, but a paused or partitioned rollout keeps adding earlier ones.
    private mutating func searchLargerPods(among pods: [PodTurnover.Pod]) {
        let grows: Bool = change.after?["replicas"].podCount ?? 0 > change.before?["replicas"].podCount ?? .max
        let names: Set<String> = Set(pods.map(\.revision)).subtracting([""])
        guard (grows && change.after?["paused"] == true) || change.podsAddedBelowPartition > 0, !names.isEmpty,
            revisions().needMoreDevices(names, than: change.after)
        else { return }
        add(.unknown, "can add pods from an earlier template, which have more GPUs than this plan counts")
    }

    /// What the change does at the size that the workload gets, and then at the least that its autoscaler can choose.
    ///
    /// - Parameter range: of an autoscaler that the change leaves as it is.
    private func losses(of live: LivePods, under range: ClosedRange<Int>?) -> [PodLoss] {
        func loss(from old: Int?, to new: Int?, isCertain: Bool) -> PodLoss {
            let wanted: Int? = isDeletion ? 0 : change.through == nil ? change.after?["replicas"].podCount : nil
            let size: Int = min(wanted ?? live.replicas, new ?? .max)
            return PodLoss(
                cause: live.hasOutdated && size > 0 ? .rollout : .fewerReplicas, kind: change.kind, pods: live.pods,
                turnover: live.turnover(withChangeAt: size),
                baseline: live.turnover(withoutChangeAt: min(live.replicas, old ?? .max)),
                replicas: size, isCertain: isCertain)
        }
        guard change.through != nil else {
            return [loss(from: range?.upperBound, to: range?.upperBound, isCertain: true)]
                + (range.map { [loss(from: $0.lowerBound, to: $0.lowerBound, isCertain: false)] } ?? [])
        }
        return [
            loss(from: change.before?["replicas"].podCount, to: change.after?["replicas"].podCount, isCertain: true),
            loss(from: change.state.minReplicasBefore, to: change.state.minReplicasAfter, isCertain: false),
        ]
    }

    private mutating func autoscaledRange() -> ClosedRange<Int>? {
        guard change.through == nil, !isDeletion, change.after?["replicas"] != nil else { return nil }
        if let range = change.state.otherTransitions.last(where: { $0.isAbout(change) && $0.range != nil })?.range {
            return range
        }
        let all = autoscalers()
        return all.first { $0.kind == change.kind.name && $0.name == change.target }?.range
    }

    /// The target and the replicas of each HorizontalPodAutoscaler.
    mutating func autoscalers() -> [(kind: String, name: String, range: ClosedRange<Int>)] {
        (answer(to: .autoscalers) ?? []).map { scaler in
            let (target, least) = (
                scaler[path: "spec", "scaleTargetRef"].texts, scaler[path: "spec", "minReplicas"].podCount ?? 1
            )
            return (
                target["kind"] ?? "", target["name"] ?? "",
                least...max(least, scaler[path: "spec", "maxReplicas"].podCount ?? 0)
            )
        }
    }
}

extension TargetChange {
    /// Whether it lets an autoscaler go lower, which changes no field of the workload.
    var lowersMinimum: Bool { through != nil && state.minReplicasAfter ?? .max < state.minReplicasBefore ?? 0 }

    /// The names of those of a CronJob.
    var runningJobs: [String] { (state.status?["active"]?.arrayValue ?? []).map { $0["name"]?.stringValue ?? "" } }

    /// Whether a CronJob can start a run that was not due, or that its concurrency policy or its starting deadline has held back.
    var canStartRun: Bool {
        let allowsOverlap: Bool =
            after?["concurrencyPolicy"] == "Allow" && before?["concurrencyPolicy"] ?? "Allow" != "Allow"
        let waitsLonger: Bool =
            after?["startingDeadlineSeconds"]?.integerValue ?? .max > before?["startingDeadlineSeconds"]?.integerValue
            ?? .max
        return canStartRunEarlier || (kind == .cronJob && (allowsOverlap || waitsLonger) && after?["suspend"] != true)
    }

    /// Whether a CronJob gets a start that it did not have. One that lies in the past is made up at once.
    var canStartRunEarlier: Bool {
        guard kind == .cronJob, let before, let after, after["suspend"] != true else { return false }
        if before["suspend"] == true || before["timeZone"] != after["timeZone"] { return true }
        guard let old = before["schedule"]?.stringValue, let new = after["schedule"]?.stringValue, old != new else {
            return false
        }
        do { return try !CronSchedule(old, dialect: .cronJob).includes(CronSchedule(new, dialect: .cronJob)) } catch {
            return true
        }
    }
}
