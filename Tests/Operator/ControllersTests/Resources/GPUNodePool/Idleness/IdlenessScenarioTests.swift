import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

/// A pool that is to be given back, a policy that says how its use is asked for, and a Prometheus that the test plays.
@Suite("Idleness: the controller", .timeLimit(.minutes(10)), .serialized)
struct IdlenessScenarioTests {
    static let pool = ObjectKey(namespace: "ml", name: "h100")
    static let query = #"max(gpu_use{namespace="$namespace",pool="$pool"}[$window])"#

    /// What a minute consists of, in the order in which it happens.
    fileprivate enum Beat: Sendable {
        /// To this time of day.
        case leap(Timestamp)
        case question
        /// Somebody will look again in a minute.
        case rest
    }

    struct Stage: Sendable {
        let cluster: TestCluster
        let prometheus: FakePrometheus
        let clock: LeapingClock
        fileprivate let beats: AsyncStream<Beat>
        fileprivate let beat: AsyncStream<Beat>.Continuation

        /// Moves the time on, look by look, until the pool is as wanted.
        @discardableResult
        func pass(
            atMost limit: Duration, until what: String, _ isMet: (GPUNodePool) -> Bool
        ) async throws -> GPUNodePool {
            let end = clock.time + limit
            while true {
                let now = try #require(try await cluster.read(GPUNodePool.self, IdlenessScenarioTests.pool))
                if isMet(now) { return now }
                guard clock.time < end else {
                    throw UnmetExpectation(
                        description: "the pool is not \(what) after \(limit): \(now.status.json)")
                }
                try await look()
            }
        }

        /// One look at the pool, from when it is due until somebody waits for the next.
        ///
        /// The ledger is kept once a minute, too. So two that wait, and no question, are a look that had begun before the
        /// leap, whose minute counts from after it; or the pool is at its floor, and is not asked about.
        private func look() async throws {
            var newest = try await leap()
            var (isDue, hasAsked) = (false, false)
            var (rests, leaps) = (0, 1)
            for await beat in beats {
                switch beat {
                case .leap(let time): isDue = time == newest
                case .question: hasAsked = isDue
                case .rest where hasAsked: return
                case .rest where isDue:
                    rests += 1
                    guard rests == 2 else { continue }
                    guard leaps < 3 else { return }
                    newest = try await leap()
                    (isDue, rests, leaps) = (false, 0, leaps + 1)
                case .rest: continue
                }
            }
        }

        private func leap() async throws -> Timestamp {
            // Before the beat, because every beat after it counts as a result of the leap.
            try await ControllerCaches.catchUp()
            let time = clock.time
            beat.yield(.leap(time))
            clock.advanceWithoutWaiting(by: .seconds(60))
            return time
        }
    }

