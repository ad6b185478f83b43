import InterlockAPI
import KubeCore
import Prometheus
import Testing

@testable import Controllers
@testable import Planning

@Suite("One check")
struct CheckMachineTests {
    private let start = Timestamp(seconds: 1_800_000_000)

    private func check(_ edit: (inout Verification) -> Void = { _ in }) -> Verification {
        var check = Verification()
        var query = PrometheusQuery()
        query.query = "sum(rate(errors[5m]))"
        (check.name, check.prometheus, check.max) = ("errors", query, FixedDecimal(millionths: 500_000))
        edit(&check)
        return check
    }

    /// The phase after each measurement, which are a minute apart; nil is no data.
    private func phases(
        of check: Verification, baseline: String? = nil, _ values: [Double?], apart: Int64 = 60
    ) -> [CheckPhase] {
        var status = CheckMachine.started(CheckStatus(name: "errors"), check, at: start)
        status.baseline = baseline
        var now = status.from ?? start
        return values.map { value in
            let measured = value.map(MeasuredValue.known) ?? .unknown("no data")
            status = CheckMachine.measured(status, check: check, value: measured, at: now)
            now = now + .seconds(apart)
            return status.phase
        }
    }

    @Test("measuring begins when the query has no values from before the change")
    func begin() {
        let status = CheckMachine.started(CheckStatus(name: "errors"), check(), at: start)
        #expect(status.from == start + .seconds(300))
        #expect(status.until == start + .seconds(300 + 600))
        #expect(CheckMachine.nextMeasurement(status, check()) == status.from)
    }

    @Test("a value has to stay within the limits for the whole time, without a gap in the measurements")
    func duration() {
        let lasting = check { $0.period = .minutes(3) }
        #expect(phases(of: check(), [0.4]) == [.passed])
        #expect(phases(of: lasting, [0.4, 0.4, 0.4, 0.4]) == [.passing, .passing, .passing, .passed])
        #expect(phases(of: lasting, [0.4, 0.6, 0.4, 0.4, 0.4, 0.4]).suffix(2) == [.passing, .passed])
        #expect(phases(of: lasting, [0.4, nil, 0.4, 0.4, 0.4, 0.4]).suffix(2) == [.passing, .passed])
        #expect(phases(of: lasting, [0.4, 0.4, 0.4], apart: 3_600) == [.passing, .passing, .passing])
    }

    @Test("it fails as soon as it cannot pass in time, and never without data")
    func failure() {
        #expect(phases(of: check { ($0.period, $0.timeout) = (.minutes(3), .minutes(3)) }, [0.6]) == [.failed])
        #expect(phases(of: check { $0.timeout = .minutes(2) }, [0.6, 0.6, 0.6]) == [.failing, .failing, .failed])
        #expect(phases(of: check(), Array(repeating: nil, count: 60)).allSatisfy { $0 == .unknown })
        // An hour without data does not count.
        #expect(phases(of: check(), Array(repeating: nil, count: 60) + [0.6, 0.4]).suffix(2) == [.failing, .passed])
    }

    @Test(
        "a value is compared with the one before the change",
        arguments: [
            ("0.2", BetterValue.lower, nil, 0.21, true), ("0.2", .lower, nil, 0.23, false),
            ("200", .higher, nil, 185, true), ("200", .higher, nil, 175, false),
            ("0", .lower, nil, 0.001, false), ("0", .lower, 0.01, 0.001, true),
            ("-10", .lower, nil, -9.5, true), ("-10", .lower, nil, -8, false),
        ] as [(String, BetterValue, Double?, Double, Bool)])
    func comparison(baseline: String, better: BetterValue, slack: Double?, value: Double, passes: Bool) {
        let check = check {
            ($0.max, $0.noWorseThan, $0.better) = (nil, Percentage(FixedDecimal(10)), better)
            $0.slack = slack.map { FixedDecimal(millionths: Int64($0 * 1_000_000)) }
        }
        #expect((phases(of: check, baseline: baseline, [value]) == [.passed]) == passes)
    }

    /// A server that cannot be reached, and counts who tries.
    private struct DeadPrometheus: InstantQuerying {
        let tries: @Sendable () -> Void

        func query(_ text: String, at seconds: Int64) async throws(PrometheusError) -> [PrometheusSample] {
            tries()
            throw PrometheusError(.unreachable, "nobody listens")
        }
    }

    @Test("a server that does not answer is asked again after half a minute, not for every check")
    func outage() async {
        await confirmation(expectedCount: 2) { asked in
            let measurement = CheckMeasurement(prometheus: DeadPrometheus { asked() }, address: nil)
            for _ in 0..<5 { #expect(await measurement.value(of: check(), at: start) == .unknown("nobody listens")) }
            _ = await measurement.value(of: check(), at: start + .seconds(31))
        }
    }

    @Test(
        "a query looks back as far as its ranges, subqueries and offsets",
        arguments: [
            ("up", 60), ("rate(x[5m]) / rate(y[10m])", 600), ("max_over_time(rate(x[5m])[30m:1m])", 2_100),
            ("x offset 1h", 3_600), ("rate(x[1h30m] offset 5m)", 5_700), (#"x{a="[9h]"} # [8h]"#, 60),
            ("foo_offset + offset", 60), ("x[99999999999999999999y]", 60), ("x[999999999y]", 366 * 86_400), ("x[", 60),
            ("rate(x{a!=\"\u{301}\"}[2h])", 7_200), ("x # \u{2028}\"\n offset 1h", 3_600),
        ] as [(String, Int64)])
    func lookback(query: String, seconds: Int64) {
        #expect(QueryRange.lookback(of: query) == .seconds(seconds))
    }
}
