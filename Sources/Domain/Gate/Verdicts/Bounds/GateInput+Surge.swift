import Findings
import InterlockAPI

extension GateInput {
    /// The first GPU limit that the extra pods of a rollout exceed. They are usually gone within minutes, so that requires
    /// approval and is no denial.
    func surge(beyondLimitsOf policies: [CompiledPolicy]) -> Finding? {
        let surging: [WorkloadChange] = workloads.changed.filter { $0.surgeGPUs > 0 }
        for policy in surging.isEmpty ? [] : policies {
            let bounds: PolicyBounds? = policy.content.bounds
            let limits: [(Int?, BudgetDivision)] = [
                (bounds?.maxGPUs, .policy), (bounds?.maxGPUsPerNamespace, .namespace),
                (bounds?.maxGPUsPerAgent, .agent),
            ]
            for case (let limit?, let division) in limits {
                guard let scope = request.scope(division, of: policy) else { continue }
                let extra: Int = surging.filter {
                    policy.counts($0.change, of: request)
                        && ($0.raises
                            || scope.counts(
                                namespace: request.namespace, agent: $0.counted?.agent, task: $0.counted?.task))
                }.reduce(0) { $0 + $1.surgeGPUs }
                guard extra > 0,
                    PolicyTotal(of: policy, .count(.gpus), for: scope, input: self).after + Int128(extra) > limit
                else { continue }
                return .surgeExceedsGPUs(added: extra, limit: limit, policy: policy.name)
            }
        }
        return nil
    }
}
