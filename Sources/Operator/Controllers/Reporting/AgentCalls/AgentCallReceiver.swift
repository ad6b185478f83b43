import Dispatch
import Evidence
import Gate
import HTTPServer
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import ServiceLifecycle
import Synchronization

/// Takes the spans that agents send: puts their calls of models and tools on record, and counts them in their tasks.
final class AgentCallReceiver: Service {
    /// A task has at most this many calls in the journal. All of them are counted.
    static let maximumRecorded = 1_000
    /// How often the receiver looks for counts to write.
    private static let period = Duration.seconds(1)
    /// How long the last counts are tried at shutdown. The controller must still stop within the pod's grace period.
    private static let lastWrites = Duration.seconds(8)
    private static let concurrentWrites = 8

    private struct State {
        var matcher: AgentCallMatcher
        var counts = AgentCallCounts()
        /// Tasks whose agent is not proven, by trace and UID. A cache may only be behind, so they are asked about again
        /// when their trace has calls.
        var unproven: [String: [String: ObjectKey]] = [:]

        mutating func forgetUnproven(_ task: AgentTask) {
            guard let trace = task.agentTrace else { return }
            unproven[trace]?[task.metadata.uid] = nil
            if unproven[trace]?.isEmpty == true { unproven[trace] = nil }
        }
    }

    private let settings: SpanSettings
    private let approvals: ApprovalVerifier
    private let client: any ClusterClient
    private let instance: String
    private let clock: any Clock<Duration>
    /// Reads one request at a time, which bounds the memory, and on its own thread, so that probes are answered meanwhile.
    private let reading = DispatchQueue(label: "interlock.spans")
    // A mutex: informers and requests use it.
    private let state: Mutex<State>

    private var context: ControllerContext { approvals.context }
    private var cluster: ClusterCache { context.cluster }

    /// - Parameters:
    ///   - client: for writes of each process, also without leading.
    ///   - instance: the name of this process, under which its counts stand.
    init(
        _ settings: SpanSettings, approvals: ApprovalVerifier, client: any ClusterClient, instance: String,
        clock: any Clock<Duration>
    ) {
        self.settings = settings
        self.approvals = approvals
        self.client = client
        self.instance = instance
        self.clock = clock
        state = Mutex(State(matcher: AgentCallMatcher(hasTokensOfAgents: settings.hasTokensOfAgents)))
        cluster.tasks.onChange { [self] change in
            // Tasks without a trace have no calls, and are not decoded.
            guard change.object.document.string(at: "metadata", "annotations", InterlockKey.traceParent) != nil,
                let task = change.object.value
            else { return }
            guard case .deleted = change else { return follow(task) }
            state.withLock {
                $0.matcher.remove(task)
                $0.counts.remove(uid: task.metadata.uid)
                $0.forgetUnproven(task)
            }
        }
    }

    func run() async throws {
        var limits = HTTPServer.Limits(
            maximumBodyBytes: SpanAnswer.maximumBodyBytes, maximumConnections: 256, bodyTimeout: .seconds(20),
            shutdownTimeout: .seconds(2))
        limits.maximumTotalBodyBytes = SpanAnswer.maximumTotalBodyBytes
        var configuration = HTTPServer.Configuration(host: settings.host, port: settings.port, limits: limits)
        let log = OtherProtocolLog(logger: context.logger)
        configuration.onOtherProtocol = { [self] other, client in log.report(other, from: client, at: context.now()) }
        let server = HTTPServer(configuration: configuration) { [self] request in await answer(request) }
        let address = try await server.start()
        context.logger.info(
            "receiving spans from agents", metadata: ["host": "\(address.host)", "port": "\(address.port)"])
        await cancelWhenGracefulShutdown { [self] in
            while !Task.isCancelled {
                // Cancelled at shutdown, which ends the loop.
                try? await clock.sleep(for: Self.period)
                await writeCounts()
            }
        }
        await server.shutdown()
        await writeLastCounts()
    }

