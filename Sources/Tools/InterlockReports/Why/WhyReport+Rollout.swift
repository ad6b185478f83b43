import InterlockAPI
import InterlockClient

/// Which sessions of an agent have which revision.
extension WhyReport {
    func rollout(of object: GuardedObject) -> [String] {
        let evaluations = (object.rollout?.evaluations ?? []).flatMap(evaluation)
        guard let rollout = object.rollout, !rollout.serving.isEmpty else { return evaluations }
        var serves = rollout.serving + (rollout.since.map { " since \($0)" } ?? "")
        if let next = rollout.announced, let from = next.from {
            serves += "; sessions that start at \(from) or later get \(next.summary)"
        }
        return facts.lines("serves", serves) + evaluations + rollout.metrics.flatMap(metric)
    }

    private func metric(_ metric: RolloutMetricStatus) -> [String] {
        let value = metric.value.map { " \($0)" } ?? ""
        let stable = metric.stableValue.map { ", stable revision \($0)" } ?? ""
        let message = metric.message.map { ", \($0)" } ?? ""
        return facts.lines("metric", "\(metric.name): \(metric.phase.rawValue)\(value)\(stable)\(message)")
    }

    private func evaluation(_ status: EvaluationStatus) -> [String] {
        let details = [status.score.map { "score \($0)" }, status.message].compactMap(\.self)
        return facts.lines(
            "evaluated", (["\(status.name): \(status.phase.rawValue)"] + details).joined(separator: ", "))
    }
}
