import InterlockAPI
import KubeCore

extension AgentRollout {
    /// A rollout that nothing passes which one of these would stop. Nil without any.
    package init?(strictestOf rollouts: [AgentRollout]) {
        guard let first = rollouts.first else { return nil }
        self = first
        let plans = rollouts.map(\.steps).filter { !$0.isEmpty }
        steps = plans.allSatisfy { $0 == plans.first } ? plans.first ?? [] : Self.slowest(of: plans)
        analysis = RolloutAnalysis(strictestOf: rollouts.compactMap(\.analysis))
    }

    /// Each weight of any plan, in rising order, with the longest wait that a plan has at this weight.
    private static func slowest(of plans: [[RolloutStep]]) -> [RolloutStep] {
        var longest: [Int: Int64] = [:]
        var manual: Set<Int> = []
        for plan in plans {
            var weight = 0
            var waits: [Int: Int64] = [:]
            for step in plan {
                weight = step.setWeight ?? weight
                waits[weight] =
                    DurationString(
                        milliseconds: waits[weight, default: 0] + (step.pause?.duration?.milliseconds ?? 0)
                    ).milliseconds
                if let pause = step.pause, pause.duration == nil { manual.insert(weight) }
            }
            longest.merge(waits, uniquingKeysWith: max)
        }
        var steps: [RolloutStep] = []
        for (weight, wait) in longest.sorted(by: { $0.key < $1.key }) {
            if weight > 0 { steps.append(RolloutStep(weight: weight)) }
            if wait > 0 { steps.append(RolloutStep(pause: DurationString(milliseconds: wait))) }
            if manual.contains(weight) { steps.append(RolloutStep(pause: nil)) }
        }
        return steps
    }
}

extension RolloutAnalysis {
    /// The metrics of all. Limits and queries cannot be compared, so a changed metric counts beside the earlier one.
    fileprivate init?(strictestOf analyses: [RolloutAnalysis]) {
        guard let first = analyses.first else { return nil }
        self = first
        var seen = Set(first.metrics)
        for analysis in analyses.dropFirst() {
            interval = min(interval, analysis.interval)
            failureLimit = min(failureLimit, analysis.failureLimit)
            for metric in analysis.metrics where seen.insert(metric).inserted {
                var named = metric
                var number = 1
                while metrics.contains(where: { $0.name == named.name }) {
                    number += 1
                    named.name = "\(metric.name) (\(number))"
                }
                metrics.append(named)
            }
        }
    }
}

extension RolloutStep {
    fileprivate init(weight: Int) {
        self.init()
        setWeight = weight
    }

    fileprivate init(pause duration: DurationString?) {
        self.init()
        pause = RolloutPause()
        pause?.duration = duration
    }
}
