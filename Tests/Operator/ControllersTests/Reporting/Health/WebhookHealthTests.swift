import KubeCore
import Summaries
import Testing

@testable import Controllers

@Suite("The health of the webhooks, and of halts")
struct WebhookHealthTests {
    private let start: Timestamp = Timestamp(seconds: 1_800_000_000)

    @Test("only the webhook's own refusal counts as an answer, and the failure of another is no failure of it")
    func results() {
        func result(_ code: Int, _ message: String, reason: String = "", isMutating: Bool = false) -> ProbeResult {
            ProbeResult(Status(code: code, reason: reason, message: message), of: "ours", isMutating: isMutating)
        }
        #expect(ProbeResult(nil, of: "ours", isMutating: false) == .unanswered)
        #expect(
            result(403, #"admission webhook "ours" denied"#, reason: "InterlockProbeAnswered") == .answered)
        #expect(result(500, #"failed calling webhook "ours": connection refused"#) == .unanswered)
        #expect(result(503, #"admission webhook "ours" denied the request: no leader"#) == .undecided)
        #expect(result(500, #"failed calling webhook "theirs": connection refused"#) == .unknown)
        #expect(result(403, "ValidatingAdmissionPolicy 'theirs' denied request") == .unknown)
        #expect(result(403, "ValidatingAdmissionPolicy 'theirs' denied request", isMutating: true) == .unanswered)
    }

    @Test("a missing webhook for direct writes is a fault only if an agent could write")
    func missing() {
        #expect(WebhookHealth(writeGuard: .absent).faults == [])
        #expect(WebhookHealth(writeGuard: .absent, isGuardNeeded: true).faults == [.guardMissing])
        #expect(WebhookHealth(writeGuard: .complete, writes: .unknown, stamps: .answered).faults == [])
        #expect(
            WebhookHealth(writes: .undecided, stamps: .unanswered).faults == [
                .writesWithoutVerdict, .stampsUnreachable,
            ])
    }

    /// Whether writes are stuck after each period with these numbers of answers and of answers without a verdict.
    private func isStuck(after periods: [(Int, Int)]) -> [Bool] {
        var machine = HealthMachine()
        return periods.enumerated().map { step, counts in
            var observation = HealthMachine.Observation(now: start + .seconds(30 * step), uptime: .seconds(30 * step))
            observation.answers = AnswerCounts(all: counts.0, withoutVerdict: counts.1)
            machine.observe(observation)
            return machine.stuck.map(\.reason) == [.writesWithoutVerdict]
        }
    }

    @Test("a lasting share of writes without a verdict is stuck until it ends; one failover or a small share is not")
    func verdicts() {
        let (starved, idle) = (Array(repeating: (32, 26), count: 4), Array(repeating: (0, 0), count: 4))
        #expect(isStuck(after: starved + idle) == [false, false, false, true, true, true, true, false])
        #expect(!isStuck(after: [(100, 100), (100, 100)] + idle).contains(true))
        #expect(!isStuck(after: Array(repeating: (100, 19), count: 8)).contains(true))
    }

    @Test("a refusal that asks to try again and a write that an audit did not judge have no verdict")
    func kinds() {
        let answers: [WriteAnswer] = [
            WriteAnswer(), .refused("no"), .undecided("later"), WriteAnswer(isUnjudged: true),
        ]
        #expect(answers.map(AnswerKind.init) == [.allowed, .refused, .undecided, .unjudged])
    }

    @Test("a halt that a restore has ended is reported for an hour, or until it is halted again")
    func halts() {
        var halts = LostHalts()
        halts.add(["kept", "again", "lost"], at: start)
        #expect(halts.remaining(halted: ["kept"], at: start) == ["again", "lost"])
        #expect(halts.remaining(halted: ["again"], at: start + .seconds(60)) == ["lost"])
        #expect(halts.remaining(halted: [], at: start + .seconds(3_599)) == ["lost"])
        #expect(halts.remaining(halted: [], at: start + .seconds(3_600)) == [])
    }
}