    private func run(retireAfter: DurationString = .hours(1), _ body: (Stage) async throws -> Void) async throws {
        let (beats, beat) = AsyncStream.makeStream(of: Beat.self)
        let prometheus = FakePrometheus { beat.yield(.question) }
        let clock = LeapingClock { if $0 > .seconds(55) { beat.yield(.rest) } }
        try await prometheus.run { url in
            try await TestCluster.withDevCluster { cluster in
                var configuration = InterlockController.Configuration(
                    trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000_000))
                configuration.prometheus = PrometheusAccess(url: url)
                try await cluster.withController(
                    configuration: configuration, clock: clock, now: { clock.time }
                ) {
                    try await cluster.createNamespace("ml")
                    try await cluster.apply(PriceBook.make())
                    try await cluster.apply(
                        GuardPolicy.make("guard") { spec in
                            var idleness = Idleness()
                            idleness.query = Self.query
                            spec.idleness = idleness
                        })
                    try await cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "guard"))
                    try await cluster.apply(
                        GPUNodePool.make("h100", in: "ml", floor: 1) { pool in
                            pool.spec.replicas = 6
                            pool.spec.retireAfterIdle = retireAfter
                        })
                    try await cluster.expectReason("Ready", of: GPUNodePool.self, Self.pool)
                    try await body(
                        Stage(cluster: cluster, prometheus: prometheus, clock: clock, beats: beats, beat: beat))
                }
            }
        }
    }

    @Test("an idle pool scales down to its floor in time, and its status contains the reason")
    func retired() async throws {
        try await run { stage in
            let idle = try await stage.pass(atMost: .seconds(600), until: "idle") { $0.status.idle?.since != nil }
            #expect(idle.status.conditions["Idle"]?.status == .yes)
            let since = try #require(idle.status.idle?.since)
            let gone = try await stage.pass(atMost: .seconds(7_200), until: "at its floor") {
                $0.status.admitted?.desiredReplicas == 1
            }
            let scaleDown = try #require(gone.status.scaleDowns.first)
            #expect(scaleDown.reason == .idle && scaleDown.replicas == 1)
            #expect(scaleDown.message.contains("\(since)"))
            let at = try #require(scaleDown.at)
            #expect(at - since >= .seconds(3_600))
            // Nobody wrote the spec: what is wanted and what is kept are two things.
            #expect(gone.spec.replicas == 6)
            _ = try await stage.pass(atMost: .seconds(600), until: "no longer said to be idle") {
                $0.status.idle?.since == nil && $0.status.conditions["Idle"] == nil
            }
            let question = try #require(stage.prometheus.questions.last)
            #expect(question.query == #"max(gpu_use{namespace="ml",pool="h100"}[300s])"#)
        }
    }

    @Test("one query runs per minute, whatever changes on the pool")
    func pace() async throws {
        try await run { stage in
            _ = try await stage.pass(atMost: .seconds(1_800), until: "half an hour idle") { pool in
                pool.status.idle?.since.map { stage.clock.time - $0 >= .seconds(1_200) } ?? false
            }
            let times = stage.prometheus.questions.map(\.time)
            let minutes = try (#require(times.last) - #require(times.first)) / 60
            // A look that met a write of somebody else's is repeated at once.
            #expect(times.count <= Int(minutes) + 4)
        }
    }

    @Test(
        "after any answer but a number below the threshold, the idle time starts again",
        arguments: ["0.5", "NaN", "", "warning", "503", "7"])
    func interrupted(answer: String) async throws {
        try await run { stage in
            let idle = try await stage.pass(atMost: .seconds(1_200), until: "ten minutes idle") { pool in
                pool.status.idle?.since.map { stage.clock.time - $0 >= .seconds(600) } ?? false
            }
            switch answer {
            case "": stage.prometheus.answer(.empty)
            case "warning": stage.prometheus.answer(.warning)
            case "503": stage.prometheus.answer(.error(503))
            default: stage.prometheus.answer(.value(answer))
            }
            let busy = try await stage.pass(atMost: .seconds(600), until: "not idle") { $0.status.idle?.since == nil }
            #expect(busy.status.conditions["Idle"] == nil)
            #expect(busy.status.idle?.message?.contains(answer == "0.5" ? "busy" : "not idle") == true)
            stage.prometheus.answer(.value("0"))
            let again = try await stage.pass(atMost: .seconds(600), until: "idle again") {
                $0.status.idle?.since != nil
            }
            #expect(try #require(again.status.idle?.since) > #require(idle.status.idle?.since) + .seconds(600))
            #expect(again.status.admitted?.desiredReplicas == 6)
        }
    }

    @Test(
        "a policy reports that Prometheus cannot evaluate its query, until it is corrected",
        arguments: [400, 422])
    func wrongQuery(status: Int) async throws {
        try await run { stage in
            stage.prometheus.answer(.error(status))
            _ = try await stage.pass(atMost: .seconds(600), until: "said to be unknown") {
                $0.status.idle?.message?.contains("not idle, because the GPU utilization is unknown") == true
            }
            let policy = ObjectKey(name: "guard")
            let told = try await stage.cluster.expectReason("IdlenessUnknown", of: GuardPolicy.self, policy)
            let message = try #require(told.status.conditions[ConditionType.ready]?.message)
            #expect(message.contains("idleness.query cannot detect idle pools: Prometheus cannot evaluate the query"))
            #expect(message.contains("GPUNodePool ml/h100"))
            #expect(told.status.conditions[ConditionType.ready]?.status == .yes, "it holds in everything else")
            stage.prometheus.answer(.value("0"))
            _ = try await stage.pass(atMost: .seconds(600), until: "idle") { $0.status.idle?.since != nil }
            try await stage.cluster.expectReason("Valid", of: GuardPolicy.self, policy)
        }
    }

    @Test("an unreachable Prometheus server is no error of the query")
    func unreachable() async throws {
        try await run { stage in
            stage.prometheus.answer(.error(503))
            _ = try await stage.pass(atMost: .seconds(600), until: "said to be unknown") {
                $0.status.idle?.message?.contains("503") == true
            }
            let policy = try #require(try await stage.cluster.read(GuardPolicy.self, ObjectKey(name: "guard")))
            #expect(policy.status.conditions[ConditionType.ready]?.reason == "Valid")
        }
    }

    @Test("a policy reports an unknown variable in its query before Prometheus receives it")
    func wrongVariable() async throws {
        try await run { stage in
            try await stage.cluster.apply(
                GuardPolicy.make("guard") { spec in
                    var idleness = Idleness()
                    idleness.query = "max(gpu_use[$range])"
                    spec.idleness = idleness
                })
            let told = try await stage.cluster.expectReason(
                "IdlenessUnknown", of: GuardPolicy.self, ObjectKey(name: "guard"))
            #expect(
                told.status.conditions[ConditionType.ready]?.message.contains("$namespace, $pool, $nodes, $window")
                    == true)
        }
    }
}