    private func answer(_ request: HTTPServer.Request) async -> HTTPServer.Response {
        let answer = SpanAnswer(to: request)
        guard let sender = settings.sender(of: request.headers["Authorization"]) else {
            return answer.refusal(401, "the Authorization header does not contain a token from --otlp-token-file")
        }
        let waiting = WaitingRequest(answer)
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                reading.async { [self] in
                    let response = waiting.take().map { accept($0, from: sender) }
                    continuation.resume(returning: response ?? HTTPServer.Response(status: 503))
                }
            }
        } onCancel: {
            _ = waiting.take()
        }
    }

    /// A request that is not read if its sender has gone: nobody would get the answer, and the sender repeats it.
    private final class WaitingRequest: Sendable {
        // A mutex: the thread that reads and the cancellation take it.
        private let answer: Mutex<SpanAnswer?>

        init(_ answer: SpanAnswer) { self.answer = Mutex(answer) }

        func take() -> SpanAnswer? { answer.withLock { $0.take() } }
    }

    private func accept(_ answer: SpanAnswer, from sender: SpanSettings.Sender) -> HTTPServer.Response {
        switch answer.spans() {
        case .failure(let refusal): return answer.refusal(refusal.status, refusal.message)
        case .success(let spans):
            var calls = spans.compactMap(AgentCall.init)
            for index in calls.indices { calls[index].sender = sender }
            receive(calls)
            return answer.acceptance
        }
    }

    func receive(_ calls: [AgentCall]) {
        prove(tasksOf: Set(calls.map(\.trace)))
        record { $0.matcher.add(calls) }
    }

    private func follow(_ task: AgentTask) {
        let uid = task.metadata.uid
        guard let trace = task.agentTrace, !state.withLock({ $0.matcher.knows(uid: uid) }) else { return }
        guard let agent = approvals.provenAgent(of: task) else {
            return state.withLock { $0.unproven[trace, default: [:]][uid] = task.key }
        }
        record { state in
            state.forgetUnproven(task)
            let (matches, earlier) = state.matcher.add(task, of: agent)
            if let earlier { state.counts.add(earlier) }
            return matches
        }
    }

    private func prove(tasksOf traces: Set<String>) {
        let keys = state.withLock { state in traces.flatMap { Array((state.unproven[$0] ?? [:]).values) } }
        let tasks = keys.compactMap(cluster.decodedTask)
        // The oldest task of a trace comes first, because it decides whose trace it is.
        for task in tasks.sorted(by: { $0.metadata.creationTimestamp ?? "" < $1.metadata.creationTimestamp ?? "" }) {
            follow(task)
        }
    }

    private func record(_ match: (inout State) -> [AgentCallMatcher.Match]) {
        let now = context.now()
        let prices = cluster.prices(at: now)
        let recorded = state.withLock { state in
            // Of two spans for one call, the outer begins first and has the texts. One line is then enough.
            let matches = match(&state).sorted { $0.call.time.lowerBound < $1.call.time.lowerBound }
            return matches.compactMap { found -> (AgentCallMatcher.Match, DistinctCalls.Addition)? in
                let key = ObjectKey(namespace: found.task.namespace, name: found.task.name)
                let stored = cluster.decodedTask(key)?.status.calls ?? [:]
                // Another process may have counted it.
                if stored.values.contains(where: { $0.lastSpans.contains(found.call.span) }) { return nil }
                let (number, addition) = state.counts.add(found, earlier: stored[instance], at: prices)
                return number <= Self.maximumRecorded && addition.isNews ? (found, addition) : nil
            }
        }
        context.journal?.add(
            recorded.map { found, addition in
                let rules = cluster.telemetryRules(ofAgent: found.agent, in: found.task.namespace)
                return found.call.entry(
                    of: found.task, by: found.agent, recordsText: rules.contains(where: \.rule.recordsText),
                    repetition: addition.isRepeated ? addition : nil, at: now)
            })
    }

    /// Writes every call that was accepted, without the usual pause. Budgets count only what is in a status.
    private func writeLastCounts() async {
        @Sendable func open() -> Int { state.withLock { $0.counts.unwritten(at: context.now(), isLast: true).count } }
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [self] in
                await writeCounts(isLast: true)
                while open() > 0, !Task.isCancelled {
                    // Cancelled when the time is over, which ends the loop.
                    try? await clock.sleep(for: .milliseconds(250))
                    await writeCounts(isLast: true)
                }
            }
            group.addTask { [clock] in try? await clock.sleep(for: Self.lastWrites) }
            await group.next()
            group.cancelAll()
        }
        guard open() > 0 else { return }
        context.logger.error(
            "agent calls were lost and do not count toward any budget", metadata: ["tasks": "\(open())"])
    }

    /// Writes what is new into the status of each task.
    func writeCounts(isLast: Bool = false) async {
        prove(tasksOf: state.withLock { $0.unproven.isEmpty ? [] : $0.matcher.waitingTraces })
        let now = context.now()
        let unwritten = state.withLock { $0.counts.unwritten(at: now, isLast: isLast) }
        await withTaskGroup(of: Void.self) { group in
            for (number, (uid, new)) in unwritten.enumerated() {
                if number >= Self.concurrentWrites { await group.next() }
                group.addTask { await self.write(new.calls, to: new.key, uid: uid, at: now) }
            }
        }
    }

    private func write(_ calls: ReportedCalls, to task: ObjectKey, uid: String, at now: Timestamp) async {
        do {
            _ = try await client.mergeStatus(
                ResourceReference(kind: AgentTask.kind, key: task),
                ["metadata": ["uid": .string(uid)], "status": ["calls": [instance: calls.json]]])
            state.withLock { $0.counts.markWritten(calls, uid: uid, at: now) }
        } catch let answer as Status where answer.hasCode(.notFound, .conflict) {
            // The task was deleted, perhaps created again.
            state.withLock { $0.counts.remove(uid: uid) }
        } catch {
            state.withLock { $0.counts.markFailed(uid: uid, at: now) }
            context.logger.debug("calls will be counted later", metadata: ["task": "\(task)", "error": "\(error)"])
        }
    }
}

extension ClusterCache {
    fileprivate func decodedTask(_ key: ObjectKey) -> AgentTask? {
        tasks.store[key]?.value
    }
}
