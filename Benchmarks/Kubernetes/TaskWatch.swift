import Foundation
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Synchronization

/// Measures when tasks get their verdict and when they end.
///
/// It watches only tasks with its label, so that the API server need not send it a flood.
final class TaskWatch: Sendable {
    static let label = "bench.example.com/watched"
    /// The number of tasks of which a time to a verdict is the median.
    private static let probes = 7

    private struct Instants {
        var verdict: Double?
        var end: Double?
        var last: PackedJSON?
    }

    private let cluster: RealCluster
    private let following: Task<Void, Never>
    /// By the names of the tasks.
    private let seen = Mutex<[String: Instants]>([:])
    private let rounds = Atomic(0)

    init(_ cluster: RealCluster) async throws {
        let tasks = Informer.documents(AgentTask.kind, labelled: Self.label, in: cluster)
        self.cluster = cluster
        following = Task { await tasks.run() }
        tasks.onChange { [weak self] in self?.see($0.object.document, named: $0.key.name) }
        guard await tasks.waitUntilSynced() else { throw CancellationError() }
    }

    deinit { following.cancel() }

    private static var now: Double { UsageMeter.now(CLOCK_MONOTONIC) }

    private func see(_ task: PackedJSON, named name: String) {
        let now = Self.now
        seen.withLock { seen in
            var instants = seen[name] ?? Instants()
            if task.hasVerdict, instants.verdict == nil { instants.verdict = now }
            if task.phase?.isEnd == true, instants.end == nil { instants.end = now }
            instants.last = task
            seen[name] = instants
        }
    }

    /// For each asker, the median time from the request that creates a task until the task waits for approval.
    ///
    /// The tasks are created at a fixed pace. If each waited for the one before, only the first would meet a backlog.
    func verdicts(for askers: [Asker], pool: String, limit: Double) async throws -> [Timing] {
        let round = rounds.add(1, ordering: .relaxed).newValue
        var created: [[(name: String, instant: Double)]] = askers.map { _ in [] }
        for number in 0..<Self.probes {
            for (index, asker) in askers.enumerated() {
                let name = "probe-\(round)-\(index)-\(number)"
                created[index].append((name, Self.now))
                try await cluster.ask(name, by: asker, pool: pool, nodes: 9, isWatched: true)
                try await Task.sleep(for: .milliseconds(150))
            }
        }
        let names = created.joined().map(\.name)
        _ = try await Waiting.until(limit: limit) {
            seen.withLock { seen in names.allSatisfy { seen[$0]?.verdict != nil } }
        }
        try check(names.filter { name in seen.withLock { $0[name]?.verdict != nil } }, are: .awaitingApproval)
        let timings = created.map { probes in
            let seconds = probes.map { name, instant in (seen.withLock { $0[name]?.verdict } ?? .infinity) - instant }
            let median = seconds.percentile(0.5) ?? .infinity
            return median.isFinite ? Timing(seconds: median) : Timing(seconds: limit, isCutOff: true)
        }
        for (asker, probes) in zip(askers, created) {
            for probe in probes {
                _ = try await cluster.client(of: asker).delete(
                    AgentTask.kind, namespace: asker.namespace, name: probe.name)
            }
        }
        return timings
    }

    /// The median time from the request that creates a task until its admission. One task after the other raises a pool.
    func admission(by asker: Asker, pools: ArraySlice<String>, limit: Double) async throws -> Timing {
        var seconds: [Double] = []
        for pool in pools {
            let (name, created) = ("raise-\(pool)", Self.now)
            try await cluster.ask(name, by: asker, pool: pool, nodes: 9, isWatched: true)
            let timing = try await Waiting.until(limit: limit) { seen.withLock { $0[name]?.verdict != nil } }
            guard let instants = seen.withLock({ $0[name] }), let verdict = instants.verdict else { return timing }
            if instants.last?.phase != .succeeded { try check([name], are: .applying) }
            seconds.append(verdict - created)
        }
        return Timing(seconds: seconds.percentile(0.5) ?? 0)
    }

    /// Waits until these tasks have succeeded.
    ///
    /// - Returns: the instant at which the last one did, on the monotonic clock.
    @discardableResult
    func success(of names: [String]) async throws -> Double {
        try await Waiting.require("\(names.count) tasks have ended") {
            seen.withLock { seen in names.allSatisfy { seen[$0]?.end != nil } }
        }
        try check(names, are: .succeeded)
        return seen.withLock { seen in names.compactMap { seen[$0]?.end }.max() ?? Self.now }
    }

    /// The time of a task that went another way would mean nothing.
    private func check(_ names: [String], are phase: TaskPhase) throws {
        for name in names {
            guard let task = seen.withLock({ $0[name]?.last }), task.phase != phase else { continue }
            let message = task.string(at: "status", "message") ?? ""
            throw BenchmarkError(description: "task \(name) is not \(phase.rawValue): \(message)")
        }
    }
}

extension Informer<JSONValue> {
    static func documents(_ kind: ResourceKind, labelled label: String? = nil, in cluster: RealCluster) -> Informer {
        Informer(
            name: kind.plural, source: APIObjectSource(cluster.admin, kind, labelSelector: label),
            logger: Logger(label: "bench") { _ in SwiftLogNoOpLogHandler() }
        ) { json throws(DecodingFailure) in json }
    }
}
