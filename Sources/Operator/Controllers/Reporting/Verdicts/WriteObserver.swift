import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import ServiceLifecycle
import Synchronization

/// Reads the workloads behind recent direct writes, and records and reports their outcomes. It changes no workload.
///
/// It asks the API server, because the cache has only the pods that have a cost, and none of their statuses. See
/// `docs/contributing/decisions/0045`.
actor WriteObserver {
    /// Between two readings of a namespace, unless they take more than a tenth of that.
    static let interval: Duration = .seconds(10)
    /// The previous leader stores its last writes after its term.
    private static let handover: Duration = .seconds(20)

    private struct Watched {
        var watch: WriteWatch = WriteWatch()
        var readings: Int = 0
        var nextReading: Timestamp?
        /// The earliest time for a reading that a new write asks for.
        var pausedUntil: Timestamp?
    }

    /// What the observer knows while this process leads.
    private struct Term {
        var namespaces: [String: Watched] = [:]
        /// When to look for writes whose observation another leader began.
        var resumptions: [Timestamp]
        /// Until the last of those: a record can still show them as open.
        var concluded: Set<String> = []
    }

    /// Each watch in it only collects new writes, within its limit.
    private final class Arrivals: Sendable {
        // A mutex: the webhook writes it.
        let watches: Mutex<[String: WriteWatch]> = Mutex([:])
    }

    /// With the client of a process that needs no election.
    private let context: ControllerContext
    private let admissionLock: AdmissionLock
    private let leadership: Leadership?
    private let queue: VerdictQueue
    private let arrivals: Arrivals = Arrivals()
    private let lock: AsyncLock = AsyncLock()
    private var term: Term?

    init(_ queue: VerdictQueue, context: ControllerContext, lock: AdmissionLock, leadership: Leadership?) {
        self.queue = queue
        self.context = context
        admissionLock = lock
        self.leadership = leadership
        queue.onWrite { [arrivals] write, namespace in
            guard write.observation?.result == .observing else { return }
            arrivals.watches.withLock { $0[namespace, default: WriteWatch()].add(write) }
        }
    }

    /// Runs until the service group shuts down or the task is cancelled.
    nonisolated func run() async {
        await cancelWhenGracefulShutdown { [self] in
            for cache in context.cluster.caches where await !cache.waitUntilSynced() { return }
            while true {
                await round()
                do { try await Task.sleep(for: .milliseconds(500)) } catch { return }
            }
        }
    }

    /// Reads the namespaces that are due.
    func round() async {
        await lock.withLock {
            var context: ControllerContext = context
            if let leadership {
                guard let lead = leadership.admitting else { return term = nil }
                context.use(lead.client)
            }
            var next: Term = term ?? Term(resumptions: [context.now(), context.now() + Self.handover])
            await advance(&next, context)
            term = next
        }
    }

    private func advance(_ term: inout Term, _ context: ControllerContext) async {
        for (namespace, var new) in arrivals.watches.withLock({ exchange(&$0, with: [:]) }) {
            queue.add(new.takeChanges(), in: namespace)
            for write in new.writes { term.namespaces[namespace, default: Watched()].watch.add(write) }
        }
        if let time = term.resumptions.first, time <= context.now() {
            term.resumptions.removeFirst()
            do {
                for (namespace, write) in try await openWrites(context) where !term.concluded.contains(write.id) {
                    term.namespaces[namespace, default: Watched()].watch.add(write)
                }
            } catch {
                if term.resumptions.isEmpty { term.resumptions = [context.now() + .seconds(60)] }
                warn(of: error, in: "any namespace")
            }
        }
        for (namespace, var watched) in term.namespaces {
            await read(&watched, in: namespace, context)
            let changes: [String: WriteObservation] = watched.watch.takeChanges()
            if !term.resumptions.isEmpty { term.concluded.formUnion(changes.filter { $1.result != .observing }.keys) }
            queue.add(changes, in: namespace)
            term.namespaces[namespace] = watched.watch.writes.isEmpty ? nil : watched
        }
    }

    /// The writes that the records show as being observed, the oldest first.
    private func openWrites(_ context: ControllerContext) async throws -> [(namespace: String, write: RecordedWrite)] {
        var found: [(namespace: String, write: RecordedWrite)] = []
        for namespace in try await namespacesWithRecords(context) {
            let key = ObjectKey(namespace: namespace, name: VerdictRecord.name)
            guard let json = try await context.client.get(ResourceReference(kind: VerdictRecord.kind, key: key))
            else { continue }
            let writes: [RecordedWrite] = try VerdictRecord(json: json).status.writes
            found += writes.reversed().filter { $0.observation?.result == .observing }.map { (namespace, $0) }
        }
        return found
    }

    /// A record outlasts its agent. The role of an earlier release cannot list records, and finds those of the present agents.
    private func namespacesWithRecords(_ context: ControllerContext) async throws -> Set<String> {
        do {
            return Set(
                try await context.client.metadata(of: VerdictRecord.kind).compactMap {
                    $0[path: "metadata", "namespace"]?.stringValue
                })
        } catch let status as Status where status.hasCode(.forbidden, .notFound) {
            let agents: [AgentConfig] = context.cluster.agents.store.objects.compactMap(\.value)
            return Set(agents.filter { !$0.spec.users.isEmpty }.flatMap(context.cluster.namespaces(of:)))
        }
    }

    private func read(_ watched: inout Watched, in namespace: String, _ context: ControllerContext) async {
        let now: Timestamp = context.now()
        guard now >= (watched.watch.isUrgent ? watched.pausedUntil : watched.nextReading) ?? now else { return }
        let start: ContinuousClock.Instant = .now
        var pause: Duration = .zero
        do {
            var next: WriteWatch = watched.watch
            let workloads: [WorkloadReading] = try await workloads(
                of: next, isThorough: watched.readings.isMultiple(of: 3), in: namespace, context)
            let services: [ServiceReading] = try await services(of: next, in: namespace, context)
            for (agent, var regression) in next.advance(seeing: workloads, services: services, at: now) {
                regression.namespace = namespace
                let uid: String? = workloads.first { $0.kind == regression.kind && $0.name == regression.name }?.uid
                try await RegressionReporter(context: context, lock: admissionLock)
                    .report(regression, of: agent, workloadUID: uid ?? "")
            }
            // Only now, so that a regression whose report failed is found again.
            watched.watch = next
            watched.readings += 1
        } catch {
            pause = Self.interval
            watched.watch.expire(at: now, because: "Interlock could not read the workloads; run interlock doctor")
            warn(of: error, in: namespace)
        }
        let length: Duration = .now - start
        watched.pausedUntil = now + max(pause, length * 3)
        watched.nextReading = now + max(Self.interval, min(length * 9, .seconds(30)))
    }

    private func workloads(of watch: WriteWatch, isThorough: Bool, in namespace: String, _ context: ControllerContext)
        async throws -> [WorkloadReading]
    {
        var readings: [WorkloadReading] = []
        var allPods: [PodView]?
        for kind in watch.kinds {
            let all: [WorkloadReading] = try await context.client.list(kind.inVersion1, in: namespace, labelled: nil)
                .map {
                    WorkloadReading(kind, $0)
                }
            let needs: [Bool] = all.map { watch.needsPods(of: $0, isThorough: isThorough, at: context.now()) }
            // The API server reads all pods of the namespace for each list, whatever its selector.
            if allPods == nil, needs.count(where: \.self) > max(3, all.count / 2) {
                allPods = try await context.client.list(.pod, in: namespace, labelled: nil).map(PodView.init)
            }
            for (var reading, needsPods) in zip(all, needs) {
                if needsPods, let allPods {
                    reading.select(from: allPods)
                } else if needsPods {
                    reading.selected = try await context.client.list(.pod, in: namespace, labelled: reading.labelQuery)
                        .map(PodView.init)
                }
                for name in watch.needsConfigMaps(of: reading) ? reading.configMaps.prefix(10) : [] {
                    let reference = ResourceReference(
                        kind: .configMap, key: ObjectKey(namespace: namespace, name: name))
                    reading.note(configMap: try await context.client.get(reference), named: name)
                }
                for uid in reading.stalled {
                    reading.note(events: try await context.client.events(regarding: uid, in: namespace), of: uid)
                }
                readings.append(reading)
            }
        }
        return readings
    }

    private func services(of watch: WriteWatch, in namespace: String, _ context: ControllerContext) async throws
        -> [ServiceReading]
    {
        guard watch.needsServices else { return [] }
        let kind = ResourceKind(group: "", version: "v1", kind: "Service", plural: "services")
        var services: [ServiceReading] = []
        for var service in try await context.client.list(kind, in: namespace, labelled: nil).map(ServiceReading.init) {
            guard watch.needsEndpoints(of: service), let query = service.labelQuery else { continue }
            service.endpoints = try await context.client.list(.pod, in: namespace, labelled: query).map(PodView.init)
                .filter(\.isServing)
            services.append(service)
        }
        return services
    }

    private func warn(of error: any Error, in namespace: String) {
        guard !Task.isCancelled else { return }
        context.logger.warning(
            "cannot observe the workloads behind direct writes; if this persists, run interlock doctor",
            metadata: ["namespace": "\(namespace)", "error": "\(error)"])
    }
}
