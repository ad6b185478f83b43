import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// What an admitted task has done so far.
extension WhyReport {
    func progress(of object: GuardedObject) -> [String] {
        var lines = object.sandbox.map(sandbox) ?? []
        if let problem = object.problem, problem.count > 1 {
            lines += facts.lines("problem", "\(problem.count) times in a row: \(problem.message)")
        }
        // Before the admission, or without one, no step has a state of its own.
        let hasBegun = object.wasAdmitted || object.steps.contains { $0.phase != .pending }
        for step in object.steps where hasBegun {
            lines += line("step", step.name, step.phase.rawValue, step.message)
            if let job = step.job { lines += result(of: job, isExplained: step.message != nil) }
        }
        lines += object.checks.filter { hasBegun || $0.phase != .pending }.flatMap {
            line("check", $0.name, $0.phase.rawValue, $0.message ?? $0.value)
        }
        lines += (object.rollback?.steps ?? []).flatMap { line("rollback", $0.name, $0.phase.rawValue, $0.message) }
        return lines + calls(of: object)
    }

    /// Nothing proves these calls, so the line names who reported them.
    private func calls(of object: GuardedObject) -> [String] {
        guard !object.calls.isEmpty else { return [] }
        func sum(_ path: KeyPath<ReportedCalls, Int>) -> Int { object.calls.reduce(0) { $0 &+ $1[keyPath: path] } }
        let earlier = object.calls.lazy.compactMap(\.earlierTask).first.map { " since task \(printable($0))" } ?? ""
        guard sum(\.models) + sum(\.tools) > 0 else { return facts.lines("calls", "the agent reported none\(earlier)") }
        let cost = object.calls.flatMap(\.costs).reduce(Money.zero) { $0 + $1.amount }
        var line = "the agent reported \(NumberText.count(sum(\.models), "model call")) and "
        line += "\(NumberText.count(sum(\.tools), "tool call"))\(earlier): "
        line += "\(sum(\.inputTokens).groupedText) tokens in, \(sum(\.outputTokens).groupedText) out"
        let currency = object.calls.lazy.compactMap(\.currency).first ?? object.plan?.cost?.currency
        if cost > .zero { line += ", for \(cost.text) \(printable(currency ?? "in the currency of the PriceBook"))" }
        let unpriced = Set(object.calls.flatMap(\.withoutPrice)).sorted()
        let missing = unpriced.isEmpty ? "" : "no PriceBook has a price for \(unpriced.joined(separator: ", "))"
        return facts.lines("calls", [line, missing])
    }

    private func line(_ heading: String, _ name: String, _ phase: String, _ message: String?) -> [String] {
        facts.lines(heading, "\(name): \(phase)" + (message.map { ", \($0)" } ?? ""))
    }

    private func sandbox(_ sandbox: SandboxStatus) -> [String] {
        let state =
            sandbox.endedAt.map { "ended at \($0)" }
            ?? sandbox.name.map {
                "is ready at \(printable(sandbox.addresses.joined(separator: ", "))), name \(printable($0))"
            }
            ?? "is not ready"
        return facts.lines("sandbox", "\(sandbox.claim) \(state)")
    }

    /// - Parameter isExplained: whether the message of the step already shows the last lines, as after a failure.
    private func result(of job: JobResult, isExplained: Bool) -> [String] {
        var facts: [String] = []
        if let code = job.exitCode { facts.append("exit code \(code)") }
        if let start = job.startedAt, let end = job.endedAt {
            let verb = job.exitCode == nil && job.reason != nil ? "waited" : "ran"
            facts.append("\(verb) \(DurationString.seconds((end - start).components.seconds))")
        }
        if let cost = job.cost { facts.append("GPUs cost \(cost.text) \(printable(job.currency ?? ""))") }
        let summary =
            "            Job \(printable(job.name))" + (facts.isEmpty ? "" : ": " + facts.joined(separator: ", "))
        guard !isExplained, let message = job.message else { return [summary] }
        return [summary] + message.split(separator: "\n").map { "            | \(printable(String($0)))" }
    }
}
