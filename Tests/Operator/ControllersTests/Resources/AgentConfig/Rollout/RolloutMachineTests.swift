import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Rollout of an agent")
struct RolloutMachineTests {
    private let start = Timestamp(seconds: 1_800_000_000)

    private static func rollout(_ edit: (inout AgentRollout) -> Void = { _ in }) -> AgentRollout {
        var rollout = AgentRollout()
        rollout.steps = [.weight(5), .pause(.minutes(10)), .weight(50), .pause(nil)]
        edit(&rollout)
        return rollout
    }

    /// Revision b before its first step, after revision a.
    private func begun() -> AgentRolloutStatus {
        var status = AgentRolloutStatus()
        status.serve("a", from: start)
        status.revision = "b"
        status.phase = .progressing
        status.startedAt = start
        status.stepAt = start
        return status
    }

    private func advanced(
        _ status: AgentRolloutStatus, _ rollout: AgentRollout = rollout(), blocker: String? = nil, after: Duration
    ) -> AgentRolloutStatus {
        RolloutMachine.advanced(status, by: rollout, blocker: blocker, at: start + after)
    }

    @Test("each share begins when mounted files show it, and a pause without a length waits for a person")
    func steps() {
        var status = advanced(begun(), after: .zero)
        #expect(status.shares.last == RevisionShare(from: start + .seconds(120), stable: "a", canary: "b", weight: 5))
        #expect(status.phase == .progressing && status.message?.hasPrefix("paused until") == true)
        #expect(RolloutMachine.nextStep(status, by: Self.rollout(), after: start) == start + .seconds(720))
        #expect(advanced(status, after: .seconds(719)) == status)
        status = advanced(status, after: .seconds(720))
        #expect(status.shares.last?.weight == 50 && status.phase == .paused)
        #expect(advanced(status, after: .seconds(1_000_000)) == status)
        (status.step, status.phase) = (status.step + 1, .progressing)
        status = advanced(status, after: .seconds(1_000_000))
        #expect(status.phase == .completed && status.shares.last?.stable == "b" && status.shares.last?.weight == 0)
    }

    @Test("while an agent is halted, no more sessions get the new revision")
    func halt() {
        let status = advanced(begun(), blocker: "halted", after: .zero)
        #expect(status.shares.last?.canary == nil && status.message == "halted")
    }

    @Test("a step waits for a value that the current share has produced")
    func measurements() {
        let rollout = Self.rollout { rollout in
            rollout.steps = [.weight(5), .weight(50)]
            var (analysis, metric) = (RolloutAnalysis(), RolloutMetric())
            (metric.name, metric.prometheus.query, metric.max) = (
                "errors", "errors[5m]", FixedDecimal(millionths: 10_000)
            )
            analysis.metrics = [metric]
            rollout.analysis = analysis
        }
        var status = advanced(begun(), rollout, after: .zero)
        #expect(status.shares.last?.weight == 5)
        func measure(_ phase: CheckPhase, at time: Duration) {
            var metric = RolloutMetricStatus(name: "errors")
            (metric.phase, metric.measuredAt) = (phase, start + time)
            status.metrics = [metric]
        }
        for (phase, time, weight) in [
            (CheckPhase.unknown, Duration.seconds(10_000), 5), (.failing, .seconds(10_000), 5),
            (.passing, .seconds(419), 5), (.passing, .seconds(420), 50),
        ] {
            measure(phase, at: time)
            #expect(advanced(status, rollout, after: .seconds(10_000)).shares.last?.weight == weight)
        }
    }

    /// Reconciles each minute. New sessions begin all the time, and ask for their revision again and again.
    @Test("10,000 sessions: shares are as wanted, and no session changes its revision before a rollback")
    func sessions() {
        let rollout = Self.rollout { rollout in
            rollout.steps = [5, 20, 50, 80, 100].flatMap { [.weight($0), .pause(.minutes(18))] }
        }
        var (status, sessions) = (begun(), [(id: String, started: Timestamp, revision: String)]())
        var shares: [Int: (canary: Int, all: Int)] = [:]
        func pointer() -> AgentPointer {
            var delivery = AgentDelivery(
                agent: ObjectKey(namespace: "shop", name: "support"), uid: "", admitted: .init())
            delivery.rollout = status
            let data = delivery.pointerMap.manifest["data"]?.objectValue ?? [:]
            return AgentPointer(data.reduce(into: [:]) { $0[$1.key] = $1.value.stringValue })
        }
        for minute in 0..<100 {
            let now = start + .seconds(minute * 60)
            status = RolloutMachine.advanced(status, by: rollout, blocker: nil, at: now)
            let pointer = pointer()
            let weight = status.shares.last { $0.from.map { $0 <= now } ?? false }?.weight ?? 0
            for number in 0..<100 {
                let id = "session-\(minute * 100 + number)"
                let revision = pointer.revision(ofSession: id, started: now.description)
                sessions.append((id, now, revision))
                shares[weight, default: (0, 0)].canary += revision == "b" ? 1 : 0
                shares[weight, default: (0, 0)].all += 1
            }
            #expect(
                sessions.allSatisfy {
                    pointer.revision(ofSession: $0.id, started: $0.started.description) == $0.revision
                })
        }
        #expect(Set(shares.keys).isSuperset(of: [5, 20, 50, 80, 100]))
        // For all sessions at each weight: a step has only some of them.
        for weight in [5, 20, 50, 80] {
            let count = sessions.count { AgentPointer.bucket("support" + $0.id) < weight }
            #expect(abs(count - weight * 100) <= 100, "\(count) of 10000 at \(weight)%")
        }
        status.serveOnly("a", at: start + .seconds(6_000))
        status.rolledBack = ["b"]
        let after = pointer()
        #expect(sessions.allSatisfy { after.revision(ofSession: $0.id, started: $0.started.description) == "a" })
    }
}

extension RolloutStep {
    static func weight(_ weight: Int) -> RolloutStep {
        var step = RolloutStep()
        step.setWeight = weight
        return step
    }

    static func pause(_ duration: DurationString?) -> RolloutStep {
        var (step, pause) = (RolloutStep(), RolloutPause())
        pause.duration = duration
        step.pause = pause
        return step
    }
}
