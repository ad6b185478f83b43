import InterlockAPI
import KubeCore
import Text

/// Decides the outcomes of the direct writes in one namespace, from readings of their workloads. It has no side effects.
///
/// The open writes of a workload are judged together, because a failure can follow from a ConfigMap and the restart after it.
package struct WriteWatch: Sendable {
    /// A failure must last this long, because an image pull or a start often fails once.
    package static let confirmation: Duration = .seconds(30)
    /// The agent's own next write can reach the watch a moment after the workload shows it.
    private static let foreignConfirmation: Duration = .seconds(5)
    /// A workload that is ready this long after a write clears that write of later failures, unless these take longer.
    static let clearingTime: Duration = .seconds(60)

    private static let clearance: String = "the workload was ready at a later write"

    /// The oldest first.
    package private(set) var writes: [RecordedWrite] = []
    /// By the IDs of their writes, until the caller takes them.
    private var changed: [String: WriteObservation] = [:]
    /// By the titles of workloads.
    private var failingSince: [String: Timestamp] = [:]
    private var foreignSince: [String: Timestamp] = [:]
    private var rolledOutAt: [String: Timestamp] = [:]

    package init() {}

    package mutating func add(_ write: RecordedWrite) {
        guard write.observation?.result == .observing, !writes.contains(where: { $0.id == write.id }) else { return }
        var watched: RecordedWrite = write
        // Only these are needed again, and the others can be large.
        watched.changes = write.changes.filter {
            write.kind == .service || $0.path.hasSuffix("/image") || $0.path.contains("/labels/")
                || $0.path.contains("/ports")
                || ($0.path.hasPrefix("/spec/template/spec/") && write.changes.count <= 32)
        }
        watched.sealed = nil
        writes.insert(watched, at: writes.firstIndex { $0.at > write.at } ?? writes.endIndex)
        guard writes.count > VerdictRecordStatus.maximumWrites else { return }
        // A flood must not end the observation of another target.
        let titles: [String] = writes.reversed().map(\.title)
        let index: Int = VerdictRecordStatus.oldest(ofHeaviest: titles, weighing: titles.map { _ in 1 })
        conclude(writes[writes.count - 1 - index], .unknown, "too many writes were being observed")
    }

    /// The observations that have changed since the last call, by the IDs of their writes.
    package mutating func takeChanges() -> [String: WriteObservation] {
        defer { changed = [:] }
        return changed
    }

    // MARK: What to read

    /// Whether a write's earlier pods were not read yet. They can be gone within seconds.
    package var isUrgent: Bool { writes.contains { $0.observation?.isMeasured != true } }

    package var kinds: [TargetKind] {
        WorkloadReading.kinds.filter { kind in
            writes.contains { write in
                let workloads: [ObservedWorkload] = write.observation?.workloads ?? []
                return workloads.isEmpty || workloads.contains { $0.kind == kind }
            }
        }
    }

    package var needsServices: Bool { writes.contains(where: ServiceReading.canBeAffected) }

    package func needsEndpoints(of service: ServiceReading) -> Bool { writes.contains(where: service.isAffected) }

    /// - Parameter isThorough: whether to include workloads whose status shows no problem. Only their pods show restarts.
    package func needsPods(of workload: WorkloadReading, isThorough: Bool, at now: Timestamp) -> Bool {
        writes.contains { write in
            guard write.observation?.isMeasured == true else {
                return write.observes(workload.title) || workload.isBehind(write)
            }
            return write.observes(workload.title)
                && (isThorough || !workload.isSettled || failingSince[workload.title] != nil
                    || now >= write.at + WriteObservation.time || write.isUnread(by: workload.title))
        }
    }

    /// They can explain a failure, or a pod that does not start.
    package func needsConfigMaps(of workload: WorkloadReading) -> Bool {
        failingSince[workload.title] != nil || workload.pods.contains(where: \.isUnstarted)
    }

    // MARK: Deciding

    /// Ends the observations whose time has passed without a reading.
    package mutating func expire(at now: Timestamp, because reason: String) {
        for write in writes where now > write.at + WriteObservation.longestTime + Self.confirmation {
            conclude(write, .unknown, reason)
        }
    }

    /// - Parameters:
    ///   - workloads: all of `kinds`, with the pods that `needsPods` asked for.
    ///   - services: those that `needsEndpoints` asked for.
    /// - Returns: the regressions that this reading confirms, with their agents. They lack their namespace.
    package mutating func advance(
        seeing workloads: [WorkloadReading], services: [ServiceReading] = [], at now: Timestamp
    )
        -> [(agent: String, regression: Regression)]
    {
        expire(at: now, because: "no controller observed the workload in time")
        let readings: [String: WorkloadReading] = Dictionary(workloads.map { ($0.title, $0) }) { first, _ in first }
        for write in writes where write.observation?.isMeasured != true { measure(write, among: workloads) }
        let titles: [String] = writes.flatMap { $0.observation?.workloads.map(\.title) ?? [] }.withoutRepetition
        var failures: [WorkloadFailure] = []
        for title in titles {
            if let reading = readings[title] { noteReaders(in: reading) }
            let all: [RecordedWrite] = writes.filter { $0.observes(title) }
            let innocent: Set<String> = all.cleared(for: title, seeing: readings[title]?.pods ?? [], services: services)
            for write in all where innocent.contains(write.id) && now >= write.at + WriteObservation.time {
                release(title, from: write, as: .noRegression, Self.clearance)
            }
            let own: [RecordedWrite] = all.filter { !innocent.contains($0.id) }
            if rolledOutAt[title] ?? now <= own.last?.at ?? now { rolledOutAt[title] = nil }
            guard let reading = readings[title], canMatter(own, to: reading) else {
                failingSince[title] = nil
                foreignSince[title] = foreignSince[title] ?? now
                // The agent may be about to create what it has deleted.
                let isAwaited: Bool = own.last?.verb == .delete && own.last?.title == title
                if now - (foreignSince[title] ?? now) >= (isAwaited ? Self.clearingTime : Self.foreignConfirmation) {
                    release(
                        title, because: "\(title) \(readings[title] == nil ? "no longer exists" : "was changed since")")
                }
                continue
            }
            foreignSince[title] = nil
            // The reading can be from a moment before the write was stored.
            let isCurrent: Bool =
                reading.template == own.last?.baseline(of: title)?.template
                || now - (own.last?.at ?? now) >= Self.confirmation
            if reading.isRolledOut, reading.ready > 0, isCurrent, failingSince[title] == nil {
                rolledOutAt[title] = now
            }
            let failure = WorkloadFailure(
                of: reading, after: own, among: all, services: services, wasFailing: failingSince[title] != nil,
                rolledOutAt: rolledOutAt[title], at: now)
            failingSince[title] = failure.map { _ in failingSince[title] ?? now }
            if let failure { failures.append(failure) }
        }
        let regressions: [(agent: String, regression: Regression)] = report(failures, at: now)
        for write in writes { finish(write, seeing: readings, at: now) }
        failingSince = failingSince.filter { title, _ in writes.contains { $0.observes(title) } }
        foreignSince = foreignSince.filter { title, _ in writes.contains { $0.observes(title) } }
        rolledOutAt = rolledOutAt.filter { title, _ in writes.contains { $0.observes(title) } }
        return regressions
    }

    private mutating func noteReaders(in workload: WorkloadReading) {
        for write in writes where write.isUnread(by: workload.title) {
            guard let start = workload.firstReadyStart(after: write.at), var observation = write.observation,
                let index = observation.workloads.firstIndex(where: { $0.title == workload.title })
            else { continue }
            observation.workloads[index].readAt = max(start, write.at)
            set(observation, of: write)
        }
    }

    /// False if someone else has changed the pod spec, and no failure could be traced to the writes any longer.
    private func canMatter(_ own: [RecordedWrite], to workload: WorkloadReading) -> Bool {
        workload.hasSpec(of: own.last?.baseline(of: workload.title)?.template ?? "")
            || failingSince[workload.title] != nil
            || own.contains { $0.kind == .configMap || workload.hasImage(of: $0) }
            || (rolledOutAt[workload.title] == nil && own.contains(where: workload.mayHaveValue))
    }

    private mutating func measure(_ write: RecordedWrite, among workloads: [WorkloadReading]) {
        guard var observation = write.observation else { return }
        if let known = observation.workloads.first {
            let reading: WorkloadReading? = workloads.first { $0.title == known.title }
            observation.workloads = [reading?.baseline(before: write.at, refining: known) ?? known]
        } else {
            observation.workloads = workloads.filter { $0.isBehind(write) }.prefix(WriteObservation.maximumWorkloads)
                .map { $0.baseline(before: write.at, refining: nil) }
        }
        guard !observation.workloads.isEmpty else {
            if write.deletesService { return conclude(write, .unknown, "Interlock cannot see whether clients used it") }
            return conclude(write, .noRegression, "no Deployment, StatefulSet or DaemonSet uses it")
        }
        observation.isMeasured = true
        set(observation, of: write)
    }

    /// Failures that share a write are one regression.
    private mutating func report(_ failures: [WorkloadFailure], at now: Timestamp)
        -> [(agent: String, regression: Regression)]
    {
        var regressions: [(agent: String, regression: Regression)] = []
        var rest: [WorkloadFailure] = failures
        while let first = rest.first(where: { now - (failingSince[$0.workload.title] ?? now) >= Self.confirmation }) {
            let related: [WorkloadFailure] = rest.filter { $0.writes.contains(where: first.writes.contains) }
            rest.removeAll { $0.writes.contains(where: first.writes.contains) }
            let suspects: [RecordedWrite] = writes.filter { write in related.contains { $0.writes.contains(write) } }
            guard let latest = suspects.last else { continue }
            regressions.append((latest.agent, Regression(of: related, after: suspects, at: now)))
            // The workload's other writes must not report the same failure again.
            for title in related.map(\.workload.title) {
                release(title, because: "\(title) failed after another write")
            }
            for write in suspects {
                conclude(write, .regressed, related.text + (related.doubt.map { "; \($0)" } ?? ""))
            }
        }
        return regressions
    }

    private mutating func finish(_ write: RecordedWrite, seeing readings: [String: WorkloadReading], at now: Timestamp)
    {
        guard now >= write.at + WriteObservation.time else { return }
        if write.changesImage, failingSince[write.title] == nil, let reading = readings[write.title], reading.isSettled,
            !reading.hasImage(of: write)
        {
            return conclude(write, .superseded, "its image was replaced since")
        }
        if write.deletesService {
            return conclude(write, .unknown, "Interlock cannot see whether clients still reach the pods")
        }
        let baselines: [ObservedWorkload] = write.observation?.workloads ?? []
        let unsettled: [ObservedWorkload] = baselines.filter {
            readings[$0.title]?.isSettled != true || failingSince[$0.title] != nil
        }
        guard let first = unsettled.first else {
            let states: [String] = baselines.prefix(3).compactMap { readings[$0.title] }.map {
                "\($0.title) had \($0.readiness)"
            }
            let minutes: Int64 = (now - write.at).components.seconds / 60
            return conclude(write, .noRegression, "\(states.inWords) after \(minutes) minutes")
        }
        if failingSince[first.title] == nil, readings[first.title]?.hasSpec(of: first.template) == false,
            writes.last(where: { $0.observes(first.title) })?.id == write.id
        {
            return conclude(write, .superseded, "\(first.title) was changed since")
        }
        let mayRegress: Bool = unsettled.contains { ($0.failing == 0 && $0.ready > 0) || failingSince[$0.title] != nil }
        guard !mayRegress || now >= write.at + WriteObservation.longestTime else { return }
        let before: String =
            write.verb == .create && write.kind != .configMap
            ? "; it is new" : first.failing > 0 ? "; it was not fully ready before the write" : ""
        conclude(write, .notReady, "\(first.title) has \(readings[first.title]?.readiness ?? "changed")\(before)")
    }

    /// Stops observing one workload. A write to a ConfigMap can have others.
    private mutating func release(_ title: String, because reason: String) {
        let innocent: Set<String> = writes.filter { $0.observes(title) }.cleared(for: title)
        for write in writes where write.observes(title) {
            let isCleared: Bool = innocent.contains(write.id)
            release(
                title, from: write, as: isCleared ? .noRegression : .superseded, isCleared ? Self.clearance : reason)
        }
    }

    private mutating func release(
        _ title: String, from write: RecordedWrite, as result: WriteObservation.Result, _ reason: String
    ) {
        guard var observation = write.observation, observation.workloads.count > 1 else {
            return conclude(write, result, reason)
        }
        observation.workloads.removeAll { $0.title == title }
        set(observation, of: write)
    }

    private mutating func set(_ observation: WriteObservation, of write: RecordedWrite) {
        changed[write.id] = observation
        if let index = writes.firstIndex(where: { $0.id == write.id }) { writes[index].observation = observation }
    }

    private mutating func conclude(_ write: RecordedWrite, _ result: WriteObservation.Result, _ message: String) {
        var observation = WriteObservation()
        observation.result = result
        observation.message = message
        changed[write.id] = observation
        writes.removeAll { $0.id == write.id }
    }
}

extension RecordedWrite {
    func baseline(of workload: String) -> ObservedWorkload? { observation?.workloads.first { $0.title == workload } }

    func observes(_ workload: String) -> Bool { baseline(of: workload) != nil }

    fileprivate var deletesService: Bool { kind == .service && verb == .delete }

    fileprivate func isUnread(by workload: String) -> Bool {
        kind == .configMap && baseline(of: workload).map { $0.readAt == nil } == true
    }
}
