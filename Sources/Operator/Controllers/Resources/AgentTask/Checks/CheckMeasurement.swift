import InterlockAPI
import KubeCore
import Planning
import Prometheus
import Text

/// Measures the values of checks.
///
/// It queries only the server given on the controller's command line. Otherwise anyone who can create a task could make
/// the controller send requests to any address.
struct CheckMeasurement: Sendable {
    /// Nil if the controller has no Prometheus server.
    var prometheus: (any InstantQuerying)?
    var address: String?
    private let outage = PrometheusOutage()
    /// Tracked separately, because an agent could otherwise block policy checks with a query that times out.
    private let outageOfTasks = PrometheusOutage()
    private let validQueries = ValidQueries()

    init(prometheus: (any InstantQuerying)?, address: String?) {
        self.prometheus = prometheus
        self.address = address
    }

    private static let missing = "the controller has no Prometheus server; start it with --prometheus-url"

    /// Why the controller can never measure a task's checks. Each query is sent once, because only Prometheus can
    /// validate its syntax.
    func problems(of spec: AgentTaskSpec, at now: Timestamp) async -> [String] {
        var messages: [String] = []
        for check in spec.changes.flatMap(\.verify) + spec.verify {
            if let problem = problem(with: check) {
                messages.append(problem)
            } else if let query = check.prometheus?.query, let problem = await problem(withQuery: query, at: now) {
                messages.append("check \"\(check.name)\" can never return a value: \(problem)")
            }
        }
        return messages
    }

    /// Also nil if the query has no data or Prometheus is down, because both can be temporary.
    private func problem(withQuery query: String, at now: Timestamp) async -> String? {
        // Do not run a query with a long range: it would be expensive, and `CheckRules` denies it anyway.
        guard let prometheus, !validQueries.contains(query), outageOfTasks.reason(at: now) == nil,
            QueryRange.lookback(of: query) <= CheckRules.longestPeriod.duration
        else { return nil }
        do throws(PrometheusError) {
            _ = try await prometheus.query(query, at: now.microseconds / 1_000_000)
        } catch {
            if error.isInvalidQuery { return error.description }
            if error.kind == .unreachable {
                outageOfTasks.begin(error.description, at: now)
                return nil
            }
        }
        validQueries.insert(query)
        return nil
    }

    /// Why the controller can never measure this check; nil if it can.
    func problem(with check: Verification) -> String? {
        guard check.object == nil, check.job == nil else { return nil }
        guard prometheus != nil else { return "check \"\(check.name)\": \(Self.missing)" }
        let asked = check.prometheus?.address ?? ""
        guard asked.isEmpty || Self.normal(asked) == address.map(Self.normal) else {
            return """
                check "\(check.name)": the controller does not query \(TerminalText.line(asked, limit: 100)), only its \
                own Prometheus server; remove prometheus.address
                """
        }
        return nil
    }

    /// Exactly one number; anything else is unknown.
    func value(of check: Verification, isOfTask: Bool = false, at now: Timestamp) async -> MeasuredValue {
        let outage = isOfTask ? outageOfTasks : outage
        guard let prometheus else { return .unknown(Self.missing) }
        guard let query = check.prometheus?.query else { return .unknown("the check has no query") }
        if let reason = outage.reason(at: now) { return .unknown(reason) }
        do throws(PrometheusError) {
            let samples = try await prometheus.query(query, at: now.microseconds / 1_000_000)
            guard samples.count == 1 else {
                return .unknown(
                    "the query returns \(samples.count) values; make it return a single value, for example with sum() or max()"
                )
            }
            return .known(samples[0].value)
        } catch {
            if error.kind == .unreachable { outage.begin(error.description, at: now) }
            return .unknown(error.description)
        }
    }

    private static func normal(_ address: String) -> String {
        var text = address.lowercased()[...]
        while text.last == "/" { text.removeLast() }
        return String(text)
    }
}
